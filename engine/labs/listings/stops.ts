/**
 * Maps a program's moves to the listing lines at which the debugger stops. Lines are zero-based indexes.
 *
 * A comparison or a loop header is not a step, so it has no trace event. Its marker names the moves that pass it
 * instead: a client that moves from `read` to `work` must have found that it is first in the queue.
 */
import { type Move, ownLinesOf } from "../threads.ts";
import type { MarkedLine, MovePattern } from "./lines.ts";

/** The line of a step, or -1 if it has none or runs in the background. */
function lineOf(lines: readonly MarkedLine[], step: string | null): number {
  return step === null ? -1 : lines.findIndex((line) => line.steps.includes(step) && !line.background?.includes(step));
}

function matches({ from, to }: MovePattern, { previous, step }: Move): boolean {
  return from.includes(previous ?? "^") && (to.includes("*") || (step !== null && to.includes(step)));
}

/** The lines that a move passes, in order, and then the line of its new step. */
export function linesOfMove(lines: readonly MarkedLine[], move: Move): readonly number[] {
  const own = ownLinesOf(move);
  if (own !== null) return own.map((line) => line - 1);
  const [from, to] = [lineOf(lines, move.previous), lineOf(lines, move.step)];
  const passed = [...lines.keys()].filter(
    (i) => i !== from && i !== to && lines[i]?.passes?.some((pattern) => matches(pattern, move)),
  );
  // A loop continues at an earlier line, after the lines below the current one.
  const inOrder = [...passed.filter((i) => i > from), ...passed.filter((i) => i < from)];
  return to < 0 ? inOrder : [...inOrder, to];
}

/** Every conceivable move of a program. `isWithinLine` marks those between two steps of one line, which are no stop. */
export function movesOf(lines: readonly MarkedLine[]): readonly (Move & { readonly isWithinLine: boolean })[] {
  const steps = [null, ...new Set(lines.flatMap((line) => line.steps))];
  return steps.flatMap((previous) =>
    steps.map((step) => {
      const from = lineOf(lines, previous);
      const isWithinLine =
        previous !== step && from >= 0 && linesOfMove(lines, { previous, step }).join() === `${from}`;
      return { previous, step, isWithinLine };
    }),
  );
}

/** Whether a line's condition was true in a move. Null if the line has no condition. */
export function verdictOf({ passes = [] }: MarkedLine, move: Move): boolean | null {
  const whenTrue = passes.filter(({ isTrue }) => isTrue);
  return whenTrue.length === 0 ? null : whenTrue.some((pattern) => matches(pattern, move));
}

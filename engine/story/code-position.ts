/** Chooses the client and the line that a story about a user's program shows at an instant. */
import type { Micros } from "../base/units.ts";
import { isDown } from "../bus/sim-process.ts";
import { processName } from "../trace/names.ts";
import type { ProgramReplay, ProgramSample } from "./lab-replay.ts";
import type { Replay } from "./replay.ts";
import { entryAt, valueAt } from "./track.ts";

export interface CodePosition {
  /** The client's displayed name. */
  readonly client: string;
  /** Counted from 1 in the whole source. Null before the client has started. */
  readonly line: number | null;
  readonly status: "running" | "paused" | "crashed" | "failed" | "finished";
}

/** @param highlight the part of the stage that the caption points at */
export function codePositionAt(replay: Replay, at: Micros, highlight?: string): CodePosition | null {
  const program = highlightedClient(replay, at, highlight) ?? actingClient(replay, at);
  if (program?.lines === undefined) return null;
  return {
    client: processName(program.id),
    line: valueAt(program.lines, at),
    status: statusOf(valueAt(program.samples, at)),
  };
}

/** A caption about the counter is about the client whose request reached it last. */
function highlightedClient({ programs, messages }: Replay, at: Micros, highlight?: string): ProgramReplay | undefined {
  if (highlight !== "file") return programs.find(({ id }) => processName(id) === highlight);
  // The only messages to clients that a lab's replay lists are the counter's responses.
  const response = messages.findLast((message) => message.at <= at && programs.some(({ id }) => id === message.to));
  return programs.find(({ id }) => id === response?.to);
}

/** The client that moved last. One in its critical section comes first, or a rival's polling would hide its work. */
function actingClient({ programs }: Replay, at: Micros): ProgramReplay | undefined {
  const working = programs.filter(({ samples }) => {
    const { state, liveness } = valueAt(samples, at);
    return state === "working" && liveness === "running";
  });
  const movedAt = ({ lines }: ProgramReplay): Micros => {
    if (lines === undefined) return Number.MIN_SAFE_INTEGER;
    const [since, line] = entryAt(lines, at);
    return line === null ? Number.MIN_SAFE_INTEGER : since;
  };
  return (working.length > 0 ? working : programs).toSorted((a, b) => movedAt(b) - movedAt(a))[0];
}

function statusOf({ liveness, state }: ProgramSample): CodePosition["status"] {
  if (isDown(liveness)) return "crashed";
  if (state === "failed") return "failed";
  if (state === "done" || state === "gave-up") return "finished";
  return liveness === "paused" ? "paused" : "running";
}

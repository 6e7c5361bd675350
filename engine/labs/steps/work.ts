/** The critical section shared by all lock programs: the steps between acquiring the lock and releasing it. */
import type { Micros } from "../../base/units.ts";
import { WORK_STEPS } from "../lock.ts";
import type { CommonLocals, StepContext, LockParams, ProgramStep, StepTransition } from "../program.ts";

export interface WorkLocals extends CommonLocals {
  readonly params: LockParams;
  readonly workUntil: Micros;
  readonly believesSince: Micros;
  readonly written: number;
  /** The number of times that the client has completed its work under the lock. */
  readonly held: number;
  /** The last write was refused. */
  readonly refused: boolean;
}

export const NO_WORK = { workUntil: 0, believesSince: 0, written: 0, held: 0, refused: false };

/** The changes to the locals when the client starts to believe that it holds the lock. */
export function believing({ mono }: StepContext, params: LockParams, token: string | null): Partial<WorkLocals> {
  return {
    state: "working",
    believes: true,
    token,
    watches: null,
    believesSince: mono,
    workUntil: mono + params.work,
    written: 0,
  };
}

function nextWrite({ params, written, believesSince }: WorkLocals): Micros {
  const offset = params.writes[written];
  return offset === undefined ? Number.POSITIVE_INFINITY : believesSince + offset;
}

interface ExitSteps {
  /** `done` is the step after the work is finished. `lost` is the step after the client finds its deadline passed. */
  readonly done: string;
  readonly lost: string;
}

/** The steps `work`, `check` and `write`. With `ownDeadline`, the client checks its deadline before each write. */
export function workSteps<L extends WorkLocals, Request>({
  done,
  lost,
}: ExitSteps): Readonly<Record<string, ProgramStep<L, Request>>> {
  const { work, check, write } = WORK_STEPS;
  const isOver = ({ params, deadline }: L, { mono }: StepContext): boolean =>
    params.ownDeadline && deadline !== null && mono >= deadline;
  const gone = { to: lost, set: { believes: false } as Partial<L> } satisfies StepTransition<L>;
  return {
    [work]: {
      act: (l) => {
        const end = l.params.ownDeadline && l.deadline !== null ? Math.min(l.deadline, l.workUntil) : l.workUntil;
        return { do: "sleep", until: Math.min(end, nextWrite(l)) };
      },
      then: (l, _got, here) => {
        if (isOver(l, here)) return gone;
        if (nextWrite(l) <= here.mono) return { to: check };
        if (here.mono < l.workUntil) return { to: work };
        // The work is done. The client stops using the lock, whether or not its release reaches the servers.
        return { to: done, set: { held: l.held + 1, believes: false, state: "releasing" } as Partial<L> };
      },
    },
    [check]: {
      act: () => ({ do: "decide" }),
      then: (l, _got, here) => (isOver(l, here) ? gone : { to: write }),
    },
    [write]: {
      act: (l, { self }) => ({
        do: "write",
        value: `${self}#${l.held * l.params.writes.length + l.written + 1}`,
        token: l.token,
      }),
      then: (l, got) => ({
        to: work,
        set: { written: l.written + 1, refused: got.type === "written" && !got.taken } as Partial<L>,
      }),
    },
  };
}

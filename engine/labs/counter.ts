/**
 * Turns a program's critical section from writes to the file into increments of the shared counter: read it, work, and
 * write it plus one. A holder makes one increment for each of its `writes`, and divides its work among them.
 */
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { COUNTER_STEPS, WORK_STEPS } from "./lock.ts";
import { type AnyProgram, anyProgram, type Program, type ProgramStep } from "./program.ts";
import type { WorkLocals } from "./steps/work.ts";

interface CounterLocals extends WorkLocals {
  /** The value that the client read last. */
  readonly counted?: number;
}

type Step = ProgramStep<CounterLocals, object>;

const DONE = { type: "done" } as const;

function endOfIncrement({ believesSince, params, written }: WorkLocals): Micros {
  return believesSince + Math.round((params.work * (written + 1)) / params.writes.length);
}

/** The program's own steps still decide when its deadline has passed, and where it goes after its work. */
export function withCounter(program: AnyProgram): AnyProgram {
  const base = program as unknown as Program<CounterLocals, object>;
  const { work, check, write } = WORK_STEPS;
  const { read, compute } = COUNTER_STEPS;
  const own = (label: string): Step => present(base.steps[label], `step ${label} of ${base.id}`);
  const withoutWrites = (l: CounterLocals, workUntil: Micros): CounterLocals => ({
    ...l,
    workUntil,
    written: Infinity,
  });
  const [afterWork, afterCheck] = [own(work).then, own(check).then];
  const leave: Step["then"] = (l, _got, here) => afterWork(withoutWrites(l, 0), DONE, here);
  return anyProgram<CounterLocals, object>({
    ...base,
    variables: (l) => ({ ...base.variables(l), n: l.counted?.toString() ?? null }),
    steps: {
      ...base.steps,
      [work]: {
        act: () => ({ do: "decide" }),
        then: (l, got, here) => (l.written < l.params.writes.length ? { to: read } : leave(l, got, here)),
      },
      [read]: {
        act: ({ token }) => ({ do: "read", token }),
        // Without a value there is nothing to increment.
        then: (l, got, here) =>
          got.type === "written" && got.taken
            ? { to: compute, set: { counted: Number(got.value) } }
            : leave(l, got, here),
      },
      [compute]: {
        act: (l, here) => own(work).act(withoutWrites(l, endOfIncrement(l)), here),
        then(l, _got, here) {
          if (here.mono >= endOfIncrement(l)) return { to: check };
          const turn = afterCheck(l, DONE, here);
          return turn.to === write ? { to: compute } : turn;
        },
      },
      [write]: { ...own(write), act: ({ counted = 0, token }) => ({ do: "write", value: String(counted + 1), token }) },
    },
  });
}

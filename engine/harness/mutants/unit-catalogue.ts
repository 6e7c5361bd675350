/** Bugs in the report card, challenges, sliders and the runtime for users' programs. A unit test must catch each. */
import type { SourceMutation } from "./mutation.ts";

export interface UnitMutant extends SourceMutation {
  /** Relative to the repository. */
  readonly testFile: string;
  /** The title of the test that must fail. */
  readonly meant: string;
}

export const UNIT_MUTANTS: readonly UnitMutant[] = [
  {
    name: "the report card ignores refusals",
    file: "verify/search/report-card.ts",
    find: 'if (made.some(refusalOf)) return cell("not-tested", [], "refused");',
    replace: "",
    testFile: "engine/verify/search/report-card.test.ts",
    meant: "a refused run leaves its cell untested",
  },
  {
    name: "a challenge's goals count in any order",
    file: "story/challenge/goals.ts",
    find: "Math.max(times.at(-1) ?? 0, inMicros(goal.from ?? 0))",
    replace: "inMicros(goal.from ?? 0)",
    testFile: "engine/story/challenge/goals.test.ts",
    meant: "goals count only in their order",
  },
  {
    name: "an aborted WATCH transaction returns an empty list",
    file: "guest/inside/node/resp.ts",
    find: 'nilarray: "*-1"',
    replace: 'nilarray: "*0"',
    testFile: "engine/guest/ioredis.slow.test.ts",
    meant: "ioredis: pipelines and transactions",
  },
  {
    name: "a slider states tenfold gaps",
    file: "story/controls/leases.ts",
    find: "(to - from) / (100 * MS)",
    replace: "(to - from) / (10 * MS)",
    testFile: "e2e/narration/controls.slow.test.ts",
    meant: "work: each stated gap is the one that the oracle measures",
  },
  {
    name: "setInterval fires once",
    file: "guest/inside/timers.ts",
    find: 'if (this.#kind === "repeats") this.refresh();',
    replace: "",
    testFile: "engine/guest/guest.test.ts",
    meant: "repeats an interval until it is cleared",
  },
];

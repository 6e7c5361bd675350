import { expect, it } from "vitest";
import { MS } from "../base/units.ts";
import { N1, N2, N3 } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Command } from "../bus/command.ts";
import { holds, type Predicate } from "../verify/predicate.ts";
import { all, any, type Fact, holdsAt, not } from "./facts.ts";
import { runPlot } from "./run-plot.ts";
import { recordReplay } from "./record-replay.ts";
import { STALE_READ } from "./scripts/raft/stale-read.ts";

const LEADER: Predicate = { is: "leader" };
const N2_DOWN: Predicate = { is: "status", process: N2, status: "down" };
const PAIRS: readonly (readonly [Fact, Predicate])[] = [
  [{ is: "leaderless" }, { is: "not", predicate: LEADER }],
  [{ is: "majority" }, { is: "quorum" }],
  [{ is: "asks" }, { is: "election" }],
  [
    { is: "follows", who: N3 },
    { is: "role", process: N3, role: "follower" },
  ],
  [
    { is: "runs", who: N2 },
    { is: "status", process: N2, status: "running" },
  ],
  [
    { is: "frozen", who: N3 },
    { is: "status", process: N3, status: "paused" },
  ],
  [{ is: "down", who: N2 }, N2_DOWN],
  [all(not({ is: "leaderless" }), { is: "down", who: N2 }), { is: "all", predicates: [LEADER, N2_DOWN] }],
  [any(not({ is: "leaderless" }), { is: "down", who: N2 }), { is: "any", predicates: [LEADER, N2_DOWN] }],
];

it("a fact that duplicates a predicate has its value at every instant, and takes both values", () => {
  const actions: [ms: number, Command][] = [
    [250, { type: "crash", process: N2 }],
    [280, { type: "restart", process: N2 }],
    [950, { type: "pause", process: N3 }],
    [1_000, { type: "resume", process: N3 }],
    [1_050, { type: "heal" }],
    [1_200, { type: "crash", process: N2 }],
    [1_210, { type: "cut", links: [{ from: N1, to: N3 }] }],
  ];
  const own = actions.map(([ms, command]) => ({ at: ms * MS, command }));
  const replay = recordReplay(ALL_SYSTEMS, STALE_READ, own);
  const seen = PAIRS.map(() => new Set<string>());
  runPlot(ALL_SYSTEMS, STALE_READ, own, {
    listener: () => undefined,
    afterInstant(at, { state }) {
      for (const [i, [fact, predicate]] of PAIRS.entries())
        seen[i]?.add(`${holdsAt(fact, replay, at)} ${holds(predicate, state)}`);
    },
  });
  expect(seen).toEqual(PAIRS.map(() => new Set(["true true", "false false"])));
});

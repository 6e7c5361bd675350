/** Stories about quorums: membership changes, learners, and confirming leadership for reads. */
import { MS } from "../../base/units.ts";
import {
  atMs,
  breakRule,
  cluster,
  configure,
  crash,
  heal,
  N1,
  N2,
  N3,
  N4,
  N5,
  partition,
  read,
  type RuleCase,
  STEADY,
  write,
} from "./case.ts";

export const MAJORITY_CASES = [
  {
    id: "two-majorities",
    rule: "change-majority-at-once",
    spec: cluster(10),
    commands: [
      breakRule(0, "change-majority-at-once"),
      // Two machines are to join the three members, both in one change.
      atMs(250, { type: "spawn", process: N4 }),
      atMs(250, { type: "spawn", process: N5 }),
      atMs(300, {
        type: "membership",
        member: N1,
        transition: "auto",
        steps: [
          { operation: "add-voter", id: N4 },
          { operation: "add-voter", id: N5 },
        ],
      }),
      // n1 and the new members are three of the new five. n2 and n3 are two of the old three.
      partition(335, [N1, N4, N5], [N2, N3]),
      write(400, "x", N1),
      // n2 and n3 have elected their own leader.
      heal(800),
    ],
    kept: { broken: [] },
    endsAt: 1_500 * MS,
    expect: { leaders: [N1, N2], violation: "leader-completeness", harm: { type: "lost-write", value: "x" } },
  },
  {
    id: "learner-counts",
    rule: "count-learners",
    spec: cluster(10),
    commands: [
      breakRule(0, "count-learners"),
      // A fourth machine joins as a learner.
      atMs(250, { type: "spawn", process: N4 }),
      atMs(300, { type: "membership", member: N1, transition: "auto", steps: [{ operation: "add-learner", id: N4 }] }),
      // The leader is left with the learner alone.
      partition(500, [N1, N4], [N2, N3]),
      write(510, "x", N1),
      // The two voters on the other side have elected their own leader.
      heal(900),
    ],
    kept: { broken: [] },
    endsAt: 1_200 * MS,
    expect: { leaders: [N1, N2], violation: "quorum-overlap", harm: { type: "lost-write", value: "x" } },
  },
  {
    id: "reads-from-memory",
    rule: "read-without-quorum",
    spec: cluster(10),
    commands: [
      // Without CheckQuorum, n1 remains leader until it sees a higher term.
      breakRule(0, "read-without-quorum", { checkQuorum: false }),
      write(300, "old", N1),
      // It is cut off. The others elect n2, which takes a write.
      partition(400, [N1], [N2, N3]),
      write(800, "new", N2),
      // The client still reaches n1.
      read(900, N1),
    ],
    kept: { broken: [] },
    endsAt: 1_000 * MS,
    expect: { leaders: [N1, N2], violation: "linearizable-read", harm: { type: "stale-read", value: "old" } },
  },
  {
    id: "early-read",
    rule: "read-before-first-commit",
    spec: cluster(10),
    commands: [
      breakRule(0, "read-before-first-commit", { preVote: true }),
      write(300, "old", N1),
      // n1 commits a write with n2, and is cut off before n2 hears of the commit.
      partition(440, [N1, N2], [N3]),
      write(450, "new", N1),
      partition(490, [N1], [N2, N3]),
      // n2 is elected. n3 confirms that at once, but needs a second round trip to store its entries.
      read(730, N2),
    ],
    kept: { broken: [] },
    endsAt: 900 * MS,
    expect: { leaders: [N1, N2], violation: "linearizable-read", harm: { type: "stale-read", value: "old" } },
  },
  {
    id: "no-op",
    rule: "skip-no-op",
    spec: cluster(10, STEADY),
    commands: [
      breakRule(250, "skip-no-op"),
      write(260, "x", N1),
      // n1 commits x and answers, but is cut off before the followers hear of the commit.
      atMs(305, { type: "cut", links: [N2, N3].map((to) => ({ from: N1, to })) }),
      crash(330, N1),
      heal(331),
      read(650, N2),
    ],
    kept: { broken: [] },
    endsAt: 900 * MS,
    expect: { leaders: [N1, N2], violation: null, harm: { type: "unanswered-read" } },
  },
  {
    id: "paused-leader",
    rule: null,
    spec: cluster(10),
    commands: [
      configure(0, { readOnly: "lease-based" }),
      write(300, "old", N1),
      // The leader is paused, as in a long GC, and partitioned. Its ticks stop while its lease runs out.
      atMs(400, { type: "pause", process: N1 }),
      partition(400, [N1], [N2, N3]),
      // The others elect n2, which takes a write.
      write(900, "new", N2),
      // A read reaches n1 during the pause. After it resumes, n1 still considers its lease valid.
      read(1_000, N1),
      atMs(1_050, { type: "resume", process: N1 }),
    ],
    kept: { readOnly: "safe" },
    endsAt: 1_200 * MS,
    expect: { leaders: [N1, N2], violation: "linearizable-read", harm: { type: "stale-read", value: "old" } },
  },
] as const satisfies readonly RuleCase[];

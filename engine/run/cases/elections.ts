/** Stories about the election rules, which ensure that there is a leader and at most one per term. */
import { MS } from "../../base/units.ts";
import { DEFAULT_CONFIG } from "../config.ts";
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
  partition,
  read,
  restart,
  type RuleCase,
  write,
} from "./case.ts";

/** Every message takes 10 ms and every fsync 2 ms, so members differ only in their timers. */
const EVEN = {
  network: { ...DEFAULT_CONFIG.network, latencyMin: 10 * MS, latencyMax: 10 * MS },
  disk: { ...DEFAULT_CONFIG.disk, fsyncMin: 2 * MS, fsyncMax: 2 * MS },
};

export const ELECTION_CASES = [
  {
    id: "second-vote",
    rule: "forget-vote",
    spec: cluster(28),
    commands: [
      breakRule(0, "forget-vote"),
      // n3 is partitioned. n1 wins term 1 with the vote of n2.
      partition(0, [N1, N2], [N3]),
      // n2 crashes right after voting, before it hears from the leader. Then n1 is partitioned instead of n3.
      crash(190, N2),
      partition(190, [N1], [N2, N3]),
      // n2 restarts before n3 times out and campaigns in term 1. n2 may now vote a second time.
      restart(200, N2),
    ],
    kept: { broken: [] },
    endsAt: 600 * MS,
    expect: { leaders: [N1, N3], violation: "one-vote-a-term", harm: { type: "two-leaders-of-a-term" } },
  },
  {
    id: "short-log-wins",
    rule: "vote-without-log-check",
    spec: cluster(10),
    commands: [
      breakRule(0, "vote-without-log-check"),
      // n3 misses a write that n1 and n2 commit and acknowledge to the client.
      partition(250, [N1, N2], [N3]),
      write(260, "x", N1),
      // The leader crashes and the partition heals. Only n2 has x, but n3 times out first.
      crash(350, N1),
      heal(360),
    ],
    kept: { broken: [] },
    endsAt: 1_500 * MS,
    expect: { leaders: [N1, N3], violation: "leader-completeness", harm: { type: "lost-write", value: "x" } },
  },
  {
    id: "deposed-leads-on",
    rule: "ignore-higher-term",
    spec: cluster(10),
    commands: [
      // Reads rest on the leader's lease, which lasts as long as a majority answers it.
      breakRule(0, "ignore-higher-term", { readOnly: "lease-based" }),
      write(300, "old", N1),
      // With no fault, n1 transfers leadership to n2, which accepts a write in term 2.
      atMs(400, { type: "transfer", to: N2 }),
      write(500, "new", N2),
      // n1 serves a stale read if it has ignored the new term.
      read(600, N1),
    ],
    kept: { broken: [] },
    endsAt: 800 * MS,
    expect: { leaders: [N1, N2], violation: "linearizable-read", harm: { type: "stale-read", value: "old" } },
  },
  {
    id: "all-at-once",
    rule: "same-election-timeouts",
    spec: cluster(10, { members: 5, ...EVEN }),
    commands: [
      breakRule(0, "same-election-timeouts"),
      // A leader should have been elected by this time.
      write(1_000, "x", null),
    ],
    kept: { broken: [] },
    endsAt: 5_000 * MS,
    expect: { leaders: [], violation: null, harm: { type: "no-leader" } },
  },
  {
    id: "rejoining-member",
    rule: null,
    spec: cluster(10),
    commands: [
      configure(0, { preVote: false, checkQuorum: false }),
      // n3 is partitioned and campaigns repeatedly, raising its term. n1 keeps leading with n2.
      partition(300, [N1, N2], [N3]),
      // n3 rejoins with a higher term than the healthy leader.
      heal(1_500),
    ],
    kept: { preVote: true },
    endsAt: 2_500 * MS,
    expect: { leaders: [N1, N3], violation: null, harm: { type: "leader-deposed" } },
  },
] as const satisfies readonly RuleCase[];

/** Stories about the log rules: when an entry is committed, and which entries a follower may accept. */
import { MS } from "../../base/units.ts";
import { DEFAULT_CONFIG } from "../config.ts";
import { atMs, breakRule, cluster, crash, heal, N1, N2, N3, partition, restart, type RuleCase, write } from "./case.ts";

/** An fsync slow enough for a crash to interrupt it. */
const SLOW_DISK = { fsyncMin: 300 * MS, fsyncMax: 300 * MS, tornWrites: false };

export const LOG_CASES = [
  {
    id: "promise-in-memory",
    rule: "answer-before-fsync",
    spec: cluster(10),
    commands: [
      breakRule(300, "answer-before-fsync"),
      // The only available majority is the leader n1 and n2, whose disk is slow.
      atMs(310, { type: "disk", process: N2, quality: SLOW_DISK }),
      partition(310, [N1, N2], [N3]),
      write(320, "x", N1),
      // Both crash, before x is on the disk of n2.
      crash(400, N1),
      crash(400, N2),
      // n2 restarts with a normal disk and forms a majority with n3.
      atMs(420, { type: "disk", process: N2, quality: DEFAULT_CONFIG.disk }),
      restart(420, N2),
      heal(420),
    ],
    kept: { broken: [] },
    endsAt: 800 * MS,
    expect: { leaders: [N1, N3], violation: "promise-before-fsync", harm: { type: "lost-write", value: "x" } },
  },
  {
    id: "leader-alone",
    rule: "commit-without-majority",
    spec: cluster(27),
    commands: [
      breakRule(240, "commit-without-majority"),
      // The leader is cut off, and is asked to write.
      partition(250, [N1], [N2, N3]),
      write(260, "x", N1),
      // The others have elected n2, which never heard of x. n1 comes back.
      heal(600),
    ],
    kept: { broken: [] },
    endsAt: 1_000 * MS,
    expect: { leaders: [N1, N2], violation: "quorum-overlap", harm: { type: "lost-write", value: "x" } },
  },
  {
    // Figure 8 of the paper, with three members.
    id: "figure-8",
    rule: "commit-old-term-by-counting",
    spec: cluster(303),
    commands: [
      breakRule(250, "commit-old-term-by-counting"),
      // (a) n1 leads term 1 and appends x, alone; then it crashes.
      partition(260, [N1], [N2, N3]),
      write(260, "x", N1),
      crash(330, N1),
      // (b) n3 votes for n2 in term 2, then the link from n2 to n3 is cut. Only n2 appends y.
      atMs(420, { type: "cut", links: [{ from: N2, to: N3 }] }),
      write(440, "y", N2),
      // (c) n2 crashes and n1 restarts. n1 wins with the vote of n3 and replicates x to it, so a majority has x.
      crash(500, N2),
      heal(510),
      restart(510, N1),
      // (d) n1 crashes and n2 is back. Its y is of a newer term than x.
      crash(950, N1),
      restart(950, N2),
    ],
    kept: { broken: [] },
    endsAt: 1_500 * MS,
    expect: { leaders: [N1, N2, N1, N2], violation: "commit-own-term", harm: { type: "machines-differ" } },
  },
  {
    id: "wrong-place",
    rule: "append-without-matching",
    spec: cluster(27),
    commands: [
      breakRule(0, "append-without-matching"),
      // The partitioned leader appends x at index 2, where the others have the no-op entry of n2.
      partition(250, [N1], [N2, N3]),
      write(260, "x", N1),
      // n2 crashes and n1 rejoins. n3 becomes leader and sends the entries after index 2.
      crash(600, N2),
      heal(600),
    ],
    kept: { broken: [] },
    endsAt: 1_000 * MS,
    expect: { leaders: [N1, N2, N3], violation: "log-matching", harm: { type: "machines-differ" } },
  },
  {
    id: "stubborn-entry",
    rule: "keep-conflicting-entries",
    spec: cluster(27),
    commands: [
      breakRule(0, "keep-conflicting-entries"),
      // The partitioned leader appends x at index 2, where the others have the no-op entry of n2.
      partition(250, [N1], [N2, N3]),
      write(260, "x", N1),
      // n1 is back, and n2 sends it the entry of index 2.
      heal(600),
    ],
    kept: { broken: [] },
    endsAt: 900 * MS,
    expect: { leaders: [N1, N2], violation: "state-machine-safety", harm: { type: "machines-differ" } },
  },
] as const satisfies readonly RuleCase[];

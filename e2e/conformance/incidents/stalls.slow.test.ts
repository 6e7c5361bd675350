/** Checks the account's stalls against the trace's commits and the steady writer, under random faults. */
import { expect, it } from "vitest";
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { MS, SECOND } from "../../../engine/base/units.ts";
import type { Command } from "../../../engine/bus/command.ts";
import { Cluster, MEMBERS } from "./cluster.ts";
import { fsync, latency, linkOf } from "./faults.ts";

const SEEDS = process.env["LONG_TIER"] ? 200 : 8;
const ELECTION_TIMEOUT = SECOND;
/** Only every third put goes straight to the leader, and one that a follower forwards must first get there. */
const TURN = 300 * MS;
const pick = <Item>(rng: Rng, items: readonly Item[]): Item => items[rng.below(items.length)]!;

type Fault = (rng: Rng, cluster: Cluster) => [fault: Command, repair?: Command];
const memberOf = (rng: Rng, { leader }: Cluster) => pick(rng, [leader, ...MEMBERS]);
const linkIn = (rng: Rng, cluster: Cluster) => {
  const from = memberOf(rng, cluster);
  return { from, to: pick(rng, MEMBERS.toSpliced(MEMBERS.indexOf(from), 1)) };
};
const ofProcess =
  (type: "crash" | "stop" | "pause", repair: "restart" | "resume"): Fault =>
  (rng, cluster) => {
    const process = memberOf(rng, cluster);
    return [
      { type, process },
      { type: repair, process },
    ];
  };

const DELAYS: readonly Fault[] = [
  ofProcess("crash", "restart"),
  ofProcess("stop", "restart"),
  ofProcess("pause", "resume"),
  (rng, { followers }) => [{ type: "transfer", to: pick(rng, followers) }],
  (rng, cluster) => {
    const id = memberOf(rng, cluster);
    return [fsync(id, pick(rng, [50, 300, 600, 800, 1_200, 1_500, 4_000])), fsync(id, 2)];
  },
  (rng) => [latency(pick(rng, [75, 175, 425, 650, 1_500])), latency(6)],
  (rng, cluster) => {
    const link = linkIn(rng, cluster);
    return [
      { type: "link", link, quality: linkOf(pick(rng, [300, 800, 3_000])) },
      { type: "link", link, quality: linkOf(6) },
    ];
  },
];
const LOSSES: readonly Fault[] = [
  (rng, cluster) => [{ type: "cut", links: [linkIn(rng, cluster)] }, { type: "heal" }],
  (rng) => [{ type: "network", quality: { ...linkOf(6), lossPerMillion: rng.between(100_000, 900_000) } }, latency(6)],
];

/** Six faults, `together` at a time, each of which is repaired after a while. */
function runWith(faults: readonly Fault[], together: number, seed: number) {
  const rng = rngFor(seed, "faults");
  const cluster = new Cluster(seed, { preVote: seed % 3 > 0, checkQuorum: seed % 5 > 0 });
  const from = cluster.now * SECOND;
  const attempt = (command: Command | undefined) => {
    if (command !== undefined) cluster.attempt(command);
    cluster.wait(rng.between(0, 4_000) / 1_000);
  };
  for (let i = 0; i < 6; i += together) {
    const repairs = Array.from({ length: together }, () => {
      const [fault, repair] = pick(rng, faults)(rng, cluster);
      attempt(fault);
      return repair;
    });
    repairs.forEach(attempt);
  }
  const end = Math.round(cluster.now * SECOND);
  const stalls = cluster.cost.stalls.map((stall) => ({ from: stall.from, to: stall.to ?? end }));
  return { cluster, from, end, stalls };
}

type FaultyRun = ReturnType<typeof runWith>;

const commitsInStalls = ({ cluster, stalls }: FaultyRun): number[] =>
  cluster.commitTimes.filter((at) => stalls.some(({ from, to }) => from < at && at < to));

/** The longest time that has none of these instants, and no stall. */
function longestWait({ from, end, stalls }: FaultyRun, instants: readonly number[]): number {
  const marks = [...[...instants, end].map((at) => ({ from: at, to: at })), ...stalls];
  let [since, longest] = [from, 0];
  for (const mark of marks.toSorted((a, b) => a.from - b.from)) {
    longest = Math.max(longest, mark.from - since);
    since = Math.max(since, mark.to);
  }
  return longest;
}

const seeds = Array.from({ length: SEEDS }, (_, i) => i + 1);

it.each(seeds)("outside a stall, the writer waits at most an election timeout and its turn (seed %i)", (seed) => {
  const run = runWith(DELAYS, 1, seed);
  const successes = run.cluster.timesOf("call-answered").map((at) => at * SECOND);
  expect(commitsInStalls(run)).toEqual([]);
  expect(longestWait(run, successes)).toBeLessThanOrEqual(ELECTION_TIMEOUT + TURN);
});

// With two faults, the only writes that commit may be those whose answers then wait for a follower's slow disk.
it.each(seeds)("under pairs of faults, so do the commits (seed %i)", (seed) => {
  const run = runWith(DELAYS, 2, seed);
  expect(commitsInStalls(run)).toEqual([]);
  expect(longestWait(run, run.cluster.commitTimes)).toBeLessThanOrEqual(ELECTION_TIMEOUT + TURN);
});

it.each(seeds)("no entry commits during a stall, even if messages are lost (seed %i)", (seed) => {
  expect(commitsInStalls(runWith([...DELAYS, ...LOSSES, ...LOSSES], 2, seed))).toEqual([]);
});

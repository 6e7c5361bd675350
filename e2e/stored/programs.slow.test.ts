/** Stored runs of users' programs keep their outcomes. Those of the current runtime keep their hashes too. */
import { assert, describe, expect, it } from "vitest";
import { bundleOfRun } from "../../app/playback/own-story.ts";
import { decodeLink, type SharedRun } from "../../app/shared/link/link.ts";
import { decodeFile } from "../../app/shared/link/run-file.ts";
import { MS } from "../../engine/base/units.ts";
// Importing it installs the runtime of users' programs.
import "../../engine/guest/testing.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import { accountIn } from "../../engine/systems/all/account.ts";
import { clientName } from "../../engine/trace/names.ts";
import { createExtendedApi } from "../../engine/worker/extended-api.ts";
import { DIVERGING_RUNS, RUNTIME_1_RUNS, RUNTIME_2_RUNS, storedBy, storedLink, storedText } from "./stored.ts";

/** The state at the shared moment. Times are in milliseconds from the clients' start. */
async function factsOf(name: string) {
  const decoded = name.endsWith(".json")
    ? await decodeFile(new Blob([storedText(name)]))
    : decodeLink(storedLink(name));
  assert(decoded.ok);
  const { spec, commands, at, futures = [], story } = decoded.value;
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  await run.advance(at);
  const { lab, account } = accountIn(run.keyframe());
  assert(lab);
  const msOf = (time: number): number => Math.round((time - lab.startsAt) / MS);
  return {
    ms: msOf(at),
    story,
    otherBranches: futures.length,
    states: lab.clients.map(({ state }) => state),
    errors: lab.clients.map(({ error }) => error),
    n: lab.clients.map(({ variables }) => variables.find((variable) => variable.name === "n")?.value),
    counter: account.writes.at(-1)?.count,
    writes: account.writes.map(({ client, count }) => `${clientName(client)}=${count?.value}`),
    tokens: account.writes.map(({ token }) => token),
    endings: account.holds.map(({ client, ending }) => `${client && clientName(client)} ${ending}`),
    spansOfA: Object.fromEntries(
      account.spans
        .filter(({ process }) => process === "c1")
        .map(({ kind, from, to }) => [kind, { from: msOf(from), to: to === null ? null : msOf(to) }]),
    ),
  };
}

const LOST_INCREMENT = { n: ["0", "0"], counter: { value: 1, expected: 2 } };

const FACTS = {
  "own-redis": {
    ...LOST_INCREMENT,
    ms: 1_161,
    states: ["done", "done"],
    spansOfA: { isolated: { from: 20, to: 130 } },
  },
  "own-redis-crash": {
    ms: 7_283,
    states: ["done", "done"],
    counter: { value: 2, expected: 2 },
    otherBranches: 1,
    spansOfA: { down: { from: 30 } },
  },
  "own-etcd3": { ...LOST_INCREMENT, ms: 6_087, tokens: ["2", "4"] },
  "own-redlock": {
    ms: 21_488,
    counter: { value: 1 },
    errors: [null, expect.stringContaining("ExecutionError: Cannot extend an already-expired lock.")],
    spansOfA: { "stale-holder": { to: 15_040 } },
  },
  "check-out.lockstep.json": {
    ...LOST_INCREMENT,
    writes: ["A=1", "B=1"],
    endings: ["A expired", "B released"],
    spansOfA: { paused: { from: 30 } },
  },
  "own-redis-db.lockstep.json": { ...LOST_INCREMENT, writes: ["A=1", "B=1"], errors: [null, null] },
  "own-redis-sentinels.lockstep.json": { ...LOST_INCREMENT, writes: ["A=1", "B=1"], errors: [null, null] },
  "own-story.lockstep.json": {
    ...LOST_INCREMENT,
    story: {
      title: "Lost increment",
      captions: [{ heading: "Both read <b>0</b> & keep it" }, { heading: "B writes 1, and an increment is lost." }],
    },
  },
};

it.each(Object.entries(FACTS))("%s keeps its outcome", async (name, facts) => {
  expect(await factsOf(name)).toMatchObject(facts);
});

function runIn(link: string) {
  const decoded = decodeLink(link);
  assert(decoded.ok);
  return decoded.value;
}

function replayed(link: string) {
  const { spec, commands, n, at, hash } = runIn(link);
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  run.replay(n, at);
  const { lab, account } = accountIn(run.keyframe());
  return {
    states: lab?.clients.map(({ state }) => state),
    writes: account.writes.map((write) => [write.client, write.count?.value, write.at]),
    hasSameHash: run.hash === hash,
  };
}

const STORED_RUNS = (["runtime-2", "engine-10-stacks", "engine-11", "engine-12", "engine-13"] as const).flatMap(
  (release) => {
    const { storedLinks } = storedBy(release);
    // The other links name a challenge or a lesson's scene, and contain no run.
    return storedLinks()
      .filter(({ link }) => link.includes("#s=") && !link.includes("challenge"))
      .map((stored) => ({ release, ...stored }));
  },
);

it("the stored runs are complete", () => expect(STORED_RUNS).toHaveLength(68));

it.each(STORED_RUNS)("$name of release $release keeps its hash", ({ link }) => {
  expect(replayed(link).hasSameHash).toBe(true);
});

// ioredis logs an unhandled error with its stack, so these hashes cover positions in the bundles of `guest/inside`.
it.each(RUNTIME_2_RUNS)("runtime 2: $client keeps its hash after a $fault", ({ link, states, writes }) => {
  expect(replayed(link)).toEqual({ states, writes, hasSameHash: true });
});

it.each(RUNTIME_1_RUNS.filter((run) => !DIVERGING_RUNS.includes(run)))(
  "runtime 1: $client keeps its outcome after a $fault",
  ({ link, states, writes }) => {
    expect(replayed(link)).toMatchObject({ states, writes });
  },
);

describe("a run whose commands do not fit", () => {
  const open = (run: SharedRun) => bundleOfRun(run, (task) => task(createExtendedApi(ALL_SYSTEMS) as never));
  const shifted = ({ commands }: SharedRun) => commands.map((command) => ({ ...command, n: command.n + 5 }));
  const APPROXIMATE = { ok: true, value: { isApproximate: true } };

  it.each(DIVERGING_RUNS)("opens approximately if another runtime recorded it: $client, $fault", async (run) => {
    const writes = run.writes.map(([client, value]) => ({ client, count: { value } }));
    const opened = await open(runIn(run.link));
    expect(opened).toMatchObject({ value: { isApproximate: true, replay: { account: { writes } } } });
  });

  it("is found by its end, by a later command and by another branch", async () => {
    const run = runIn(RUNTIME_1_RUNS[0]!.link);
    const { n, at } = run.commands[0]!;
    for (const sound of [run, { ...run, n, at }]) expect(await open(sound)).not.toMatchObject(APPROXIMATE);
    for (const change of [
      { n: run.n + 5 },
      { n, at, commands: [run.commands[0]!, shifted(run)[1]!] },
      { futures: [{ n: run.n, at: run.at, commands: shifted(run) }] },
    ])
      expect(await open({ ...run, ...change })).toMatchObject(APPROXIMATE);
  });

  it("is damaged if this runtime recorded it", async () => {
    const run = runIn(RUNTIME_2_RUNS[0]!.link);
    expect(await open({ ...run, commands: shifted(run) })).toMatchObject({ problem: { path: "commands.0" } });
  });
});

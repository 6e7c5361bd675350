/** Stored runs of users' programs keep their outcomes. Those of the current runtime keep their hashes too. */
import { assert, describe, expect, it } from "vitest";
import { decodeLink } from "../../app/shared/link/link.ts";
import { decodeFile } from "../../app/shared/link/run-file.ts";
import { MS } from "../../engine/base/units.ts";
// oxlint-disable-next-line import/no-unassigned-import -- Importing it installs the runtime of users' programs.
import "../../engine/guest/testing.ts";
import { Run } from "../../engine/scenario/run.ts";
import { ALL_SYSTEMS } from "../../engine/scenario/systems.ts";
import { accountIn } from "../../engine/systems/all/account.ts";
import { clientName } from "../../engine/trace/names.ts";
import { storedBy, storedLink, storedText } from "../links/stored.ts";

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

function replayed(link: string) {
  const decoded = decodeLink(link);
  assert(decoded.ok);
  const { spec, commands, n, at, hash } = decoded.value;
  const run = new Run(spec, commands, undefined, ALL_SYSTEMS);
  run.replay(n, at);
  return { ...accountIn(run.keyframe()), hasSameHash: run.hash === hash };
}

it.each(["initial-logs", "own-redlock-4", "own-ignored"])("%s of release 17485662 keeps its hash", (name) => {
  expect(replayed(storedBy("17485662").storedLink(name)).hasSameHash).toBe(true);
});

describe.each(["17485662"] as const)("the ioredis options of release %s", (release) => {
  const runs = storedBy(release)
    .storedLines("ioredis-options.jsonl")
    .map((line) => JSON.parse(line));

  it.each(runs)("$client keeps its outcome after a $fault", ({ link, states, writes }) => {
    const { lab, account, hasSameHash } = replayed(link);
    expect(lab?.clients.map(({ state }) => state)).toEqual(states);
    expect(account.writes.map(({ client, count, at }) => [client, count?.value, at])).toEqual(writes);
    expect(hasSameHash).toBe(true);
  });
});

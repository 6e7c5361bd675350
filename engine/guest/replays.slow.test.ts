/** A run of a user's program is as reproducible as any other. */
import { describe, expect, it } from "vitest";
import { decodeLink, encodeLink } from "../../app/shared/link/link.ts";
import { SECOND } from "../base/units.ts";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { runTrial } from "../verify/search/lab/trial.ts";
import { searchOf } from "../verify/search/testing.ts";
import { labOfText, programOf } from "./testing.ts";

describe.each(["redlock.ts", "etcd-queue.ts"])("%s", (name) => {
  const lab = labOfText(sample(name));
  const search = searchOf(lab);
  const forks = search.plan.jobs.flatMap((_, job) => (job % 45 === 0 ? search.run(job) : []));

  it("gives the same results from a checkpoint as from the start", () => {
    expect(forks.length).toBeGreaterThan(4);
    for (const { trial, status, failures, atRisk, troubles } of forks)
      expect(runTrial(ALL_SYSTEMS, trial)).toMatchObject({ status, failures, atRisk, troubles });
  });

  it("has the same hash through a link, and after seeking", async () => {
    const { recording } = runTrial(ALL_SYSTEMS, forks[0]!.trial);
    const link = await encodeLink(recording);
    const decoded = link.ok ? decodeLink(link.value) : link;
    if (!decoded.ok) throw new Error(JSON.stringify(decoded));
    const run = new Run(decoded.value.spec, decoded.value.commands, 100, ALL_SYSTEMS);
    run.replay(recording.n, recording.at);
    expect(run.hash).toBe(recording.hash);
    for (const seconds of [4, 0.5]) {
      run.seek(lab.warmUp + seconds * SECOND);
      await run.advance(recording.at);
      expect(run.hash).toBe(recording.hash);
    }
  });
});

it("more clients than machines take turns on them", () => {
  const lab = labOfText(sample("redis-compare-del-work.js"));
  const { plan } = searchOf({ ...lab, clients: Array.from({ length: 6 }, (_, i) => ({ startAt: i * 1_000 })) });
  const { account, status } = runTrial(ALL_SYSTEMS, plan.baselines[0]!.trial);
  expect([status, account.writes.at(-1)?.count?.value]).toEqual(["passed", 6]);
});

it("each class of redis-semaphore acquires, refreshes and releases", () => {
  const body = `const [one, options] = [new Redis(), { lockTimeout: 500 }];
    for (const lock of [
      new locks.Mutex(one, "a", options), new locks.Semaphore(one, "b", 2, options),
      new locks.MultiSemaphore(one, "c", 3, 2, options), new locks.RedlockMutex([one], "d", options),
      new locks.RedlockSemaphore([one], "e", 2, options), new locks.RedlockMultiSemaphore([one], "f", 3, 2, options),
    ]) {
      await lock.acquire();
      await critical(() => sleep(1000));
      if (!lock.isAcquired || (await one.dbsize()) !== 1) throw new Error("lost");
      await lock.release();
    }`;
  const lab = labOfText(programOf(body, 'import Redis from "ioredis"; import * as locks from "redis-semaphore";'));
  expect(lab.params.rounds).toBe(6);
});

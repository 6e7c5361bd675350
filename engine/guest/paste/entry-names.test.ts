import { describe, expect, it } from "vitest";
import {
  acquiringRankOf,
  namesLocking,
  namesRelease,
  namesRunning,
  namesSpecialRelease,
  namesStart,
  namesUpkeep,
  topicOf,
  wordsOf,
} from "./entry-names.ts";

it.each([
  ["tryLockMs", "try lock ms"],
  ["TRY_LOCK_MS", "try lock ms"],
  ["getTTLValue", "get ttl value"],
  ["__lock2$$Key_", "lock key"],
])("splits %s into the words %j", (name, words) => {
  expect(wordsOf(name)).toBe(words);
});

describe.each([
  {
    role: "locking",
    suggests: namesLocking,
    names:
      "withLock withLocks runLocked withLocking withRedlock withMutex withLease runExclusive runExclusively synchronized synchronise guard guarded",
    others: "withBlock withClock release lockstep guardian",
  },
  {
    role: "running",
    suggests: namesRunning,
    names: "run start runOnce using use exec execute do exports",
    others: "runReport dryRun user",
  },
  {
    role: "a release",
    suggests: namesRelease,
    names: "release safeRelease releaselock unlock free freeSeat removeLock delLock deleteLock clearJobLock dropLock",
    others: "released isFree freeze clearCache removeBlock acquireOrDropLock",
  },
  {
    role: "a special release",
    suggests: namesSpecialRelease,
    names: "forceUnlock releaseAll releaseKey releaseScript",
    others: "release releaseCall releaseKeyLock",
  },
  {
    role: "a start",
    suggests: namesStart,
    names:
      "onModuleInit init initialize connect setup connectRedis initRedlock setupLockManager setRedis setRedisClient",
    others: "disconnect initJob initLocker setRedisLock",
  },
  {
    role: "upkeep",
    suggests: namesUpkeep,
    names: "isLocked hasLock checkLock extendLock renew refreshLock forceUnlock",
    others: "issueLock lockAndRenew",
  },
])("a name that suggests $role", ({ suggests, names, others }) => {
  it("is recognized", () => expect(names.split(" ").filter((name) => !suggests(name))).toEqual([]));
  it("is told from similar names", () => expect(others.split(" ").filter((name) => suggests(name))).toEqual([]));
});

it.each([
  [0, "acquire aquire obtain lock tryAcquire tryLock trylock acquireLock acquirelock"],
  [1, "acquireJobLock aquireJob jobAcquire obtainSeat claimSeat acquireKey"],
  [1, "tryJobLock getJobLock takeLock setLock waitForLock"],
  [2, "lockSeat seatLock lockKeyForJob locks take getLockForJob jobGetLock"],
  [undefined, "releaseLock initLock extendLock acquireReadLock acquireReadlock"],
  [undefined, "lockKey getLockOwner lockInfo lockStatus lockTtl lockManager lockClient"],
  [undefined, "block getClock takeSnapshot doubleTake save"],
])("gives the acquiring rank %s to %s", (rank, names) => {
  for (const name of names.split(" ")) expect(acquiringRankOf(name), name).toBe(rank);
});

it.each([
  ["tryAcquireJobLock", "job"],
  ["releaseJob", "job"],
  ["safeUnlockJob", "job"],
  ["obtainBlockSafely", "block"],
  ["releaseLock", ""],
])("gives %s the topic %j", (name, topic) => {
  expect(topicOf(name)).toBe(topic);
});

/** The order of the headline's rules in a run with lock clients. */
import { present } from "../../../../engine/index.ts";
import { factsOf, firstOf, type HeadlineOf, slowDisk } from "./choose.ts";
import * as lock from "./lock-rules.ts";
import type { Rule } from "./rule.ts";

const RULES: readonly Rule<lock.LockFacts>[] = [
  // Something has been damaged.
  lock.refusedWrite,
  lock.damage,
  lock.setback,
  // Nothing can commit.
  slowDisk,
  lock.twoLeaders,
  lock.electionUnderLock,
  // Something is happening, or has just happened.
  lock.expiredHolder,
  lock.handover,
  lock.failedAttempt,
  // The state of things.
  lock.lockState,
];

export const lockHeadline: HeadlineOf = (...given) =>
  firstOf(RULES, present(lock.lockFactsOf(factsOf(...given)), "lock clients"));

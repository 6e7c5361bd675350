/** The order of the headline's rules in a run with lock clients. */
import { present } from "../../../../engine/index.ts";
import { factsOf, firstOf, type HeadlineOf, slowDisk } from "./choose.ts";
import * as damage from "./damage-rules.ts";
import * as lock from "./lock-rules.ts";
import type { Rule } from "./rule.ts";
import { stoppedSteps } from "./step-rules.ts";
import { harmlessLoss, strandedWrite } from "./stranded-rules.ts";
import { faultUnderLock, stallUnderLeader } from "./trouble-rules.ts";

const RULES: readonly Rule<lock.LockFacts>[] = [
  // A fault has caught a write on its way.
  strandedWrite,
  // This only replaces the detail.
  stoppedSteps,
  // Something has been damaged.
  damage.refusedWrite,
  damage.pastDamage,
  damage.wrongBelievers,
  lock.setback(),
  harmlessLoss,
  // Nothing can commit.
  stallUnderLeader,
  slowDisk,
  lock.costUnderLock,
  lock.twoLeaders,
  lock.electionUnderLock,
  // Something is happening, or has just happened.
  lock.catchingUpUnderLock,
  lock.handover,
  lock.failedAttempt,
  lock.expiredHolder,
  // The state of things.
  faultUnderLock,
  lock.lockState,
];

export const lockHeadline: HeadlineOf = (...given) =>
  firstOf(RULES, present(lock.lockFactsOf(factsOf(...given)), "lock clients"));

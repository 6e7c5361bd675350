/** The order of the headline's rules in a run with lock clients. */
import { present } from "../../../../engine/index.ts";
import { factsOf, firstOf, type HeadlineOf, slowDisk } from "./choose.ts";
import * as damage from "./damage-rules.ts";
import * as lock from "./lock-rules.ts";
import type { Rule } from "./rule.ts";
import { stoppedSteps } from "./step-rules.ts";
import { harmlessLoss, strandedWrite } from "./stranded-rules.ts";

type Rules = readonly Rule<lock.LockFacts>[];

const URGENT: Rules = [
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
];

const USUAL: Rules = [
  // Nothing can commit.
  slowDisk,
  lock.twoLeaders,
  lock.electionUnderLock,
  // Something is happening, or has just happened.
  lock.catchingUpUnderLock,
  lock.handover,
  lock.failedAttempt,
  lock.expiredHolder,
  // The state of things.
  lock.lockState,
];

/** @param trouble the rules for the members' faults. The home page's first picture has none, and loads them later. */
export function lockHeadlineWith(trouble: Rules): HeadlineOf {
  const rules = [...URGENT, ...trouble, ...USUAL];
  return (...given) => firstOf(rules, present(lock.lockFactsOf(factsOf(...given)), "lock clients"));
}

/** The order of the headline's rules in a run without lock clients. */
import { present } from "../../../../engine/index.ts";
import { factsOf, firstOf, type HeadlineOf, slowDisk } from "./choose.ts";
import type { Rule } from "./rule.ts";
import { isStuck, stoppedSteps } from "./step-rules.ts";
import { aboutSteps } from "./store-steps.ts";
import * as store from "./store-rules.ts";
import * as trouble from "./store-trouble-rules.ts";
import { stallUnderLeader } from "./trouble-rules.ts";

const RULES: readonly Rule<store.StoreFacts>[] = [
  // This only replaces the detail.
  stoppedSteps,
  // These say more than the steps under them.
  trouble.lateWriteInSteps,
  trouble.unexplainedElection,
  // The steps are moving, or are over.
  (facts) => (isStuck(facts.chain) ? null : aboutSteps(facts)),
  // Nothing can commit, or the steps are stuck.
  stallUnderLeader,
  slowDisk,
  trouble.leaderless,
  store.refusedMember,
  store.stalledTerminal,
  aboutSteps,
  // Something has just happened.
  store.failedComparison,
  trouble.rareEvent,
  trouble.freshOutcome,
  trouble.lateWrite,
  store.newLeaderOfStore,
  store.freshChange,
  // The state of things. Trouble comes before routine.
  trouble.memberFault,
  trouble.pastIncident,
  store.terminalQueue,
  store.comingExpiry,
  store.lastEvent,
  trouble.healthyCluster,
];

/** These also apply before there is a store. */
const FIRST_RULES: readonly Rule[] = [
  store.violation,
  store.startingCluster,
  (facts) => firstOf(RULES, present(store.storeFactsOf(facts), "a store")),
];

export const storeHeadline: HeadlineOf = (...given) => firstOf(FIRST_RULES, factsOf(...given));

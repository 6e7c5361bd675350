/** The order of the headline's rules in a run without lock clients. */
import { present } from "../../../../engine/index.ts";
import { factsOf, firstOf, type HeadlineOf, slowDisk } from "./choose.ts";
import type { Rule } from "./rule.ts";
import * as store from "./store-rules.ts";

const RULES: readonly Rule<store.StoreFacts>[] = [
  // Nothing can commit.
  slowDisk,
  ({ election }) => (election?.wonAt === null ? election : null),
  // The user's command needs an explanation.
  store.refusedMember,
  store.stalledTerminal,
  store.failedComparison,
  // Something is happening, or has just happened.
  store.typedCommand,
  store.newLeaderOfStore,
  store.freshChange,
  // The state of things.
  store.terminalQueue,
  store.comingExpiry,
  store.lastEvent,
];

/** These also apply before there is a store. */
const FIRST_RULES: readonly Rule[] = [
  store.violation,
  store.startingCluster,
  (facts) => firstOf(RULES, present(store.storeFactsOf(facts), "a store")),
];

export const storeHeadline: HeadlineOf = (...given) => firstOf(FIRST_RULES, factsOf(...given));

/** Chooses the headline of a run on etcd, or of any run with lock clients. The first rule that applies decides. */
import { present } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { diskNews } from "../waits/stalls.ts";
import { electionNews } from "./election-news.ts";
import * as lock from "./lock-rules.ts";
import type { Facts, Headline, Rule } from "./rule.ts";
import * as store from "./store-rules.ts";
import { summaryOf } from "./summary.ts";

interface AllFacts extends Facts {
  readonly ofLock: lock.LockFacts | null;
  readonly ofStore: store.StoreFacts | null;
}

const ofLock =
  (rule: Rule<lock.LockFacts>): Rule<AllFacts> =>
  (facts, rest) =>
    facts.ofLock && rule(facts.ofLock, rest);

const ofStore =
  (rule: Rule<store.StoreFacts>): Rule<AllFacts> =>
  (facts, rest) =>
    facts.ofStore && rule(facts.ofStore, rest);

const RULES: readonly Rule<AllFacts>[] = [
  // Something has been damaged.
  store.violation,
  ofLock(lock.refusedWrite),
  ofLock(lock.damage),
  ofLock(lock.setback),
  // Nothing can commit.
  store.startingCluster,
  slowDisk,
  ofLock(lock.twoLeaders),
  ofLock(lock.electionUnderLock),
  ofStore(({ election }) => (election?.wonAt === null ? election : null)),
  // The user's command needs an explanation.
  ofStore(store.refusedMember),
  ofStore(store.stalledTerminal),
  ofStore(store.failedComparison),
  // Something is happening, or has just happened.
  ofStore(store.newLeaderOfStore),
  ofLock(lock.expiredHolder),
  ofLock(lock.handover),
  ofLock(lock.failedAttempt),
  ofStore(store.freshChange),
  // The state of things.
  ofLock(lock.lockState),
  ofStore(store.terminalQueue),
  ofStore(store.comingExpiry),
  ofStore(store.lastEvent),
];

/** @param given `summary` may be an older one, so that a state that passes too quickly to be read is skipped */
export function headlineOf(
  view: Mirror,
  language: Language,
  given: Partial<Pick<Facts, "summary" | "chain">> = {},
): Headline {
  const { summary = view.lab && summaryOf(view.lab, view.at), chain = null } = given;
  const common = { view, language, summary, chain, election: electionNews(view, language) };
  const facts = { ...common, ofLock: lock.lockFactsOf(common), ofStore: store.storeFactsOf(common) };
  const from = (i: number): Headline => {
    const rest = (): Headline => from(i + 1);
    return present(RULES[i], "a rule that always applies")(facts, rest) ?? rest();
  };
  return from(0);
}

/** While there is no leader, the election is the title, and it names the disk itself. */
function slowDisk({ view, language, election }: Facts): Headline | null {
  return view.etcd === null || election?.wonAt === null ? null : diskNews(view, language);
}

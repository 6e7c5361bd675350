/** The headline of the steps that are shown in a run without lock clients. */
import { nameOf, type RequestView } from "../../../../engine/index.ts";
import { isAboutStore } from "../../../../engine/api/narrator.ts";
import { shorten } from "../../../shared/shorten.ts";
import { type Chain, currentStep, isApplied } from "../model/chain.ts";
import { queueNews } from "../systems/etcd/queues.ts";
import { ownerOf } from "../systems/etcd/step-text.ts";
import { entryOf, requestOf } from "../systems/etcd/write-chain.ts";
import type { Headline } from "./rule.ts";
import { catchingUp } from "./step-rules.ts";
import { changeOf, ownerName, REQUEST_QUOTED_MAX } from "./store-change.ts";
import { STORE_NEWS } from "./store-messages.ts";
import { failedComparison, type StoreFacts } from "./store-rules.ts";

export function aboutSteps(facts: StoreFacts): Headline | null {
  const { view, language, chain, election } = facts;
  if (chain === null) return null;
  if (chain.kind === "election") return election;
  if (chain.kind === "catch-up") return catchingUp(facts);
  const request = requestOf(view, chain.legs);
  const comparison = request?.otherwise ? failedComparison(facts) : null;
  if (comparison !== null) return { ...comparison, isReason: true };
  const effect = effectOf(facts, chain);
  if (effect !== null) return effect;
  if (chain.kind !== "expiry") return request === undefined ? null : aboutRequest(facts, chain, request);
  const { expiring, revoking } = STORE_NEWS[language.lang];
  return { title: expiring(ownerName(view, ownerOf(chain, view), language)), detail: revoking };
}

/** Null until the entry is applied, and if it has changed no key and ended no lease. */
function effectOf({ view, etcd, language }: StoreFacts, chain: Chain): Headline | null {
  const { legs } = chain;
  const entry = entryOf(view, chain);
  if (entry === undefined || !isApplied(entry)) return null;
  const hasEndedLease = entry.action === "revoke" && entry.counts === undefined;
  if (entry.revision === null && !hasEndedLease) return null;
  const appliedAt = legs.find(({ kind }) => kind === "apply")?.start ?? legs[0]?.start ?? 0;
  // A lease without keys makes no revision, so its note has that of an earlier entry.
  const note = view.notes.find(
    (one) =>
      isAboutStore(one) &&
      one.at >= appliedAt &&
      (entry.revision === null ? one.figures["count"] === 0 : one.figures["revision"] === entry.revision),
  );
  if (note === undefined) return null;
  const queue = queueNews(etcd, language);
  return queue !== null && queue.at >= note.at ? queue : changeOf(note, view, etcd, language);
}

function aboutRequest({ view, language }: StoreFacts, chain: Chain, request: RequestView): Headline {
  const messages = STORE_NEWS[language.lang];
  const { kind, steps } = chain;
  const entry = entryOf(view, chain);
  const step = currentStep(chain);
  const who = nameOf(view, request.client);
  const what = shorten(request.label, REQUEST_QUOTED_MAX);
  const isLinearizable = steps.some(({ name }) => name === "confirms");
  const detail = messages.ways[kind === "write" ? "write" : isLinearizable ? "linearizable" : "local"];
  if (step?.state === "failed" && step.name === "asks") return { title: messages.lost(who, what), detail };
  const title = messages.inVain(who, what);
  if (entry?.counts !== undefined && entry.revision === null)
    return { title, detail: request.error ?? messages.noRevision, isReason: true };
  if (step?.state === "failed") return { title, detail: request.error ?? detail, isReason: request.error !== null };
  // The steps go on under a new leader, although nothing is sent again.
  if (step !== undefined && request.sentAt < view.status.since)
    return { title: messages.unanswered(who, what), detail };
  const member = nameOf(view, request.member, "title");
  return { title: (step === undefined ? messages.answered : messages.sends)(who, what, member), detail };
}

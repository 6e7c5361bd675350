/** The contract of etcd's picture, with lock clients or with terminals. */
import { languageOf } from "../../../../../app/i18n/language.ts";
import { hasLock } from "../../../../../app/views/stage/lock/card-model.ts";
import { keyCardsOn } from "../../../../../app/views/picture/systems/etcd/keys.ts";
import { storeOn } from "../../../../../app/views/picture/systems/etcd/member-store.ts";
import { etcdStack } from "../../../../../app/views/picture/systems/etcd/stack.ts";
import { cardContents } from "../../../../../app/views/picture/scene/card-content.ts";
import { clientName, isBlockingCall, isDown, type LabView, MS, SECOND } from "../../../../../engine/index.ts";
import { type Claim, ETCD_AGREEMENTS, type Moment, sentences } from "../agreement.ts";
import { believers, expiryStamps, setbacks, waiters } from "../cards.ts";
import { namesKey } from "../cells.ts";
import type { Contract } from "../contract.ts";
import { labFault } from "../faults.ts";
import type { Queued } from "../rule.ts";
import { ETCD_SENTENCES } from "../sentences.ts";
import { type Shown, shownIn } from "../shown.ts";
import { keysAfter, Truth } from "../truth.ts";
import { stepClaims } from "./steps.ts";

const isOfLock = ({ lock }: LabView, key: string): boolean => key.startsWith(`${lock}/`) || key.endsWith(lock);

function queueOf(truth: Truth, { view: { lab } }: Shown, at = Infinity): Queued[] {
  if (lab === null || !hasLock(lab)) return [];
  return keysAfter(truth.historyUntil(at)).flatMap(({ key, lease, value, createRevision }): Queued[] => {
    if (!isOfLock(lab, key)) return [];
    // A program that ignores a failed grant puts its key without a lease.
    if (lab.lab !== "kube-lease")
      return [{ key, createRevision, owner: truth.leaseOwners.get(lease) ?? clientName(value) }];
    const { holderIdentity } = JSON.parse(value).spec;
    return holderIdentity
      ? [{ key, createRevision, holderIdentity, owner: truth.leaseOwners.get(holderIdentity) }]
      : [];
  });
}

/** A client that has given up, or has waited in vain for a few seconds, has a reason on its card. */
function reasons({ shown: { view }, truth, stalledSince }: Moment): Claim[] {
  const { lab, etcd, at } = view;
  if (lab === null || etcd === null) return [];
  const faces = cardContents(view, lab, etcdStack(view, languageOf("en")), "en", true);
  return lab.clients.flatMap(({ id, liveness, believes, state }): Claim[] => {
    const who = clientName(id);
    const { stamp = null, fault = null } = faces.find((face) => face.id === id) ?? {};
    const request = [...etcd.requests.values()].findLast(({ client }) => client === id);
    const watch = [...etcd.watches.values()].findLast((one) => one.client === id && one.state !== "cancelled");
    const { leader } = truth;
    const isUnanswered = request?.outcome === "pending" && !request.isCancelled && !isBlockingCall(request);
    const isDeaf =
      state === "waiting" && watch !== undefined && leader !== undefined && !truth.isLinked(watch.member, leader.id);
    const isWaitingInVain = liveness === "running" && (isUnanswered || isDeaf);
    const since = stalledSince.get(id);
    const what = isUnanswered ? request.id : `${watch?.id} ${leader?.id}`;
    if (!isWaitingInVain) stalledSince.delete(id);
    else if (since?.what !== what) stalledSince.set(id, { what, at });
    const isStalled = isWaitingInVain && since?.what === what && at - since.at > 3 * SECOND;
    const hasGivenUp =
      !isDown(liveness) && !believes && state !== "not-started" && truth.isRecent(truth.gaveUpAt.get(who), 400 * MS);
    return [
      ...(isStalled ? [[`${who} has a reason for its wait`, (stamp ?? fault) !== null] as const] : []),
      ...(hasGivenUp ? [[`${who} has a reason for giving up`, stamp !== null] as const] : []),
    ];
  });
}

function keys({ shown: { view }, truth, queue }: Moment): Claim[] {
  const { lab, etcd } = view;
  if (lab === null || etcd === null) return [];
  const claims: Claim[] = [];
  for (const member of truth.members) {
    const cards = keyCardsOn(view, storeOn(view, etcd, member.id).etcd, "en");
    const expected = member.keys.filter(({ key }) => !hasLock(lab) || isOfLock(lab, key));
    claims.push([
      `${member.id} has ${cards.length} keys`,
      cards.map(({ id }) => id).join() === expected.map(({ key }) => key).join(),
    ]);
    for (const [i, { id, name, value, order: revision, entry, holds, lease }] of cards.entries()) {
      const kv = expected[i];
      const made = [...truth.applied.values()].find(({ changes }) => changes[0]?.main === revision);
      const written = made?.changes.find((change) => change.kv.key === id)?.kv;
      const isItsValue = value === null || (value === kv?.value && revision === kv.modRevision);
      const expiresAt = member.expiries.get(kv?.lease ?? "");
      claims.push(
        [`card ${name}`, namesKey(name, id, truth, lab.lock)],
        [
          `${name} ${value} revision ${revision} from entry ${entry}`,
          written !== undefined && made?.index === entry && isItsValue,
        ],
      );
      if (holds) claims.push([`${name} holds`, queue[0]?.createRevision === kv?.createRevision]);
      if (member === truth.leader && lease?.id)
        claims.push([`${name} is ${lease.status}`, lease.countdown !== null || (expiresAt ?? 0) <= truth.at]);
      if (lease?.id && lease.countdown)
        claims.push([
          `${name} expires at ${lease.countdown.expiresAt}, ${member.id} says ${expiresAt}`,
          lease.countdown.expiresAt === expiresAt,
        ]);
    }
  }
  return claims;
}

/** A key is gone once the end of its lease is applied. A Kubernetes Lease expires by its clients' clocks alone. */
const leaseStamps = expiryStamps<Truth>((truth, who) => {
  const ending = [...truth.applied.values()].findLast(({ ended }) => truth.leaseOwners.get(ended ?? "") === who);
  return truth.hasExpired(who) ? truth.appliedAt.get(ending?.key ?? "") : undefined;
});

export const ETCD: Contract = {
  Truth,
  shownIn,
  queueOf,
  steps: stepClaims,
  checks: [
    sentences(ETCD_SENTENCES),
    ...ETCD_AGREEMENTS,
    believers,
    waiters,
    setbacks(ETCD_SENTENCES),
    (moment) => (moment.shown.view.lab?.lab === "kube-lease" ? [] : leaseStamps(moment)),
    reasons,
    keys,
  ],
  faultFor: labFault,
};

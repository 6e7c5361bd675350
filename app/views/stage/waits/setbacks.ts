/** Says why a lock client has given up, has lost the lock, or is no longer queued. */
import { clientName, isDown, type LabClientView, type LabView, type Micros, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export const SETBACK_MESSAGES = defineMessages({
  en: {
    gaveUp: (who: string, cause: string) => `${who} gave up: ${cause}.`,
    lost: (who: string, cause: string) => `${who} let go of the lock: ${cause}.`,
    causes: {
      late: ["no renewal was answered before its own deadline", "Deadline passed", "Too late"],
      overdue: ["its own deadline had passed", "Deadline passed", "Too late"],
      expired: ["its lease had expired", "Lease expired", "Expired"],
      taken: ["its key was no longer its own", "Key is gone", "Gone"],
      refused: ["its fencing token was refused", "Token refused", "Refused"],
      failed: ["its last request failed", "Request failed", "Failed"],
    },
    failedOn: (member: string, error: string) => `its request to ${member} failed with “${error}”`,
    unanswered: (member: string) => `${member} did not answer its request`,
    lapsed: (who: string) => `${who}’s lease has expired, so it is no longer queued.`,
    notQueued: ["No longer queued", "Not queued"],
    deadWaiter: (who: string) => `${who} has crashed, but its key is still queued.`,
  },
  zh: {
    gaveUp: (who, cause) => `${who} 放弃了：${cause}。`,
    lost: (who, cause) => `${who} 不再使用锁：${cause}。`,
    causes: {
      late: ["在它自己的截止时间之前，没有一次续约得到答复", "已过截止时间", "已超时"],
      overdue: ["它自己的截止时间已过", "已过截止时间", "已超时"],
      expired: ["它的租约已到期", "租约已到期", "已到期"],
      taken: ["键已不再属于它", "键已丢失", "已丢失"],
      refused: ["它的 fencing token 被拒绝", "token 被拒绝", "被拒绝"],
      failed: ["它的最后一个请求失败了", "请求失败", "失败"],
    },
    failedOn: (member, error) => `它发给 ${member} 的请求失败了（${error}）`,
    unanswered: (member) => `${member} 没有答复它的请求`,
    lapsed: (who) => `${who} 的租约已到期，所以它已不在队列中。`,
    notQueued: ["已不在队列中", "已出队"],
    deadWaiter: (who) => `${who} 已宕机，但它的键仍在队列中。`,
  },
});

/** In an endless queue a client is back within a second, and the reason must stay long enough to be read. */
const SHOWN: Micros = 4 * SECOND;

export interface Reason {
  readonly sentence: string;
  /** For the client's card, longest first. */
  readonly short: readonly string[];
}

type Cause = keyof typeof SETBACK_MESSAGES.en.causes;

/** Whether the client has given up a moment ago, or has stayed like that. */
export function hasFreshSetback({ at }: Mirror, { setback, state, liveness, believes }: LabClientView): boolean {
  return setback !== undefined && !isDown(liveness) && (state === "gave-up" || (at < setback.at + SHOWN && !believes));
}

export function setbackOf(view: Mirror, client: LabClientView, lang: Lang): Reason | null {
  const { id, setback } = client;
  const { lab, etcd } = view;
  if (lab === null || etcd === null || setback === undefined || !hasFreshSetback(view, client)) return null;
  const messages = SETBACK_MESSAGES[lang];
  const request = [...etcd.requests.values()].findLast((one) => one.client === id && one.sentAt < setback.at);
  const cause = causeOf(view, lab, client, setback.at) ?? "failed";
  const [general = "", ...short] = messages.causes[cause];
  const isUnanswered = request !== undefined && (request.outcome === "unknown" || request.isCancelled === true);
  const failure = request?.error
    ? messages.failedOn(request.member, request.error)
    : isUnanswered && messages.unanswered(request.member);
  const sentence = (setback.wasWorking ? messages.lost : messages.gaveUp)(
    clientName(id),
    (cause === "failed" && failure) || general,
  );
  return { sentence, short };
}

/** What the client itself has noticed comes first, because that is why it stopped. */
export function causeOf({ etcd }: Mirror, lab: LabView, { id, setback }: LabClientView, at: Micros): Cause | null {
  if (setback?.wasLate) return "late";
  const believed = lab.believed.findLast(({ client, from }) => client === id && from <= at)?.from ?? 0;
  const write = lab.resource?.writes.findLast((one) => one.client === id && one.at <= at && one.at >= believed);
  if (setback?.wasWorking && write?.fate === "refused") return "refused";
  const hold = lab.held.findLast(({ client, from }) => client === id && from <= at);
  if (setback?.wasWorking && hold !== undefined && (hold.to ?? Infinity) <= at)
    return hold.ending === "expired" ? "expired" : "taken";
  const lease = [...(etcd?.leases.values() ?? [])].findLast((one) => one.grantedTo === id && one.renewedAt <= at);
  return lease?.state === "expired" && (lease.endedAt ?? Infinity) <= at ? "expired" : null;
}

/** A waiter whose key has gone may not hear of that for a long time. */
export function lapseOf(
  { lab, etcd }: Mirror,
  { id, state, identity, liveness }: LabClientView,
  lang: Lang,
): Reason | null {
  if (lab === null || state !== "waiting" || isDown(liveness) || !identity?.startsWith(`${lab.lock}/`)) return null;
  const [put, gone] = etcd?.keys.get(identity)?.changes.slice(-2) ?? [];
  // An ended lease leaves the view after a while, and nothing but its expiry deletes the key of a waiter.
  const lease = etcd?.leases.get(put?.lease ?? "");
  if (gone?.type !== "delete" || lease?.state === "revoked") return null;
  return { sentence: SETBACK_MESSAGES[lang].lapsed(clientName(id)), short: SETBACK_MESSAGES[lang].notQueued };
}

/** The latest setback that is still news. */
export function setbackNews(
  view: Mirror,
  lang: Lang,
  reasonOf: (...args: Parameters<typeof setbackOf>) => { readonly sentence?: string | undefined } | null = setbackOf,
): string | null {
  const { lab, at } = view;
  if (lab === null) return null;
  const [latest] = lab.clients
    .filter(({ setback }) => setback !== undefined && at < setback.at + SHOWN)
    .toSorted((a, b) => (b.setback?.at ?? 0) - (a.setback?.at ?? 0));
  return (latest && reasonOf(view, latest, lang)?.sentence) ?? null;
}

/** Says where the queue and its waiters disagree. */
export function queueNews(view: Mirror, lang: Lang): string | null {
  const { lab, etcd } = view;
  if (lab === null || etcd === null) return null;
  const lapse = lab.clients.map((client) => lapseOf(view, client, lang)).find(Boolean);
  const waiting = lab.goal === "lock" || lab.goal === "lead" ? lab.queue.slice(1) : [];
  const dead = lab.clients.find(({ id, liveness }) => isDown(liveness) && waiting.some(({ client }) => client === id));
  return lapse?.sentence ?? (dead ? SETBACK_MESSAGES[lang].deadWaiter(clientName(dead.id)) : null);
}

/** Says why a lock client has given up, has lost the lock, or is no longer queued. */
import {
  clientName,
  type HoldEnding,
  isDown,
  type LabClientView,
  type LabView,
  nameOf,
  SETBACK_SHOWN,
} from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { hasLapsed, isQueueEntry } from "../../../shared/view/lock-facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { termsOf } from "../lock/terms.ts";

export const SETBACK_MESSAGES = defineMessages({
  en: {
    gaveUp: (who: string, cause: string) => `${who} gave up: ${cause}.`,
    lost: (who: string, cause: string) => `${who} let go of the lock: ${cause}.`,
    causes: {
      late: ["no renewal was answered before its own deadline", "Deadline passed", "Time up"],
      overdue: ["its own deadline had passed", "Deadline passed", "Time up"],
      expired: ["its lease had expired", "Lease expired", "Expired"],
      taken: ["its key was no longer its own", "Key is gone", "Gone"],
      refused: ["its fencing token was refused", "Token refused", "Refused"],
      failed: ["its last request failed", "Request failed", "Failed"],
    },
    failedOn: (member: string, error: string) => `its request to ${member} failed with “${error}”`,
    unanswered: (member: string) => `${member} did not answer its request`,
    lapsed: (who: string, lease: string) => `${who}’s ${lease} has expired, so it is no longer queued.`,
    ended: (who: string, lease: string) => `${who}’s ${lease} has ended, so it is no longer queued.`,
    removed: (who: string, entry: string) => `${who}’s ${entry} was deleted, so it is no longer queued.`,
    notQueued: ["No longer queued", "Not queued"],
    deadWaiter: (who: string, entry: string) => `${who} has crashed, but its ${entry} is still queued.`,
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
    lapsed: (who, lease) => `${who} 的${lease}已到期，所以它已不在队列中。`,
    ended: (who, lease) => `${who} 的${lease}已结束，所以它已不在队列中。`,
    removed: (who, entry) => `${who} 的${entry}已被删除，所以它已不在队列中。`,
    notQueued: ["已不在队列中", "已出队"],
    deadWaiter: (who, entry) => `${who} 已宕机，但它的${entry}仍在队列中。`,
  },
});

export interface Reason {
  readonly sentence: string;
  /** For the client's card, longest first. */
  readonly short: readonly string[];
}

type Cause = keyof typeof SETBACK_MESSAGES.en.causes;

export function setbackOf(view: Mirror, client: LabClientView, lang: Lang): Reason | null {
  const { id, setback } = client;
  const { lab, etcd } = view;
  if (lab === null || etcd === null || setback === undefined || isDown(client.liveness)) return null;
  const messages = SETBACK_MESSAGES[lang];
  const request = [...etcd.requests.values()].findLast((one) => one.client === id && one.sentAt < setback.at);
  const cause = causeOf(view, lab, client) ?? "failed";
  const [general = "", ...short] = messages.causes[cause];
  const isUnanswered = request !== undefined && (request.outcome === "unknown" || request.isCancelled === true);
  const failure = request?.error
    ? messages.failedOn(nameOf(view, request.member, "title"), request.error)
    : isUnanswered && messages.unanswered(nameOf(view, request.member, "title"));
  const sentence = (setback.wasWorking ? messages.lost : messages.gaveUp)(
    clientName(id),
    (cause === "failed" && failure) || general,
  );
  return { sentence, short };
}

/** What the client itself has noticed comes first, because that is why it stopped. */
export function causeOf({ etcd }: Mirror, lab: LabView, { id, setback, askedAt = 0 }: LabClientView): Cause | null {
  const { at = 0, wasLate, wasWorking, ending } = setback ?? {};
  if (wasLate) return "late";
  const write = lab.resource?.writes.findLast((one) => one.client === id && one.at <= at && one.at >= askedAt);
  if (wasWorking && write?.fate === "refused") return "refused";
  if (ending === "expired") return "expired";
  if (wasWorking && ending !== undefined) return "taken";
  // A lease may expire before any key is attached to it.
  const lease = [...(etcd?.leases.values() ?? [])].findLast((one) => one.grantedTo === id && one.grantedAt >= askedAt);
  return lease?.state === "expired" && (lease.endedAt ?? Infinity) <= at ? "expired" : null;
}

/** A waiter whose key or znode has gone may not hear of that for a long time. */
export function lapseOf({ lab }: Mirror, client: LabClientView, lang: Lang): Reason | null {
  if (lab === null || !hasLapsed(lab, client)) return null;
  const { lapsed, ended, removed, notQueued } = SETBACK_MESSAGES[lang];
  const { entry, lease } = termsOf(lab, lang);
  const who = clientName(client.id);
  const sentences: Partial<Record<HoldEnding, string>> = { expired: lapsed(who, lease), revoked: ended(who, lease) };
  return { sentence: (client.loss && sentences[client.loss.ending]) ?? removed(who, entry), short: notQueued };
}

/** The latest setback, while it is news. An earlier one does not return in its place. */
export function setbackNews(
  view: Mirror,
  lang: Lang,
  reasonOf: (...args: Parameters<typeof setbackOf>) => { readonly sentence?: string | undefined } | null = setbackOf,
): { readonly client: LabClientView; readonly sentence: string } | null {
  const { clients = [], setbackAt = -Infinity } = view.lab ?? {};
  const client = clients.find(({ setback }) => setback?.at === setbackAt);
  const sentence = client && view.at < setbackAt + SETBACK_SHOWN ? reasonOf(view, client, lang)?.sentence : undefined;
  return client && sentence ? { client, sentence } : null;
}

/** Says where the queue and its waiters disagree. */
export function queueNews(view: Mirror, lang: Lang): string | null {
  const { lab } = view;
  if (lab === null) return null;
  const lapse = lab.clients.map((client) => lapseOf(view, client, lang)).find(Boolean);
  const behind = lab.goal === "lock" || lab.goal === "lead" ? lab.queue.slice(1) : [];
  const waiting = behind.filter(({ identity }) => isQueueEntry(lab, identity));
  const dead = lab.clients.find(({ id, liveness }) => isDown(liveness) && waiting.some(({ client }) => client === id));
  return (
    lapse?.sentence ?? (dead ? SETBACK_MESSAGES[lang].deadWaiter(clientName(dead.id), termsOf(lab, lang).entry) : null)
  );
}

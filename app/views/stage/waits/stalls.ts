/** Says why an etcd cluster, or one client's request, makes no progress. */
import {
  isDown,
  leaderOf,
  type Micros,
  MS,
  nameIn,
  nameOf,
  type ProcessId,
  sidesOf,
  terminalsOf,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { formatSpan } from "../../../i18n/span.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { accountFor, clusterOf, livenessOf, namer } from "../../../shared/view/facts.ts";
import { busyDisks, stallOf, type Wait, waitOf, waitsForDisk } from "./waits.ts";

const MESSAGES = defineMessages({
  en: {
    requests: { unlock: "unlock", put: "put", read: "read", other: "request" },
    sent: (who: string, what: string, member: string, cause: string) => `${who}’s ${what} went to ${member}, ${cause}.`,
    watches: (who: string, member: string, cause: string) => `${who}’s watch is on ${member}, ${cause}.`,
    causes: {
      unreachable: "which it cannot reach",
      paused: "which is paused",
      down: "which is down",
      noQuorum: "which has no quorum",
      slowDisk: "which waits for a slow disk",
      noLeader: "which reaches no leader",
      dropped: "but is not in the leader’s log",
      misdirected: "which forwarded it to a former leader",
      overdue: "which has not answered yet",
    },
    shortCauses: {
      unreachable: (id: string) => `It cannot reach ${id}`,
      paused: (id: string) => `${id} is paused`,
      down: (id: string) => `${id} is down`,
      noQuorum: (id: string) => `${id} has no quorum`,
      slowDisk: (id: string) => `${id} waits for a slow disk`,
      noLeader: (id: string) => `${id} reaches no leader`,
      dropped: () => "It is not in the log",
      misdirected: () => "Sent to the old leader",
      overdue: (id: string) => `${id} has not answered`,
    },
    sentence: (phrase: string) => `${phrase}.`,
    asks: (id: string) => `asks ${id}`,
    watchesOn: (id: string) => `watch on ${id}`,
    carriesOn: (ids: string) => `The majority, ${ids}, carries on. `,
    slowDisk: "Writes wait for a slow disk.",
    fsync: (time: string, ids: string) => `An fsync takes up to ${time} on ${ids}.`,
  },
  zh: {
    requests: { unlock: "解锁请求", put: "写入", read: "读取", other: "请求" },
    sent: (who, what, member, cause) => `${who} 的${what}发给了 ${member}，${cause}。`,
    watches: (who, member, cause) => `${who} 的监听建在 ${member} 上，${cause}。`,
    causes: {
      unreachable: "但两者之间不通",
      paused: "而该成员已停顿",
      down: "而该成员已宕机",
      noQuorum: "而该成员联系不到多数派",
      slowDisk: "而该成员在等待慢磁盘",
      noLeader: "而该成员联系不到领导者",
      dropped: "但它不在领导者的日志里",
      misdirected: "而该成员把它转发给了已经下台的领导者",
      overdue: "而该成员还没有答复",
    },
    shortCauses: {
      unreachable: (id) => `联系不到 ${id}`,
      paused: (id) => `${id} 已停顿`,
      down: (id) => `${id} 已宕机`,
      noQuorum: (id) => `${id} 没有多数派`,
      slowDisk: (id) => `${id} 在等待慢磁盘`,
      noLeader: (id) => `${id} 联系不到领导者`,
      dropped: () => "请求不在日志里",
      misdirected: () => "发给了旧领导者",
      overdue: (id) => `${id} 还没有答复`,
    },
    sentence: (phrase) => `${phrase}。`,
    asks: (id) => `请求 ${id}`,
    watchesOn: (id) => `在 ${id} 监听`,
    carriesOn: (ids) => `多数派（${ids}）继续工作。`,
    slowDisk: "写入在等待慢磁盘。",
    fsync: (time, ids) => `${ids} 上的一次 fsync 最长需要 ${time}。`,
  },
});

/** Some requests need no quorum, and are answered within this time. */
const PATIENCE: Micros = 100 * MS;

const causeOf = (view: Mirror, wait: Wait): ReturnType<typeof stallOf> =>
  view.at - (wait.request?.sentAt ?? 0) < PATIENCE ? null : stallOf(view, wait);

interface WaitText {
  /** The member that the client waits for. */
  readonly where: string;
  /** The reason why that member cannot answer, as a phrase and as a sentence. */
  readonly cause?: string;
  readonly stall?: string;
}

/** For a client's card. */
export function waitText(view: Mirror, wait: Wait, { lang }: Language): WaitText {
  const messages = MESSAGES[lang];
  const member = nameOf(view, wait.member, "short");
  const where = (wait.request === null ? messages.watchesOn : messages.asks)(member);
  const stalledBy = causeOf(view, wait);
  if (stalledBy === null) return { where };
  const cause = messages.shortCauses[stalledBy](member);
  return { where, cause, stall: messages.sentence(cause) };
}

/** Null unless a fault keeps the member from doing its part. */
export function memberStall(view: Mirror, member: ProcessId, language: Language): string | null {
  const { sentence, shortCauses } = MESSAGES[language.lang];
  if (isDown(livenessOf(member)(view))) return sentence(shortCauses.down(nameOf(view, member, "short")));
  return waitText(view, { client: member, member, request: null }, language).stall ?? null;
}

/** Null unless a fault holds up the request or the watch. */
export function stallText(view: Mirror, wait: Wait, { lang }: Language): string | null {
  const messages = MESSAGES[lang];
  const cause = causeOf(view, wait);
  if (cause === null) return null;
  const who = nameIn(accountFor(view), wait.client);
  const member = nameOf(view, wait.member, "title");
  if (wait.request === null) return messages.watches(who, member, messages.causes[cause]);
  return messages.sent(who, messages.requests[kindOf(view, wait)], member, messages.causes[cause]);
}

/** The stall that matters most: a terminal's, or that of the lock client that is furthest ahead. */
export function stallNews(view: Mirror, language: Language): string | null {
  const { lab, etcd } = view;
  const holder = lab?.queue[0]?.client;
  const terminals = etcd === null ? [] : terminalsOf(etcd).map(({ id }) => id);
  let ofWaiter: string | null = null;
  for (const id of new Set([...terminals, holder, ...(lab?.clients.map((client) => client.id) ?? [])])) {
    const wait = id ? waitOf(view, id) : null;
    const sentence = wait && stallText(view, wait, language);
    if (wait === null || sentence === null) continue;
    if (wait.request !== null || lab === null || id === holder) return sentence;
    ofWaiter ??= sentence;
  }
  return ofWaiter;
}

function kindOf({ lab }: Mirror, { client, request }: Wait): keyof typeof MESSAGES.en.requests {
  if (lab?.clients.find(({ id }) => id === client)?.standing === "releasing") return "unlock";
  return request?.method === "KV/Put" ? "put" : request?.method === "KV/Range" ? "read" : "other";
}

/** Null unless slow disks keep every entry from committing. */
export function diskNews(view: Mirror, language: Language): { title: string; detail: string } | null {
  if (!waitsForDisk(view)) return null;
  const messages = MESSAGES[language.lang];
  const disks = busyDisks(view);
  const longest = formatSpan(language, Math.max(...disks.map(({ takes }) => takes)));
  return {
    title: messages.slowDisk,
    detail: messages.fsync(longest, language.list(disks.map(({ id }) => nameOf(view, id, "short")))),
  };
}

/** Names the side of a partition that can still commit. Empty if there is no partition, or no such side. */
export function majorityText(view: Mirror, { lang, list }: Language): string {
  const leader = leaderOf(clusterOf(view))?.id;
  const side = sidesOf(view.memberIds, view.cuts).find((ids) => ids.some((id) => id === leader));
  if (side === undefined) return "";
  const running = side.filter((id) => livenessOf(id)(view) === "running");
  return MESSAGES[lang].carriesOn(list(running.map(namer(view, "short"))));
}

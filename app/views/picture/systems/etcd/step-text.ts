/** Words a chain's steps. A step that has not happened names no winner. */
import type { ProcessId } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import {
  type Chain,
  type ChainStep,
  isApplied,
  isDeletion,
  ofKind,
  type StepModel,
  wakingLegs,
} from "../../model/chain.ts";
import { electionText } from "../raft/election-text.ts";
import { readText } from "../raft/read-text.ts";
import { catchUpText, replicationText } from "../raft/step-text.ts";
import { failedComparisonOf } from "./comparison.ts";
import { namingOf } from "./naming.ts";
import { isOldLease } from "./revocation.ts";
import { entryOf, keysOf, revokedLease } from "./write-chain.ts";

const MESSAGES = defineMessages({
  en: {
    revokes: (who: string | null, isOld: boolean) =>
      `the leader revokes ${who === null ? "a" : `${who}’s`} ${isOld ? "old " : ""}lease`,
    granted: (who: string) => `${who} gets a lease`,
    leaseEnds: "the lease ends",
    unchanged: "nothing changes",
    compares: "the comparison decides",
    isFalse: "the comparison is false, so nothing changes",
    joins: (who: string) => `${who}’s key joins the queue`,
    deleted: (who: string | null, isOld: boolean) =>
      `${who === null ? "the" : `${who}’s`} ${isOld ? "old " : ""}key is deleted`,
    written: "the key is written",
    keysChange: (count: number) => `${count} keys change`,
    nextWakes: "a waiting client wakes",
    wakes: (names: string, count: number) => `${names} ${count === 1 ? "wakes" : "wake"}`,
    cannotWake: (name: string) => `${name} is paused`,
    nextFires: "a watch fires",
    fires: (names: string, count: number) => (count === 1 ? `${names}’s watch fires` : `${count} watches fire`),
    clients: (count: number) => `${count} clients`,
    wakesStuck: (names: string | null) => `${names ?? "the watcher"} has not heard of it`,
  },
  zh: {
    revokes: (who, isOld) => (who === null ? "领导者撤销一个租约" : `领导者撤销 ${who} 的${isOld ? "旧" : ""}租约`),
    granted: (who) => `${who} 获得租约`,
    leaseEnds: "租约结束",
    unchanged: "没有任何改变",
    compares: "由比较结果决定",
    isFalse: "比较不成立，所以没有改变",
    joins: (who) => `${who} 的键加入队列`,
    deleted: (who, isOld) => `${who === null ? "" : `${who} 的`}${isOld ? "旧" : ""}键被删除`,
    written: "键被写入",
    keysChange: (count) => `${count} 个键发生变化`,
    nextWakes: "等待的客户端醒来",
    wakes: (names) => `${names} 醒来`,
    cannotWake: (name) => `${name} 已停顿`,
    nextFires: "监听被触发",
    fires: (names, count) => (count === 1 ? `${names} 的监听被触发` : `${count} 个监听被触发`),
    clients: (count) => `${count} 个客户端`,
    wakesStuck: (names) => (names === null ? "监听者还没有收到通知" : `${names} 还没有收到通知`),
  },
});

/** More woken clients than this are counted instead of named. */
const NAMED_MAX = 2;

export function stepModels(chain: Chain, view: Mirror, language: Language): StepModel[] {
  const texts: Partial<Record<Chain["kind"], typeof writeText>> = {
    read: (step) => readText(step, chain, namingOf(view, language.lang).nameOf, language.lang),
    election: electionText,
    "catch-up": catchUpText,
  };
  const textOf = texts[chain.kind] ?? writeText;
  return chain.steps.map((step) => ({ ...step, text: textOf(step, chain, view, language) }));
}

/** The client whose key or lease a write or an expiry concerns. */
export function ownerOf({ kind, legs, entry }: Chain, view: Mirror): ProcessId | null {
  const lease = view.etcd?.leases.get(revokedLease(view, legs) ?? "");
  return entry?.owner ?? lease?.grantedTo ?? (kind === "write" ? (legs[0]?.from ?? null) : null);
}

const endsOldLease = (view: Mirror, { legs }: Chain): boolean =>
  isOldLease(view, view.etcd?.leases.get(revokedLease(view, legs) ?? ""));

function writeText(step: ChainStep, chain: Chain, view: Mirror, language: Language): string {
  const messages = MESSAGES[language.lang];
  const { nameOf } = namingOf(view, language.lang);
  const { name, state } = step;
  const owner = ownerOf(chain, view);
  if (name === "changes" && state === "failed" && chain.isInVain)
    return failedComparisonOf(view, entryOf(view, chain)) === null ? messages.unchanged : messages.isFalse;
  const shared = replicationText(step, chain, nameOf, language.lang);
  if (shared !== null) return shared;
  if (name === "asks") return messages.revokes(owner && nameOf(owner), endsOldLease(view, chain));
  if (name === "changes") return changeText(chain, view, owner && nameOf(owner), language);
  return wakingText(state, chain, view, language);
}

function changeText(chain: Chain, view: Mirror, owner: string | null, { lang }: Language): string {
  const { legs } = chain;
  const entry = entryOf(view, chain);
  const messages = MESSAGES[lang];
  const cause = legs[0]?.cause;
  if (cause?.is === "write" && cause.action === "grant" && owner !== null) return messages.granted(owner);
  const isDone = entry !== undefined && isApplied(entry);
  if (isDone && entry.revision === null) return entry.counts === undefined ? messages.leaseEnds : messages.unchanged;
  const keys = keysOf(view, legs, entry);
  if (keys.length === 0 && revokedLease(view, legs) !== undefined) return messages.leaseEnds;
  // The Lock API names its key only when the entry is applied.
  const isInQueue = view.lab !== null && keys.every((key) => key.startsWith(`${view.lab?.lock}/`));
  const request = cause?.is === "write" ? view.etcd?.requests.get(cause.call) : undefined;
  // A queue's transaction only makes sure that the client has no key yet.
  if (!isDone && !isInQueue && request?.txn?.comparisons.length) return messages.compares;
  const count = entry?.counts === undefined ? keys.length : entry.counts.put + entry.counts.deleted;
  if (count > 1) return messages.keysChange(count);
  if (isDone ? entry.action !== "put" : isDeletion(legs))
    return messages.deleted(isInQueue ? owner : null, endsOldLease(view, chain));
  const isNew = (view.etcd?.keys.get(keys[0] ?? "")?.changes.at(-1)?.version ?? 0) <= (isDone ? 1 : 0);
  return isInQueue && view.lab?.goal === "lock" && isNew && owner !== null ? messages.joins(owner) : messages.written;
}

function wakingText(state: ChainStep["state"], { legs }: Chain, view: Mirror, { lang, list }: Language): string {
  const messages = MESSAGES[lang];
  const waking = wakingLegs(legs);
  const reached = waking.filter(({ stop }) => stop === undefined);
  const ids = [...new Set((reached.length > 0 ? reached : waking).map(({ to }) => to))];
  const names = ids.length > NAMED_MAX ? messages.clients(ids.length) : list(ids.map(namingOf(view, lang).nameOf));
  if (state === "stuck") return messages.wakesStuck(ids.length === 1 ? names : null);
  const awaited = ids.length > 1 ? undefined : (ids[0] ?? view.lab?.queue[0]?.client);
  const sleeper = view.lab?.clients.find(({ id, liveness }) => id === awaited && liveness === "paused");
  if (state === "now" && sleeper) return messages.cannotWake(namingOf(view, lang).nameOf(sleeper.id));
  const isWatch = (view.lab === null || view.lab.goal === "listing") && ofKind(legs, "unblock").length === 0;
  if (ids.length === 0) return isWatch ? messages.nextFires : messages.nextWakes;
  return (isWatch ? messages.fires : messages.wakes)(names, ids.length);
}

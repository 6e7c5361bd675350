/** Words the steps that are the same for any store on a replicated log. */
import { nameOf, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Chain, ChainStep } from "../../model/chain.ts";

export const REPLICATION_MESSAGES = defineMessages({
  en: {
    asks: (who: string) => `${who} asks`,
    askStuck: (who: string) => `${who}’s request gets no further`,
    askFailed: (who: string) => `${who}’s request reaches no log`,
    copies: "the leader copies",
    copiesStuck: "no copy gets through",
    commits: "a majority commits",
    commitsNow: "waiting for a majority",
    commitsStuck: "no majority has confirmed it",
    lost: "a newer leader’s log lacks it",
    resends: (id: string) => `the leader sends ${id} what it missed`,
    snapshot: (id: string) => `the leader sends ${id} a snapshot`,
    catchesUp: (id: string) => `${id} confirms it`,
  },
  zh: {
    asks: (who) => `${who} 发出请求`,
    askStuck: (who) => `${who} 的请求停在半路`,
    askFailed: (who) => `${who} 的请求没有进入日志`,
    copies: "领导者复制条目",
    copiesStuck: "副本发不出去",
    commits: "多数派提交",
    commitsNow: "等待多数派确认",
    commitsStuck: "还没有多数派确认",
    lost: "新领导者的日志里没有它",
    resends: (id) => `领导者给 ${id} 补发缺少的条目`,
    snapshot: (id) => `领导者给 ${id} 发送快照`,
    catchesUp: (id) => `${id} 确认收到`,
  },
});

/** Null for a step that only the store can word: an expiry's start, the change itself, and the clients that it wakes. */
export function replicationText(
  { name, state }: ChainStep,
  { kind, legs: [first] }: Chain,
  nameOf: (client: ProcessId) => string,
  lang: Lang,
): string | null {
  const messages = REPLICATION_MESSAGES[lang];
  if (first === undefined) return "";
  if (state === "failed") return name === "asks" ? messages.askFailed(nameOf(first.from)) : messages.lost;
  const isStuck = state === "stuck";
  if (name === "asks" && kind === "write") return (isStuck ? messages.askStuck : messages.asks)(nameOf(first.from));
  if (name === "copies") return isStuck ? messages.copiesStuck : messages.copies;
  if (name !== "commits") return null;
  // The current step is highlighted, and would read as a fact beside a count that is still short of a majority.
  return isStuck ? messages.commitsStuck : state === "now" ? messages.commitsNow : messages.commits;
}

export function catchUpText({ name }: ChainStep, { legs: [first] }: Chain, view: Mirror, { lang }: Language): string {
  const { snapshot, resends, catchesUp } = REPLICATION_MESSAGES[lang];
  const isSnapshot = first?.cause?.is === "catch-up" && first.cause.isSnapshot;
  return (name === "resends" ? (isSnapshot ? snapshot : resends) : catchesUp)(
    first ? nameOf(view, first.to, "short") : "",
  );
}

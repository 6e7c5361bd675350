/** What a live run adds to ZooKeeper's picture: following, and the result of a step. */
import { clientName, type ZooKeeperEntry } from "../../../../../engine/index.ts";
import { mainThreadOf } from "../../../../../engine/api/lock-labs.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isApplied, isAtLastStage } from "../../../picture/model/chain.ts";
import { letterOf } from "../../../picture/model/client-model.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { ownWords } from "../../../picture/systems/raft/cell-content.ts";
import type { StackModel } from "../../../picture/model/stack-model.ts";
import {
  entryNote,
  LOCKS_PATH,
  verbIn,
  zooKeeperOf,
  zooKeeperWords,
} from "../../../picture/systems/zookeeper/entries.ts";
import { ZOOKEEPER_PROGRAMS, zooKeeperTrouble } from "../../../picture/systems/zookeeper/programs.ts";
import type { FollowedText, TakenStep } from "../live-system.ts";
import { stagesOf } from "../log-facts.ts";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";
import { detailsOf } from "../frame/details.ts";

const MESSAGES = defineMessages({
  en: {
    gone: "This znode has been deleted.",
    madeRoot: (who: string) => `${who} has created /locks.`,
    foundRoot: (who: string) => `${who} finds that /locks exists already.`,
    queued: (who: string) => `${who}’s znode is in the queue.`,
    deleted: (who: string) => `${who} has deleted its znode.`,
    closed: (who: string) => `${who} has closed its session.`,
    notFirst: (who: string) => `${who} is not first.`,
    elected: (id: string) => `On the way, ${id} became the leader.`,
  },
  zh: {
    gone: "这个 znode 已被删除。",
    madeRoot: (who) => `${who} 创建了 /locks。`,
    foundRoot: (who) => `${who} 发现 /locks 已经存在。`,
    queued: (who) => `${who} 的 znode 已在队列中。`,
    deleted: (who) => `${who} 删除了自己的 znode。`,
    closed: (who) => `${who} 关闭了会话。`,
    notFirst: (who) => `${who} 不是第一个。`,
    elected: (id) => `其间 ${id} 成了领导者。`,
  },
});

export default detailsOf({
  programs: ZOOKEEPER_PROGRAMS,
  followedText,
  stepEffect(step, lang) {
    const text = effectText(step, lang);
    return text === null ? null : { text };
  },
  stepRemark({ before, after, client: id }, lang) {
    const { leader } = after.status;
    const client = after.lab?.clients.find((one) => one.id === id && (one.setback?.at ?? -1) >= before.at);
    const remarks = [
      client && zooKeeperTrouble(after, client, lang).sentence,
      leader && leader !== before.status.leader && MESSAGES[lang].elected(leader),
    ];
    return remarks.filter(Boolean).join(" ") || null;
  },
});

function followedText(view: Mirror, { followed, keys }: StackModel, language: Language): FollowedText | null {
  const { lang, list } = language;
  const messages = DETAIL_MESSAGES[lang].followed;
  if (followed?.kind === "key") {
    const key = keys.find(({ id }) => id === followed.id);
    if (key === undefined) return { title: MESSAGES[lang].gone, detail: followed.id };
    const watchers = keys
      .filter(({ watches }) => watches === key.id || watches === "*")
      .map(({ owner }) => letterOf(owner));
    return {
      title: messages.key(key.name, key.rank) + (key.entry === undefined ? "" : ` ${messages.madeBy(key.entry)}`),
      detail: `${key.id} · ${watchers.length === 0 ? messages.unwatched : messages.watchedBy(list(watchers))}`,
    };
  }
  const entry = zooKeeperOf(view).entries.get(followed?.id ?? "");
  if (entry === undefined) return null;
  const { verb, name } =
    entry.label === "" ? ownWords({ kind: "no-op", label: "" }, lang) : zooKeeperWords(entry, lang);
  const title = messages.entry(entry.index, `${verb[0]} ${name}`.trim());
  const note = entry.stage === "lost" ? STACK_MESSAGES[lang].lost : entryNote(entry, lang);
  const detail = note ?? (isAtLastStage(entry) ? entry.label : null);
  return detail === null
    ? { title, detail: "", stages: stagesOf(view, entry, language), entry }
    : { title, detail, entry };
}

function effectText({ before, after, client }: TakenStep, lang: Lang): string | null {
  const messages = MESSAGES[lang];
  const { failed } = DETAIL_MESSAGES[lang].step;
  const who = clientName(client);
  const isNew = (one: ZooKeeperEntry): boolean =>
    one.client === client && isApplied(one) && !zooKeeperOf(before).entries.has(one.id);
  const entry = [...zooKeeperOf(after).entries.values()].findLast(
    (one) => isNew(one) && !["open", "renew"].includes(verbIn(one)),
  );
  if (entry === undefined) {
    const [was, now] = [before, after].map(({ lab }) => mainThreadOf(lab?.clients.find(({ id }) => id === client)));
    if (
      was?.step !== "await" &&
      (zooKeeperOf(after).libraries.get(client)?.disconnectedAt ?? -1) >= before.at &&
      now?.step === was?.step
    )
      return failed(who);
    return now?.step === "look" || (now?.step === "listen" && now.previous === "children")
      ? messages.notFirst(who)
      : null;
  }
  if (entry.keys.includes(LOCKS_PATH)) return (entry.hasFailed ? messages.foundRoot : messages.madeRoot)(who);
  if (entry.hasFailed) return failed(who);
  return (
    verbIn(entry) === "close" ? messages.closed : verbIn(entry) === "delete" ? messages.deleted : messages.queued
  )(who);
}

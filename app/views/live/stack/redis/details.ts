/** What a live run adds to Redis's picture: following, and the result of a step. */
import { byChain, clientName, isDown, RENEWAL } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { livenessOf } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { LOCK_MESSAGES } from "../../../stage/lock/messages.ts";
import { hasArrived, ofKind } from "../../../picture/model/chain.ts";
import { letterOf } from "../../../picture/model/client-model.ts";
import { legsOf } from "../../../picture/model/hops.ts";
import {
  allWrites,
  commandOf,
  keyOn,
  lastTakeover,
  primaryOf,
  serversWith,
  writeOf,
} from "../../../picture/systems/redis/facts.ts";
import { cellContent } from "../../../picture/systems/redis/lanes.ts";
import { REDIS_PROGRAMS, redisTrouble } from "../../../picture/systems/redis/programs.ts";
import { replyText } from "../../../picture/systems/redis/step-text.ts";
import { keyIdOf, redisKey } from "../../../picture/systems/redis/store.ts";
import type { StackModel } from "../../../picture/model/stack-model.ts";
import type { FollowedText, TakenStep } from "../live-system.ts";
import { DETAIL_MESSAGES } from "../frame/detail-messages.ts";
import { detailsOf, type OwnDetails } from "../frame/details.ts";

const MESSAGES = defineMessages({
  en: {
    lost: (id: string) => `The primary, ${id}, does not have it.`,
    expiry: "Its TTL ran out, so the primary deleted it.",
    keyGone: "The primary no longer has this value.",
    keyOn: (servers: string) => `It is on ${servers}.`,
    taken: (who: string) => `${who} finds the key taken.`,
    notOwn: (who: string) => `${who}’s key was gone, so nothing is deleted.`,
    deletedOther: (who: string, owner: string) => `${who} has deleted ${owner}’s key.`,
    ttl: (who: string) => `${who} has given the key a TTL.`,
    answered: (who: string, command: string, reply: string) => `${who}’s ${command} returns “${reply}”.`,
    promoted: (id: string) => `On the way, ${id} became the primary.`,
  },
  zh: {
    lost: (id) => `主节点 ${id} 没有它。`,
    expiry: "它的 TTL 已到，所以主节点删除了它。",
    keyGone: "主节点上已没有这个值。",
    keyOn: (servers) => `它在 ${servers} 上。`,
    taken: (who) => `${who} 发现键已被占用。`,
    notOwn: (who) => `${who} 的键已经不在，所以没有删除任何东西。`,
    deletedOther: (who, owner) => `${who} 删除了 ${owner} 的键。`,
    ttl: (who) => `${who} 给键设置了 TTL。`,
    answered: (who, command, reply) => `${who} 的 ${command} 返回“${reply}”。`,
    promoted: (id) => `其间 ${id} 成了主节点。`,
  },
});

export default detailsOf({
  programs: REDIS_PROGRAMS,
  followedText,
  stepEffect,
  stepRemark({ before, after, client: id }, lang) {
    const takeover = lastTakeover(after);
    const client = after.lab?.clients.find((one) => one.id === id && (one.setback?.at ?? -1) >= before.at);
    const remarks = [
      client && redisTrouble(after, client, lang).sentence,
      takeover && takeover.at > before.at && MESSAGES[lang].promoted(takeover.to),
    ];
    return remarks.filter(Boolean).join(" ") || null;
  },
});

function followedText(view: Mirror, { followed }: StackModel, language: Language): FollowedText | null {
  const { lang, list } = language;
  const messages = MESSAGES[lang];
  const { stop } = LOCK_MESSAGES[lang];
  const primary = primaryOf(view);
  if (followed?.kind === "key") {
    const key = keyOn(view, primary);
    if (key === undefined || keyIdOf(key) !== followed.id) return { title: messages.keyGone, detail: followed.id };
    const servers = view.memberIds.filter(
      (id) => !isDown(livenessOf(id)(view)) && keyOn(view, id)?.value === key.value,
    );
    return {
      title: redisKey(view, key, lang).label + stop,
      detail: [followed.id, ...(servers.length > 0 ? [messages.keyOn(list(servers))] : [])].join(" · "),
    };
  }
  const write = allWrites(view).find(({ id }) => id === followed?.id);
  if (write === undefined) return null;
  const loss = serversWith(view, write).includes(primary) ? [] : [messages.lost(primary)];
  return {
    title: cellContent(view, write, language).label + stop,
    detail: [write.command?.text ?? messages.expiry, ...loss].join(" · "),
  };
}

function stepEffect({ before, after, client }: TakenStep, lang: Lang): ReturnType<OwnDetails["stepEffect"]> {
  const messages = MESSAGES[lang];
  const { failed, released, wrote } = DETAIL_MESSAGES[lang].step;
  const who = clientName(client);
  const sent = byChain(legsOf(after)).filter(([first]) => first?.from === client && first.start >= before.at);
  const legs = sent.findLast((some) => (commandOf(some)?.name ?? RENEWAL) !== RENEWAL) ?? [];
  const command = commandOf(legs);
  if (command === undefined) return null;
  const [reply] = ofKind(legs, "reply");
  if (reply === undefined || !hasArrived(reply, after.at)) return { text: failed(who), isFailure: true };
  const write = writeOf(after, legs);
  if (write?.effect === "delete")
    return { text: write.owner === client ? released(who) : messages.deletedOther(who, letterOf(write.owner)) };
  if (write !== undefined) return { text: (write.effect === "set" ? wrote : messages.ttl)(who) };
  const isDeclined = reply.text === "0" || reply.text === "(nil)";
  if (isDeclined && command.intent === "take") return { text: messages.taken(who) };
  if (isDeclined && command.intent === "release") return { text: messages.notOwn(who) };
  return { text: messages.answered(who, command.name, replyText(after, legs, lang)) };
}

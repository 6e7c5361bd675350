/** Words the steps of Redis's chains, and the messages that travel in them. */
import { clientName, type Leg, present, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, type ChainStep, ofKind, type StepModel } from "../../model/chain.ts";
import { letterOf } from "../../model/client-model.ts";
import type { Hop } from "../../model/hops.ts";
import type { TokenWords } from "../../model/content.ts";
import {
  commandOf,
  deadlineIn,
  inheritance,
  lastTakeover,
  primaryFault,
  primaryOf,
  replicasAwaited,
  sentinelOf,
  serversAs,
  waitOf,
  whoseKey,
  writeOf,
} from "./facts.ts";
import { keyText, REDIS_MESSAGES, verbOf } from "./messages.ts";
import { clockText } from "./store.ts";

const MESSAGES = defineMessages({
  en: {
    sends: (who: string, command: string) => `${who} sends ${command}`,
    sendStuck: (who: string) => `${who}’s command gets no further`,
    effects: {
      set: (id: string) => `${id} sets the key`,
      renew: (id: string) => `${id} sets the key’s TTL`,
      delete: (id: string) => `${id} deletes the key`,
    },
    looks: (id: string) => `${id} looks at the key`,
    unchanged: "nothing changes",
    expires: (key: string) => `${key} expires`,
    answersAtOnce: "it answers at once",
    answers: (id: string) => `${id} answers`,
    answerStuck: "no answer arrives",
    copies: (count: number): string => (count === 1 ? "a copy goes to the replica" : "copies go to the replicas"),
    uncopied: "no replica has it",
    waitsFor: (who: string, count: number) => `${who}’s WAIT counts ${count === 1 ? "a replica" : `${count} replicas`}`,
    blocked: (who: string) => `${who} is blocked in WAIT`,
    tooFew: (who: string, count: number, awaited: number) => `${who}’s WAIT counts ${count} of ${awaited}`,
    noResult: (who: string) => `${who}’s WAIT gets no result`,
    counted: (count: string) => `${count} ${count === "1" ? "replica" : "replicas"}`,
    silence: (id: string) => `${id} stops answering`,
    waits: (seconds: number) => `the sentinel waits ${seconds} s`,
    promotes: (id: string | undefined) => `it promotes ${id ?? "a replica"}`,
    undecided: "its copy decides who holds the lock",
    inherits: {
      kept: (id: string, key: string) => `${id} has ${key}`,
      lost: (id: string, key: string) => `${id} never got ${key}`,
      forgot: (id: string, key: string) => `${id} lost ${key} in its own crash`,
      outdated: (id: string, key: string) => `${id} still has ${key}`,
      free: (id: string, _key: string) => `${id} has no key either`,
    },
    promote: "You are the primary",
    yours: (reply: string) => `${reply}: it is yours`,
    taken: "Taken",
    deleted: "Deleted",
  },
  zh: {
    sends: (who, command) => `${who} 发送 ${command}`,
    sendStuck: (who) => `${who} 的命令停在半路`,
    effects: { set: (id) => `${id} 写入键`, renew: (id) => `${id} 设置键的 TTL`, delete: (id) => `${id} 删除键` },
    looks: (id) => `${id} 查看这个键`,
    unchanged: "没有任何改变",
    expires: (key) => `${key}到期`,
    answersAtOnce: "它立即答复",
    answers: (id) => `${id} 答复`,
    answerStuck: "没有收到答复",
    copies: () => "写入被复制到副本",
    uncopied: "没有副本收到它",
    waitsFor: (who, count) => `${who} 的 WAIT 等到 ${count} 个副本`,
    blocked: (who) => `${who} 阻塞在 WAIT 上`,
    tooFew: (who, count, awaited) => `${who} 的 WAIT 只等到 ${count}/${awaited}`,
    noResult: (who) => `${who} 的 WAIT 没有结果`,
    counted: (count) => `${count} 个副本`,
    silence: (id) => `${id} 不再应答`,
    waits: (seconds) => `哨兵等待 ${seconds} 秒`,
    promotes: (id) => (id === undefined ? "它提升一个副本" : `它提升 ${id}`),
    undecided: "副本的数据决定谁持有锁",
    inherits: {
      kept: (id, key) => `${id} 有 ${key}`,
      lost: (id, key) => `${id} 从未收到 ${key}`,
      forgot: (id, key) => `${id} 自己宕机时丢了 ${key}`,
      outdated: (id, key) => `${id} 还留着 ${key}`,
      free: (id) => `${id} 也没有键`,
    },
    promote: "你来当主节点",
    yours: (reply) => `${reply}：归你了`,
    taken: "已被占用",
    deleted: "已删除",
  },
});

export function redisSteps(chain: Chain, view: Mirror, lang: Lang): StepModel[] {
  const textOf = chain.kind === "failover" ? failoverText : commandText;
  return chain.steps.map((step) => ({ ...step, text: textOf(step, chain, view, lang) }));
}

function commandText({ name, state }: ChainStep, { legs }: Chain, view: Mirror, lang: Lang): string {
  const messages = MESSAGES[lang];
  const { from, to } = present(legs[0], "a command has a leg");
  const command = commandOf(legs);
  const write = writeOf(view, legs);
  const isStuck = state === "stuck";
  if (name === "copies") return isStuck ? messages.uncopied : messages.copies(serversAs(view, "replica").length);
  if (command === undefined) return messages.expires(keyText(whoseKey(view, write), lang));
  if (name === "confirms") return waitText(state, from, view, lang);
  if (name === "asks")
    return isStuck ? messages.sendStuck(clientName(from)) : messages.sends(clientName(from), command.name);
  if (name === "answers")
    return isStuck ? messages.answerStuck : command.intent === "other" ? messages.answers(to) : messages.answersAtOnce;
  if (write !== undefined) return messages.effects[write.effect](to);
  if (state === "done") return messages.unchanged;
  return command.headsFor === undefined
    ? messages.looks(to)
    : messages.effects[command.intent === "take" ? "set" : "delete"](to);
}

function waitText(state: ChainStep["state"], client: ProcessId, view: Mirror, lang: Lang): string {
  const { waitsFor, blocked, tooFew, noResult } = MESSAGES[lang];
  const who = clientName(client);
  const awaited = replicasAwaited(view);
  const count = waitOf(view, client)?.result?.count ?? null;
  if (state === "stuck") return blocked(who);
  if (state === "failed") return count === null ? noResult(who) : tooFew(who, count, awaited);
  return waitsFor(who, count ?? awaited);
}

function failoverText({ name }: ChainStep, { legs }: Chain, view: Mirror, lang: Lang): string {
  const messages = MESSAGES[lang];
  const takeover = primaryFault(view) === null ? lastTakeover(view) : undefined;
  if (name === "silence")
    return messages.silence(takeover ? (takeover.watched ?? view.memberIds[0] ?? "") : primaryOf(view));
  if (name === "timer") return messages.waits((sentinelOf(view)?.waits ?? 0) / SECOND);
  if (name === "promotes") return messages.promotes(takeover?.to ?? legs[0]?.to);
  if (takeover === undefined) return messages.undecided;
  const inherited = inheritance(view, takeover);
  return messages.inherits[inherited.is](takeover.to, keyText(inherited, lang));
}

export function redisToken(view: Mirror, lang: Lang, { kind }: Hop, legs: readonly Leg[]): TokenWords {
  const command = commandOf(legs);
  if (kind === "promote") return { look: "vote", glyph: "crown", text: MESSAGES[lang].promote };
  if (kind === "reply") return { look: "answer", glyph: null, text: replyText(view, legs, lang) };
  if (kind === "wait") return { look: "cause", glyph: null, text: `WAIT ${replicasAwaited(view)}` };
  if (kind === "wait-reply") {
    const { text = "" } = ofKind(legs, kind)[0] ?? {};
    return { look: "answer", glyph: null, text: /\d/.test(text) ? MESSAGES[lang].counted(text) : text };
  }
  const who = letterOf(command ? legs[0]?.from : writeOf(view, legs)?.owner);
  const glyph = command === undefined || command.intent === "renew" ? "lease" : "key";
  return { look: command ? "cause" : "expiry", glyph, text: `${verbOf(command?.name, lang)[0]} ${who}` };
}

/** A server's answer to a command, in a few words. Empty until it has left. */
export function replyText(view: Mirror, legs: readonly Leg[], lang: Lang): string {
  const messages = MESSAGES[lang];
  const { text = "" } = ofKind(legs, "reply")[0] ?? {};
  const { effect } = writeOf(view, legs) ?? {};
  if (commandOf(legs)?.name.endsWith("NX") && (effect === "set" || ["0", "(nil)"].includes(text)))
    return effect !== "set" ? messages.taken : replicasAwaited(view) > 0 ? text : messages.yours(text);
  if (effect === "delete") return messages.deleted;
  const deadline = deadlineIn(text);
  return deadline === null ? (text.split(" ")[0] ?? "") : REDIS_MESSAGES[lang].until(clockText(view, deadline, lang));
}

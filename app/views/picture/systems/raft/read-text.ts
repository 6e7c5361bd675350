/** Words a read's steps. */
import type { ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Chain, ChainStep } from "../../model/chain.ts";
import { REPLICATION_MESSAGES } from "./step-text.ts";

export const READ_MESSAGES = defineMessages({
  en: {
    reads: (who: string, member: string) => `${who} asks ${member}`,
    consults: (member: string) => `${member} asks the leader`,
    consultsStuck: (member: string) => `${member} reaches no leader`,
    confirms: "a majority confirms the leader",
    confirmsNow: "the leader asks a majority",
    confirmsStuck: "no majority confirms the leader",
    answers: (member: string) => `${member} answers`,
    answersAlone: (member: string) => `${member} answers alone, and asks no leader`,
    answerStuck: "no answer arrives",
    answerFailed: "the read fails",
  },
  zh: {
    reads: (who, member) => `${who} 询问 ${member}`,
    consults: (member) => `${member} 询问领导者`,
    consultsStuck: (member) => `${member} 联系不到领导者`,
    confirms: "多数派确认领导者",
    confirmsNow: "领导者询问多数派",
    confirmsStuck: "没有多数派确认领导者",
    answers: (member) => `${member} 答复`,
    answersAlone: (member) => `${member} 独自答复，不问领导者`,
    answerStuck: "没有收到答复",
    answerFailed: "读取失败",
  },
});

export function readText(
  { name, state }: ChainStep,
  { legs: [first] }: Chain,
  nameOf: (id: ProcessId) => string,
  lang: Lang,
): string {
  const messages = READ_MESSAGES[lang];
  if (first === undefined) return "";
  const [who, member] = [nameOf(first.from), nameOf(first.to)];
  const isInVain = state === "stuck" || state === "failed";
  if (name === "reads") return isInVain ? REPLICATION_MESSAGES[lang].askStuck(who) : messages.reads(who, member);
  if (name === "consults") return (isInVain ? messages.consultsStuck : messages.consults)(member);
  if (name === "confirms")
    return isInVain ? messages.confirmsStuck : state === "now" ? messages.confirmsNow : messages.confirms;
  if (isInVain) return state === "stuck" ? messages.answerStuck : messages.answerFailed;
  return (first.cause?.is === "read" && first.cause.isLinearizable ? messages.answers : messages.answersAlone)(member);
}

/** The figures on a member's card, each with its words. docs/guides/extending.md adds one. */
import { type EtcdMemberView, isDown, LOG_WINDOW, type LogView, type MemberView } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Language } from "../../../i18n/language.ts";

interface Facts extends Pick<Language, "number"> {
  readonly member: MemberView;
  readonly log: LogView | null;
  readonly store: EtcdMemberView | undefined;
}

/** Null when there is nothing to say. */
export type MemberFigure = (facts: Facts) => Readonly<Record<Lang, string>> | null;

export const LOG_FIGURES: readonly MemberFigure[] = [
  ({ log }) => {
    // Of a log longer than what the page keeps, the page does not know where it begins.
    if (log === null || log.cells.length >= LOG_WINDOW || log.firstIndex <= 1) return null;
    const index = log.firstIndex - 1;
    return { en: `snapshot up to ${index}`, "zh-CN": `快照到 ${index}` };
  },
  ({ member }) => {
    const { lastIndex: last, durable } = member;
    return { en: `log up to ${last}, durable up to ${durable}`, "zh-CN": `日志到 ${last}，已持久化到 ${durable}` };
  },
  ({ member }) => {
    const index = member.applied;
    return isDown(member.liveness) ? null : { en: `applied up to ${index}`, "zh-CN": `已应用到 ${index}` };
  },
];

export const STORE_FIGURES: readonly MemberFigure[] = [
  ({ member, store, number }) => {
    if (store === undefined || isDown(member.liveness)) return null;
    const [size, used] = [number(store.dbSize / 1_000), number(store.dbSizeInUse / 1_000)];
    return { en: `Database: ${size} kB, ${used} kB in use`, "zh-CN": `数据库：${size} kB，其中 ${used} kB 在使用` };
  },
];

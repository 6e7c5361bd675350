/** The metrics on a member's storage card. docs/internals/extending.md shows how to add one. */
import { type EtcdMemberView, isDown, LOG_WINDOW, type LogView, type MemberView } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import { defineMessages, type Messages } from "../../../../i18n/messages.ts";

interface Facts extends Pick<Language, "number"> {
  readonly member: MemberView;
  readonly log: LogView | null;
  readonly store: EtcdMemberView | undefined;
}

/** Returns null if the metric does not apply. */
export type MemberFigure = (facts: Facts) => Messages<string> | null;

export const LOG_FIGURES: readonly MemberFigure[] = [
  ({ log }) => {
    // The page keeps only a window of each log, so it cannot tell where a longer log starts.
    if (log === null || log.cells.length >= LOG_WINDOW || log.firstIndex <= 1) return null;
    const index = log.firstIndex - 1;
    return defineMessages({ en: `snapshot up to ${index}`, zh: `快照到 ${index}` });
  },
  ({ member }) => {
    const { lastIndex: last, durable } = member;
    return defineMessages({
      en: `log up to ${last}, durable up to ${durable}`,
      zh: `日志到 ${last}，已持久化到 ${durable}`,
    });
  },
  ({ member }) => {
    const index = member.applied;
    return isDown(member.liveness) ? null : defineMessages({ en: `applied up to ${index}`, zh: `已应用到 ${index}` });
  },
];

export const STORE_FIGURES: readonly MemberFigure[] = [
  ({ member, store, number }) => {
    if (store === undefined || isDown(member.liveness)) return null;
    const [size, used] = [number(store.dbSize / 1_000), number(store.dbSizeInUse / 1_000)];
    return defineMessages({
      en: `Database: ${size} kB, ${used} kB in use`,
      zh: `数据库：${size} kB，其中 ${used} kB 在使用`,
    });
  },
];

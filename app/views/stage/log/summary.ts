/** A member's log in one sentence, for screen readers. */
import { nameOf, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { everLed } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

const MESSAGES = defineMessages({
  en: {
    empty: (id: string) => `Log of ${id}: empty`,
    log: (id: string, length: number, term: number, commit: number, applied: number) =>
      `Log of ${id}: ${length === 1 ? "1 entry," : `${length} entries, the last`} of term ${term}; committed up to ${commit}, applied up to ${applied}`,
  },
  zh: {
    empty: (id) => `${id} 的日志：空`,
    log: (id, length, term, commit, applied) =>
      `${id} 的日志：共 ${length} 条，最后一条属于任期 ${term}；已提交到 ${commit}，已应用到 ${applied}`,
  },
});

/** Undefined for a log that is empty because there has been no leader yet. */
export function logSummary(view: Mirror, id: ProcessId, lang: Lang): string | undefined {
  const member = view.members.get(id);
  const last = view.logs.get(id)?.cells.at(-1);
  const name = nameOf(view, id);
  if (member === undefined || last === undefined) return everLed(view) ? MESSAGES[lang].empty(name) : undefined;
  return MESSAGES[lang].log(name, member.lastIndex, last.term, member.commit, member.applied);
}

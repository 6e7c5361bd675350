/** A transaction whose comparison was false: what was compared, and what the store really had. */
import {
  type Comparison,
  comparisonText,
  entryId,
  type EntryView,
  type EtcdView,
  fieldOf,
  fieldText,
  type ProcessId,
  type RequestView,
} from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isApplied } from "../../model/chain.ts";

const MESSAGES = defineMessages({
  en: {
    actual: (comparison: string, who: string, value: string) =>
      `If ${comparison}. For ${who} it was ${value}, so Else ran.`,
    wasFalse: (comparison: string, who: string) => `If ${comparison}. For ${who} that was false, so Else ran.`,
  },
  zh: {
    actual: (comparison, who, value) => `条件是 ${comparison}。对 ${who} 来说它是 ${value}，所以执行了 Else。`,
    wasFalse: (comparison, who) => `条件是 ${comparison}。对 ${who} 来说它不成立，所以执行了 Else。`,
  },
});

export interface FailedComparison {
  readonly client: ProcessId;
  readonly request: RequestView;
  readonly text: string;
  /** Null if the key's history does not show it. */
  readonly actual: string | null;
}

export const changedNothing = (entry: EntryView | undefined): boolean =>
  entry?.isTxn === true && isApplied(entry) && entry.revision === null;

/** Null unless the entry is a transaction that changed nothing, and its request is still known. */
export function failedComparisonOf({ etcd }: Mirror, entry: EntryView | undefined): FailedComparison | null {
  if (!changedNothing(entry)) return null;
  const request = [...(etcd?.requests.values() ?? [])].findLast((one) => one.entry && entryId(one.entry) === entry?.id);
  const { decidedBy, comparisons = [] } = request?.txn ?? {};
  const comparison = decidedBy ?? (comparisons.length === 1 ? comparisons[0] : null);
  // A transaction may also change nothing although its comparison holds.
  if (!request || !comparison || (request.outcome === "done" && !request.otherwise)) return null;
  const actual = decidedBy ? decidedBy.actual : etcd && entry ? actualNow(etcd, entry, comparison) : null;
  return {
    client: request.client,
    request,
    text: comparisonText(comparison),
    actual: actual && fieldText(comparison.field, actual),
  };
}

/** The answer is still on its way. Until a later entry changes a key, the store is as the comparison saw it. */
function actualNow({ entries, keys }: EtcdView, { index }: EntryView, { key, field }: Comparison): string | null {
  if ([...entries.values()].some((one) => one.index > index && one.revision !== null)) return null;
  const last = keys.get(key)?.changes.at(-1);
  return last?.type === "put" ? fieldOf(last, field) : null;
}

export function comparisonSentence({ text, actual }: FailedComparison, who: string, lang: Lang): string {
  return actual === null ? MESSAGES[lang].wasFalse(text, who) : MESSAGES[lang].actual(text, who, actual);
}

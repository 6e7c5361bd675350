import { entryId, type Flight, ownerOfKey } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { entryText, keyName } from "../stage/stack/entry-text.ts";
import { STACK_MESSAGES } from "../stage/stack/messages.ts";
import { namingOf } from "../stage/stack/naming.ts";

/** Rewrites a message's label in the log's words, which name owners instead of ids. */
export function flightWords(label: string, flight: Flight, view: Mirror, lang: Lang): string {
  const { etcd } = view;
  if (etcd === null) return label;
  const naming = namingOf(view, lang);
  const messages = STACK_MESSAGES[lang];
  const { kind, from, figures, entryTerms, entryCount } = flight;
  if (kind === "append") {
    const entry = etcd.entries.get(entryId({ index: Number(figures["prevIndex"]) + 1, term: entryTerms[0] ?? 0 }));
    const words = entry && entryText(entry, naming)?.join(" ");
    return words ? words + (entryCount > 1 ? ` +${entryCount - 1}` : "") : label;
  }
  if (label.startsWith("grant ")) return `${messages.actions.grant} ${messages.leaseOf(naming.nameOf(from))}`;
  const { target } = [...etcd.requests.values()].findLast((one) => one.client === from && one.label === label) ?? {};
  const wordFor = (word: string): string => {
    const holder = etcd.leases.get(word)?.grantedTo;
    if (holder) return messages.leaseOf(naming.nameOf(holder));
    if (naming.lock === null || !word.startsWith(`${naming.lock}/`)) return word;
    const key = target?.key ?? word.replace(/@\d+$/, "");
    const lease = target?.lease ?? etcd.keys.get(key)?.changes[0]?.lease ?? null;
    return keyName({ keys: [key], lease, owner: ownerOfKey({ lease, client: null }, etcd.leases) }, naming);
  };
  return label.split(" ").map(wordFor).join(" ");
}

/** Reads and words the entries of ZooKeeper's log. */
import { type Leg, present, type ZooKeeperEntry, type ZooKeeperView } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { letterOf } from "../../model/client-model.ts";
import type { EntryWords } from "../../model/content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { ZOOKEEPER_MESSAGES } from "./messages.ts";

/** The parent of the lock's znodes. */
export const LOCKS_PATH = "/locks";

export const zooKeeperOf = (view: Mirror): ZooKeeperView => present(view.zookeeper, "a run on ZooKeeper");

export type Meaning = Pick<ZooKeeperEntry, "label" | "owner" | "keys" | "hasFailed">;

export const verbIn = ({ label }: Pick<Meaning, "label">): string => label.split(" ")[0] ?? "";

export const znodesIn = ({ keys }: Meaning): string[] => keys.filter((path) => path !== LOCKS_PATH);

/** Whether an entry's znodes are all from its client's earlier attempts. */
export function isOfOldZnodes({ lab }: Mirror, meaning: Meaning): boolean {
  const { identity = null, leftBehind = [], loss } = lab?.clients.find(({ id }) => id === meaning.owner) ?? {};
  const paths = znodesIn(meaning);
  const hasExpired = (path: string): boolean =>
    verbIn(meaning) === "expire" && !lab?.queue.some((place) => place.identity === path);
  // A znode that has expired is no longer listed as left behind. Had it been this attempt's, that would have a loss.
  const wasLeft = (path: string): boolean => leftBehind.includes(path) || (hasExpired(path) && loss === undefined);
  return paths.length > 0 && paths.every((path) => (identity === null ? wasLeft(path) : path !== identity));
}

/** A chain's entry, or the one that it is about to become. */
export function meaningOfChain(view: Mirror, [first]: readonly Leg[]): Meaning {
  const { entries } = zooKeeperOf(view);
  const entry = entries.get(first?.entry ?? "");
  if (entry !== undefined) return entry;
  if (first?.cause?.is === "expiry") {
    const place = view.lab?.queue.find(({ expiresAt }) => (expiresAt ?? Infinity) <= view.at);
    return { label: "expire", owner: place?.client ?? null, keys: place ? [place.identity] : [] };
  }
  const label = first?.text ?? "";
  return { label, owner: first?.from ?? null, keys: label.split(" ").filter((word) => word.startsWith("/")) };
}

export function zooKeeperWords(meaning: Meaning, lang: Lang): EntryWords {
  const verbs: Readonly<Record<string, Wordings>> = ZOOKEEPER_MESSAGES[lang].verbs;
  const verb = verbs[verbIn(meaning)] ?? [verbIn(meaning)];
  if (meaning.keys.includes(LOCKS_PATH)) return { verb, glyph: null, name: LOCKS_PATH };
  return { verb, glyph: meaning.label.includes("/") ? "key" : "lease", name: letterOf(meaning.owner) };
}

/** Why the real ZooKeeper has no such entry. Null if it has. */
export function simulationNote(entry: Pick<ZooKeeperEntry, "label" | "isRepeat">, lang: Lang): string | null {
  const { own, renew, repeat } = ZOOKEEPER_MESSAGES[lang].onlyHere;
  if (entry.label === "") return own;
  return verbIn(entry) === "renew" ? renew : entry.isRepeat ? repeat : null;
}

/** Explains an entry that looks pointless. Null for any other. */
export function entryNote(entry: Meaning, lang: Lang): string | null {
  const { rootExists, unchanged } = ZOOKEEPER_MESSAGES[lang];
  const failure = verbIn(entry) === "create" && entry.keys.includes(LOCKS_PATH) ? rootExists : unchanged;
  return simulationNote(entry, lang) ?? (entry.hasFailed ? failure : null);
}

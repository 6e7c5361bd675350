/**
 * Log entries as a hash chain: each link hashes its entry and all earlier ones.
 *
 * Two logs match up to an index exactly when their links at that index are equal, so no check has to walk a log.
 */
import { mixString, mixWord } from "../base/hash.ts";
import type { EntryId, EntryType, LogIndex, Term } from "../raft/types.ts";
import type { EntryShown } from "../replica/events.ts";

export interface ChainLink extends EntryId {
  /** The hash of this entry and all before it; null if the prefix is unknown. */
  readonly hash: number | null;
  readonly type: EntryType;
  /** The key of the client request in the entry. */
  readonly request: string | null;
}

export const ROOT: ChainLink = { term: 0, index: 0, hash: 0, type: "normal", request: null };

const TYPES: Readonly<Record<EntryType, number>> = { normal: 0, "conf-change": 1, "conf-change-v2": 2 };

export function linkAfter({ hash: before }: ChainLink, { term, index, type, label, request }: EntryShown): ChainLink {
  const hash =
    before === null ? null : mixString(mixString(mixWord(mixWord(before, term), TYPES[type]), label), request ?? "");
  return { term, index, hash, type, request };
}

/** A link for an entry of which only the term and index are known. */
export function bareLink({ term, index }: EntryId): ChainLink {
  return { term, index, hash: null, type: "normal", request: null };
}

/** Compares ids, and hashes if both are known. */
export function sameLink(a: ChainLink, b: ChainLink): boolean {
  return (
    a === b || (a.term === b.term && a.index === b.index && (a.hash === null || b.hash === null || a.hash === b.hash))
  );
}

export function idText({ term, index }: { readonly term: Term; readonly index: LogIndex }): string {
  return `${term}/${index}`;
}

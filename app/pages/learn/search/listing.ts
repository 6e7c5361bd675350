/** Decides which of a search's results the page lists, and what it says about the query. */
import type { Results } from "./search.ts";

export interface Listable {
  /** How its run ends. Undefined for an entry without a run. */
  readonly tone: string | undefined;
  /** Only the best entry of a page is listed. */
  readonly page: string;
}

interface List<Entry> {
  /** The entries whose run ends this way, or every entry for `all`. */
  readonly ended: (ending?: string) => Entry[];
  /** The user's filter, or `all` if that would leave nothing. */
  readonly chosen: string;
}

export function listOf<Entry extends Listable>(ranked: readonly Entry[], filter: string): List<Entry> {
  const found = ranked.filter((entry) => ranked.find(({ page }) => page === entry.page) === entry);
  const ended = (ending?: string): Entry[] => found.filter(({ tone }) => ending === "all" || tone === ending);
  return { ended, chosen: ended(filter).length > 0 ? filter : "all" };
}

export interface Gap {
  readonly kind: "notCovered" | "unknown";
  readonly quoted: readonly string[];
}

/** The parts of the query that the results are not about. */
export function gapsOf(results: Pick<Results<unknown>, Gap["kind"]>): Gap[] {
  return (["notCovered", "unknown"] as const)
    .map((kind) => ({ kind, quoted: results[kind].map((text) => `“${text}”`) }))
    .filter(({ quoted }) => quoted.length > 0);
}

/** The manual's part of the search index. It is a file of its own, so that Learn stays small. */

export const SEARCH_FILE = "docs/search.js";
export const SEARCH_EVENT = "lockstep-manual";

/** One section of a page. */
export interface ManualEntry {
  /** From the site's root. */
  readonly path: string;
  readonly anchor: string;
  readonly title: string;
  readonly lead: string;
  readonly weight: number;
  readonly words: string;
}

/** If the file does not load, the search goes on without the manual. */
export function loadManualIndex(root: string, onLoad: (entries: readonly ManualEntry[]) => void): void {
  addEventListener(SEARCH_EVENT, (event) => onLoad((event as CustomEvent<ManualEntry[]>).detail), { once: true });
  document.head.append(Object.assign(document.createElement("script"), { src: root + SEARCH_FILE }));
}

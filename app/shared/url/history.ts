/** The page's entries in the browser's history. */
import { currentState, currentUrl, pushEntry, replaceEntry } from "./history-writer.ts";

export interface HistoryEntry {
  /** The sandbox that the entry shows, and the id under which its run is saved. */
  readonly sandbox?: string;
  readonly runKey?: string;
  /** Set once the user has switched the whole-stack view in this entry. */
  readonly isStack?: boolean;
  /** The number of full-screen views that are open. */
  readonly depth?: number;
  /** On a story page: the reader's position and actions. */
  readonly place?: unknown;
  /** The actions whose result a still has shown, until the live page has repeated them. */
  readonly stillActions?: unknown;
}

export function currentEntry(): HistoryEntry {
  return { ...(currentState() as HistoryEntry | null) };
}

export function updateEntry(fields: HistoryEntry): void {
  replaceEntry({ ...currentEntry(), ...fields }, currentUrl());
}

/** The depth of the entry that the page last showed. */
let shownDepth = 0;
/** How to reopen the views whose entries lie ahead, by depth. */
const closedViews = new Map<number, () => void>();

/** Calls the listener when the user moves in the history, or enters the current link again, which changes nothing. */
export function onHistoryMove(listener: (changesDepth: boolean) => void): void {
  shownDepth = currentEntry().depth ?? 0;
  addEventListener("popstate", () => {
    const before = shownDepth;
    shownDepth = currentEntry().depth ?? 0;
    listener(shownDepth !== before);
  });
}

export function pushUrl(url: string): void {
  closedViews.clear();
  pushEntry(null, url);
  shownDepth = 0;
}

/** Adds an entry for a full-screen view. It shares its run with the entry before it. @returns its depth */
export function pushDeeper(url?: string): number {
  closedViews.clear();
  shownDepth = (currentEntry().depth ?? 0) + 1;
  pushEntry({ ...currentEntry(), depth: shownDepth }, url);
  return shownDepth;
}

/**
 * Adds an entry for a full-screen view, so that Back closes it and Forward opens it again. A frame shares its host's
 * history, so it adds none.
 * @returns a function to call when the view has closed, which leaves the entry if the user has not
 */
export function pushView(close: () => void, reopen: () => void): () => void {
  if (window.top !== window) return () => undefined;
  const isReopened = closedViews.delete(currentEntry().depth ?? 0);
  const depth = isReopened ? (currentEntry().depth ?? 0) : pushDeeper();
  const onMove = (): void => {
    if ((currentEntry().depth ?? 0) < depth) close();
  };
  addEventListener("popstate", onMove);
  addEventListener("popstate", reopenView);
  return () => {
    removeEventListener("popstate", onMove);
    closedViews.set(depth, reopen);
    if (currentEntry().depth === depth) history.back();
  };
}

function reopenView(): void {
  closedViews.get(currentEntry().depth ?? 0)?.();
}

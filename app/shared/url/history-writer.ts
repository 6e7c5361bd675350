/**
 * Writes the browser's history without ever throwing. Safari refuses more than 100 writes in 30 s, so after a burst only
 * the latest replacement is kept, and is written when there is room again.
 */
const BURST = 20;
const REFILL_MS = 500;

let spent = 0;
/** `from` is the URL that it replaces. If the user has left that entry, the replacement is void. */
let waiting: { readonly state: unknown; readonly url: string; readonly from: string } | undefined;

const pending = (): typeof waiting => (waiting?.from === location.href ? waiting : undefined);
const discard = (): void => void (waiting = undefined);

/** The page's URL, including a change that has not been written yet. */
export const currentUrl = (): string => pending()?.url ?? location.href;
export const currentState = (): unknown => (pending() ?? history).state;

export function replaceEntry(state: unknown, url: string): void {
  waiting = { state, url: new URL(url, currentUrl()).href, from: location.href };
  if (spent < BURST) return flush();
  addEventListener("pagehide", flush);
  addEventListener("popstate", discard, true);
}

export function pushEntry(state: unknown, url?: string): void {
  flush();
  write("pushState", state, url);
}

/** Writes the waiting replacement. If the browser refuses, it is tried again later. */
export function flush(): void {
  const next = pending();
  if (next === undefined || write("replaceState", next.state, next.url)) discard();
}

function write(method: "pushState" | "replaceState", state: unknown, url?: string): boolean {
  if ((spent += 1) === 1) setTimeout(refill, REFILL_MS);
  try {
    history[method](state, "", url);
    return true;
  } catch {
    return false;
  }
}

function refill(): void {
  if ((spent -= 1) > 0) setTimeout(refill, REFILL_MS);
  flush();
}

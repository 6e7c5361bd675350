import { afterEach, beforeEach, vi } from "vitest";

/** Gives each test an empty `localStorage`, and a window's event listeners. */
export function fakeStorage(): { isFull: boolean } {
  const state = { isFull: false };
  beforeEach(() => {
    state.isFull = false;
    const items: Record<string, string> = Object.create({
      getItem: (key: string) => items[key] ?? null,
      removeItem: (key: string) => delete items[key],
      setItem: (key: string, value: string) => {
        if (state.isFull) throw new DOMException("full", "QuotaExceededError");
        items[key] = value;
      },
    });
    const window = new EventTarget();
    vi.stubGlobal("localStorage", items);
    for (const name of ["addEventListener", "removeEventListener", "dispatchEvent"] as const)
      vi.stubGlobal(name, window[name].bind(window));
  });
  afterEach(() => void vi.unstubAllGlobals());
  return state;
}

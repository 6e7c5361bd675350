import { afterEach, expect, it, vi } from "vitest";
import { currentEntry, pushUrl, updateEntry } from "./history.ts";
import { queryParam, setQuery } from "./location.ts";

/** A history that throws like Safari's, after `limit` writes in 30 s. */
function safari(limit: number) {
  const [location, writes] = [{ href: "https://a.example/" }, [] as number[]];
  const write = (state: unknown, _: string, url = ""): void => {
    if (writes.filter((at) => at > Date.now() - 30_000).length >= limit) throw new DOMException("Too often");
    writes.push(Date.now());
    [history.state, location.href] = [state, new URL(url, location.href).href];
  };
  const history = { state: null as unknown, replaceState: write, pushState: write };
  vi.useFakeTimers().stubGlobal("location", location).stubGlobal("history", history);
  vi.stubGlobal("addEventListener", () => undefined);
  return { location, history };
}

afterEach(() => void vi.runAllTimers().useRealTimers().unstubAllGlobals());

function scrub(): void {
  for (let scene = 1; scene <= 600; scene += 1) {
    setQuery({ scene: String(scene) });
    updateEntry({ place: scene });
    vi.advanceTimersByTime(50);
  }
}

it.each([100, 5])("scrubbing ends at the last place, if the browser allows %i writes", (limit) => {
  const { location, history } = safari(limit);
  scrub();
  expect([queryParam("scene"), currentEntry()]).toEqual(["600", { place: 600 }]);
  vi.runAllTimers();
  expect([location.href, history.state]).toEqual(["https://a.example/?scene=600", { place: 600 }]);
});

it("scrubbing leaves room for a new entry, which no late write replaces", () => {
  const { location } = safari(100);
  scrub();
  pushUrl("?sandbox");
  vi.runAllTimers();
  expect(location.href).toBe("https://a.example/?sandbox");
});

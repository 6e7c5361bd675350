import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onRefresh, refreshWithFrame } from "./refresh.ts";

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("window", globalThis);
  vi.stubGlobal("document", Object.assign(new EventTarget(), { hidden: false }));
});

const subscriptions: (() => void)[] = [];

afterEach(() => {
  for (const unsubscribe of subscriptions.splice(0)) unsubscribe();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Subscribes a listener that records when it is called, in milliseconds. */
function listen() {
  const times: number[] = [];
  const unsubscribe = onRefresh(() => times.push(performance.now()));
  subscriptions.push(unsubscribe);
  return { times, unsubscribe };
}

function setHidden(hidden: boolean): void {
  Object.assign(document, { hidden }).dispatchEvent(new Event("visibilitychange"));
}

it("calls listeners at once and then together every 200 ms, until the last one unsubscribes", () => {
  const first = listen();
  vi.advanceTimersByTime(150);
  const second = listen();
  vi.advanceTimersByTime(100);
  first.unsubscribe();
  vi.advanceTimersByTime(200);
  second.unsubscribe();
  expect([first.times, second.times, vi.getTimerCount()]).toEqual([[0, 200], [150, 200, 400], 0]);
});

it("rests while the tab is hidden", () => {
  const { times } = listen();
  setHidden(true);
  vi.advanceTimersByTime(1_000);
  setHidden(false);
  vi.advanceTimersByTime(200);
  expect(times).toEqual([0, 1_200]);
});

it.each([
  [380, [0, 200, 400, 600]],
  // The timer then leaves one more frame interval, in which the next refresh can join a frame too.
  [381, [0, 200, 381, 621]],
])("joins a frame at %i ms only if no later frame, 40 ms apart, is as near", (frameAt, expected) => {
  const { times } = listen();
  vi.advanceTimersByTime(frameAt);
  refreshWithFrame(40);
  vi.advanceTimersByTime(700 - frameAt);
  expect(times).toEqual(expected);
});

it("starts no timer for a frame without listeners", () => {
  vi.advanceTimersByTime(10_000);
  refreshWithFrame(40);
  expect(vi.getTimerCount()).toBe(0);
});

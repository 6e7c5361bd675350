import { expect, it } from "vitest";
import { inPast } from "./selectors.ts";
import { leaderId, memberIds } from "../../shared/view/facts.ts";
import { emptyRunState, forgetRunState, patchRunState, readRunState, runStateIn, runsStore } from "./run-state.ts";

it("two open simulations are isolated from each other", () => {
  patchRunState("left", { speed: 10 });
  patchRunState("right", { playing: true });
  expect(readRunState("left")).toMatchObject({ id: "left", speed: 10, playing: false });
  expect(readRunState("right")).toMatchObject({ id: "right", speed: 0.1, playing: true });
  const right = readRunState("right");
  patchRunState("left", { speed: 1 });
  expect(readRunState("right")).toBe(right);
  forgetRunState("left");
  expect(readRunState("left").speed).toBe(0.1);
});

it("a simulation that is not open yet has an empty view with a stable identity", () => {
  const state = runsStore.getState();
  expect(runStateIn(state, "nowhere")).toBe(runStateIn(state, "nowhere"));
  expect(memberIds(readRunState("nowhere").view)).toStrictEqual([]);
  expect(leaderId(readRunState("nowhere").view)).toBeNull();
});

it("inPast is true while the view is behind the head of the run", () => {
  const runId = emptyRunState("w");
  expect(inPast(runId)).toBe(false);
  expect(inPast({ ...runId, headN: 3 })).toBe(true);
  expect(inPast({ ...runId, headAt: 3 })).toBe(true);
});

import { expect, it } from "vitest";
import type { Caption } from "../../../engine/api/annotate.ts";
import { draftOf } from "./draft.ts";
import { EDITOR_MESSAGES } from "./messages.ts";
import { describeProblems } from "./problems.tsx";

const problemsOf = (...captions: Omit<Caption, "at">[]): string | null =>
  describeProblems(
    draftOf({ origin: 0, start: 0, end: 9, captions: captions.map((caption, at) => ({ ...caption, at })) }),
    EDITOR_MESSAGES.en,
  );

it("names the captions in which readers would see no words", () => {
  expect(problemsOf({ heading: "A waits" }, { heading: " ", text: "\n" })).toMatch(/^Caption 2 has no heading/);
  expect(problemsOf({ heading: "", note: "Pause here" }, { heading: "" })).toMatch(/^Captions 1, 2 have no heading/);
});

it("accepts a heading alone, and a text alone", () => {
  expect(problemsOf({ heading: "A waits" }, { heading: "", text: "B has the lock." })).toBeNull();
});

import { expect, it } from "vitest";
import { summaryOf } from "./headline.ts";
import { SEARCH_MESSAGES } from "./messages.ts";

it.each([
  ["held", "mended", "onlyPause"],
  ["not-tested", "mended", "done"],
  ["known-bug", "by-text", "beyond"],
  ["known-bug", "mended", "done"],
] as const)(
  "with an unavoidable overlap and a counter that is %s, %s gets the headline %s",
  (verdict, variant, headline) => {
    const card = [
      { row: "pause", property: "stale-write", verdict, runs: 0, failures: 0 },
      { row: "pause", property: "overlap", verdict: "unavoidable", runs: 1, failures: 1 },
    ];
    const pass = { status: "done", plan: { hasTokens: true }, jobs: [] };
    expect(summaryOf(card as never, pass as never, { system: "zookeeper", fenced: true, variant } as never, "en")).toBe(
      SEARCH_MESSAGES.en.headlines[headline],
    );
  },
);

it("fencing that is off gets no credit", () => {
  const card = [
    { row: "pause", property: "overlap", verdict: "unavoidable", runs: 1, failures: 1 },
    { row: "pause", property: "stale-write", verdict: "held", runs: 1, failures: 0 },
  ];
  const pass = { status: "done", plan: { hasTokens: true }, jobs: [] };
  const lab = { system: "zookeeper", variant: "mended", fenced: false };
  expect(summaryOf(card as never, pass as never, lab as never, "en")).toBe(SEARCH_MESSAGES.en.headlines.done);
});

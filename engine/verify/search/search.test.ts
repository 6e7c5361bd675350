import { describe, expect, it } from "vitest";
import { planRuns } from "./plan.ts";
import { type RunOutcome, runSearch } from "./search.ts";

/** Each case is the list of its runs' statuses. */
async function statusesOf(cases: (string | null)[][], options = {}) {
  const statuses: string[] = [];
  await runSearch(cases, {
    run: async (runs, isRerun) =>
      runs[Number(isRerun)] === null ? null : ({ status: runs[Number(isRerun)] } as RunOutcome),
    onResult: ({ status }) => statuses.push(status),
    ...options,
  });
  return statuses;
}

describe("a search", () => {
  it("plans by priority, keeps the order of ties, and leaves out faults that do not apply", () => {
    const ranks: Record<string, number | null> = { "a pause": 1, "a crash": null, "b pause": 1, "b crash": 2 };
    const planned = planRuns(["a", "b"], ["pause", "crash"], (site, kind) => ranks[`${site} ${kind}`] ?? null);
    expect(planned.map(({ site, kind }) => `${site} ${kind}`)).toEqual(["b crash", "a pause", "b pause"]);
  });

  it("stops at the first failure that a rerun confirms", async () => {
    const cases = [
      ["passed"],
      ["failed", "passed"],
      ["failed", null],
      ["not-tested"],
      ["failed", "failed"],
      ["passed"],
    ];
    expect(await statusesOf(cases, { confirms: true, stopsAtFailure: true })).toEqual([
      "passed",
      "unconfirmed",
      "unconfirmed",
      "not-tested",
      "failed",
    ]);
  });

  it("runs each case once with several jobs, and reports no cancelled run", async () => {
    const statuses = await statusesOf([["failed"], [null], ["passed"], ["passed"]], { jobs: 3 });
    expect(statuses.toSorted()).toEqual(["failed", "passed", "passed"]);
  });
});

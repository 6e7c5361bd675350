import { setImmediate } from "node:timers/promises";
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Judgement, Move } from "../../../engine/api/challenge.ts";
import { madeUpResults, madeUpRun } from "../../../engine/verify/search/testing.ts";
import * as loader from "../../playback/engine/loader.ts";
import { computeInPage } from "../../playback/testing.ts";
import { type Answer, encodeChallenge, type NamedChallenge } from "../../shared/challenge/file.ts";
import { builtIn } from "../../shared/challenge/open.ts";
import * as site from "../../shared/url/site.ts";
import * as check from "../challenge/fix/check.ts";
import * as pool from "../failures/worker.ts";
import { Marking, type Row } from "./marking.ts";
import { countsOf, identicalGroups, lineOf } from "./report.ts";

const namedBy = (id: string) => (builtIn(id) as { value: NamedChallenge }).value;

async function started(id: string, answers: readonly (Answer | null)[]): Promise<Marking> {
  const marking = new Marking(namedBy(id), () => undefined);
  const entries = answers.map(async (answer, line) => {
    const link = answer === null ? "" : ((await encodeChallenge(marking.named, answer)) as { value: string }).value;
    return { name: "", link, line, student: undefined, cells: [] };
  });
  marking.start({ headings: [], entries: await Promise.all(entries) });
  return marking;
}

async function rowsOf({ store }: Marking): Promise<readonly Row[]> {
  await vi.waitUntil(() => !store.getState().isRunning, { interval: 1, timeout: 10_000 });
  return store.getState().rows;
}

function textOf(rows: readonly Row[]): string[] {
  return rows.map((row, i) => {
    const { verdict, faults, identical, notes } = lineOf(row, i, identicalGroups(rows).get(row.answerKey), "en");
    return [verdict, faults, identical, notes].filter(Boolean).join(" | ");
  });
}

beforeEach(() => void vi.spyOn(site, "siteUrl").mockImplementation((path) => `https://school.test/${path}`));
afterAll(() => void vi.restoreAllMocks());

describe("“Break it”", () => {
  beforeEach(() => void vi.spyOn(loader, "computeOnWorker").mockImplementation(computeInPage));

  const solution = namedBy("lose-a-write").challenge.solution as Move[];
  const crash = { at: 0, do: "crash", on: "n2" };

  it.each<[string, Answer | null, string]>([
    ["the solution", solution, "Solved | 1"],
    ["half of it", solution.slice(0, 2), "Not solved | 1 | Goal not reached: A member without that write is elected"],
    [
      "an action that is not offered",
      [{ at: 0, do: "pause", on: "n1" }],
      "Not solved | Action 1 is not one that this challenge offers.",
    ],
    ["an impossible action", [crash, crash], "Not solved | One of its actions is not possible in the run."],
    ["no link", null, "No verdict | This row has no link."],
  ])("marks %s", async (_, answer, expected) => {
    expect(textOf(await rowsOf(await started("lose-a-write", [answer])))).toEqual([expected]);
  });

  it("gives no verdict if the simulation fails", async () => {
    await rowsOf(await started("lose-a-write", [[]]));
    vi.mocked(loader.computeOnWorker).mockRejectedValue(new Error("No engine"));
    const [row] = await rowsOf(await started("lose-a-write", [[{ ...crash, on: "n3" }]]));
    expect(row?.verdict?.outcome).toBe("unjudged");
  });
});

describe("“Fix it”", () => {
  afterEach(() => void vi.restoreAllMocks());

  /** Replaces the compiler and the workers, which have tests of their own. */
  function searching(judgement: Partial<Judgement> | undefined, run = madeUpRun()) {
    vi.spyOn(check, "prepareRepair").mockImplementation(async (_, program) =>
      program === "bad" ? { untested: "It does not compile.", line: 3 } : ({ spec: {} } as never),
    );
    vi.spyOn(check, "judgePass").mockReturnValue(judgement as Judgement);
    return vi.spyOn(pool, "searchInPool").mockImplementation(async (_, onPlan, onJob) => {
      onPlan(madeUpResults([], { reached: [{ program: "own", step: "1" }] }).plan);
      onJob(0, [run]);
    });
  }
  const cells = (...verdicts: string[]) => verdicts.map((verdict) => ({ verdict })) as never;
  const shortfall = { why: "keeps", client: "c2" } as Judgement["shortfall"];
  const SECOND_GOAL = "Not solved | Goal not reached: The others go on after a crash";

  it.each<[Partial<Judgement> | undefined, string]>([
    [{ isSolved: true }, "Solved"],
    [{ cells: cells("not-tested", "violated"), shortfall }, SECOND_GOAL],
    [{ cells: cells("held", "not-tested") }, SECOND_GOAL],
    [{ cells: cells("held", "not-tested"), shortfall }, "Not solved | B never releases the lock"],
    [{ cells: cells("held", "held") }, "Not solved | It does not reach the goal."],
    [undefined, "Not solved | Goal not reached: One holder, with a partition"],
  ])("words the judgement %j", async (judgement, expected) => {
    searching(judgement);
    const rows = await rowsOf(await started("blind-release", ["code"]));
    expect(textOf(rows)).toEqual([expected]);
    expect(rows[0]?.verdict?.reason?.("zh-CN") ?? "对").toMatch(/\p{sc=Han}/u);
  });

  it("fails a program that is refused, and ends the workers that may still run it", async () => {
    const refusal = { ending: "threw", error: "Too much memory.", line: 7, isRefusal: true };
    searching({ isSolved: true }, madeUpRun({ troubles: [refusal as never] }));
    const end = vi.spyOn(pool, "endIdleWorkers");
    const rows = await rowsOf(await started("blind-release", ["bad", "code"]));
    expect(textOf(rows)).toEqual([
      "Not solved | Line 3: It does not compile.",
      "Not solved | Line 7: Too much memory.",
    ]);
    expect(end).toHaveBeenCalledOnce();
  });

  it("groups identical answers, and judges each once unless its search fails", async () => {
    const search = searching({ isSolved: true }).mockRejectedValueOnce(new Error("No worker"));
    const rows = await rowsOf(await started("blind-release", ["a()", "b()", "a()", "a()", "a ( )", null, null]));
    expect(textOf(rows).slice(0, 6)).toEqual([
      expect.stringMatching(/^No verdict \| Group 1 \| .*link.*No worker/),
      "Solved",
      ...Array(3).fill("Solved | Group 1"),
      "No verdict | This row has no link.",
    ]);
    expect([search.mock.calls.length, countsOf(rows)]).toEqual([4, { done: 7, solved: 4 }]);
    expect(rows.slice(4, 6).map((row) => lineOf(row, 0, undefined, "en").watch)).toEqual([
      `https://school.test/?challenge=blind-release#${rows[4]?.link}`,
      "",
    ]);
  });

  it("gives a cancelled row no verdict, and continues with it", async () => {
    const search = searching({ isSolved: true });
    const marking = await started("blind-release", ["a()", "b()"]);
    const stop = marking.store.subscribe(({ rows }) => {
      if (rows[0]?.verdict === undefined) return;
      stop();
      search.mockImplementationOnce(() => new Promise(() => marking.cancel()));
    });
    await rowsOf(marking);
    // The abandoned search ends in the promise callbacks that follow the cancellation.
    await setImmediate();
    const rows = await rowsOf(marking);
    expect([textOf(rows), countsOf(rows).done]).toEqual([["Solved", "Not marked yet"], 1]);
    marking.start("no-links");
    expect(marking.store.getState()).toMatchObject({ problem: "no-links", rows });
    marking.resume();
    expect(textOf(await rowsOf(marking))).toEqual(["Solved", "Solved"]);
  });
});

it("a row's notes say which version of the challenge judged it, and a long reason is cut", () => {
  const row = { name: "", handIn: { isEarlier: true, isAltered: true }, verdict: { reason: () => "x".repeat(301) } };
  const { name, notes } = lineOf(row as never, 2, undefined, "en");
  expect(name).toBe("Row 3");
  expect(notes).toMatch(/^Made with an earlier version .* Made with an altered copy .* x{300}$/);
});

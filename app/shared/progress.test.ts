import { afterEach, expect, it, vi } from "vitest";
import { inCourseOrder } from "../../engine/api/catalogue.ts";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import { currentStep, finishedSteps, finishSteps, importProgress, progressFile, savedPredictions } from "./progress.ts";

afterEach(() => void vi.unstubAllGlobals());

it("the course has every story once, and a new one ends its chapter", () => {
  const added = { id: "new", script: NARRATED_STORIES.find(({ id }) => id === "minority")!.script };
  const course = inCourseOrder([added, ...NARRATED_STORIES]).map(({ id }) => id);
  expect(new Set(course).size).toBe(NARRATED_STORIES.length + 1);
  expect([course[0], course[course.indexOf("new") + 1]]).toEqual(["tour", "one-put"]);
});

it.each([
  [[], "a"],
  [["b"], "c"],
  [["c", "a"], "b"],
  [["b", "c", "gone"], "a"],
  [["a", "b", "c"], undefined],
])("after %j comes %s", (finished, step) => expect(currentStep(["a", "b", "c"], finished)).toBe(step));

function stubStorage(saved: Record<string, string> = {}) {
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => saved[key] ?? null,
    setItem: (key: string, text: string) => (saved[key] = text),
  });
}

it.each([
  ["figure-8", "figure-8-paper"],
  ["whole-stack", "tour"],
  ["pause-open-write", "fencing"],
])("counts %s as %s, which replaced it", async (old, step) => {
  stubStorage({ "lockstep.progress": JSON.stringify([old]) });
  expect(finishedSteps()).toEqual([step]);
  stubStorage();
  expect(await importProgress(new Blob([JSON.stringify({ progress: 1, finished: [old] })]), [step])).toBe("imported");
  expect(finishedSteps()).toEqual([step]);
});

it.each([[[]], [[1, null]], [["gone", {}]]])("the steps %j are not reported as added", async (finished) => {
  stubStorage();
  expect(await importProgress(new Blob([JSON.stringify({ progress: 1, finished })]), ["a"])).toBe("no-steps");
  expect(finishedSteps()).toEqual([]);
});

it("a progress file carries the predictions, and only those of this course", async () => {
  stubStorage({ "lockstep.predictions": '{"a":true,"b":false,"gone":true,"c":"yes"}' });
  const file = progressFile();
  stubStorage({ "lockstep.predictions": '{"d":true}' });
  await importProgress(file, ["a", "b", "c", "d"]);
  expect(savedPredictions()).toEqual({ a: true, b: false, d: true });
});

it.each(["{", "{}", "null", "[1,null]"])("the stored text %s counts as no progress", (text) => {
  vi.stubGlobal("localStorage", { getItem: () => text });
  expect([finishedSteps(), savedPredictions()]).toEqual([[], {}]);
  expect(() => finishSteps("a")).not.toThrow();
});

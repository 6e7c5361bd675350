import { expect, it } from "vitest";
import { readText, ROOT } from "../lib/files.ts";
import { selectStages } from "./stages.ts";
import { tierProblems } from "./tiers.ts";

const IN_CI = { file: "a.spec.ts", line: 1, title: "a leader crashes, in English", variantOf: undefined };

it.each([
  ["another test of the same loop", { title: "a leader crashes, in Chinese" }, []],
  ["a variant of a test in CI", { line: 9, variantOf: "a leader crashes" }, []],
  ["a test that names no test in CI", { line: 9 }, [/^a\.spec\.ts:9 .* runs only in the long tier/]],
  ["a variant of a missing test", { line: 9, variantOf: "a follower crashes" }, [/no test in CI has that title/]],
  ["a file without a test in CI", { file: "b.spec.ts", variantOf: "a leader crashes" }, [/^b\.spec\.ts has no test/]],
])("the long tier with %s", (_name, difference, problems) => {
  const expected = problems.map((problem) => expect.stringMatching(problem));
  expect(tierProblems([IN_CI], [{ ...IN_CI, ...difference }])).toEqual(expected);
});

it("the long tier's workflow has a job for each stage, and starts with the browser", () => {
  const workflow = readText(ROOT, ".github/workflows/long.yml");
  const jobs = Array.from(workflow.matchAll(/^ {10}- "(.+)"\r?$/gm), ([, name]) => name);
  expect(jobs[0]).toBe("end-to-end tests");
  expect(new Set(jobs)).toEqual(new Set(selectStages("long", []).map(({ name }) => name)));
});

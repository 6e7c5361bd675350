import { describe, expect, it } from "vitest";
import { requiredRecordings } from "../recordings.ts";
import { kubernetesSuite } from "./suite.ts";

const RECORDED = requiredRecordings("kubernetes");

describe("the kubernetes suite", () => {
  it.each(RECORDED)("%s: matches the real server and client-go", async (name, text) => {
    expect(await kubernetesSuite.run(name, text)).toBeNull();
  });

  it.each([
    ["another answer", '"code":201', '"code":200', /POST/],
    ["a deadline that is a microsecond off", '"renewDeadline":10000000', '"renewDeadline":10000001', /elector 1/],
  ])("reports %s", async (_, from, to, expectedText) => {
    const [name = "", text = ""] = RECORDED.find(([path]) => path.includes("cut-off")) ?? [];
    expect(await kubernetesSuite.run(name, text.replace(from, to))).toMatch(expectedText);
  });
});

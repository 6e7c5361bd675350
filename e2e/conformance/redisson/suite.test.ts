import { describe, expect, it } from "vitest";
import { requiredRecordings } from "../recordings.ts";
import { redissonSuite } from "./suite.ts";

const RECORDED = requiredRecordings("redisson");

describe("the redisson suite", () => {
  it.each(RECORDED)("%s: matches the real library", async (name, text) => {
    expect(await redissonSuite.run(name, text)).toBeNull();
  });

  it.each([
    ["a watchdog that should not run", '"variant":"lease-time"', '"variant":"watchdog"'],
    ["another exception", "IllegalMonitorState", "Redis"],
    ["an unlock that comes late", '"work":7000', '"work":8500'],
  ])("reports %s", async (_, from, to) => {
    const [name = "", text = ""] = RECORDED.find(([path]) => path.includes("lease-time")) ?? [];
    expect(await redissonSuite.run(name, text.replace(from, to))).toMatch(/^c1 /);
  });
});

import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { compareSeeds, saveRecording } from "./real-runs.ts";
import { findServer, type RealSystem } from "./real-system.ts";
import { linesOf, releasesIn } from "./trace-lines.ts";

const SYSTEM: RealSystem = {
  name: "redis",
  newest: "2.0.0",
  variable: "NO_SUCH_VARIABLE",
  usualPath: "installed",
  pathIn: (folder) => folder,
  releaseAt: (path) => (path === "installed" ? "1.0.0" : undefined),
  fetch: () => "there is no network",
};

function printed(): () => string {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  return () => write.mock.calls.map(([text]) => String(text)).join("");
}

it("any installed release is used by default, and an unavailable one is skipped with a message", () => {
  const output = printed();
  expect(findServer(SYSTEM, undefined)?.release).toBe("1.0.0");
  expect(findServer(SYSTEM, "2.0.0")).toBeNull();
  expect(output()).toContain("skipped: redis 2.0.0 is not installed, and there is no network\n");
});

it("a comparison that throws counts as failed, and the others continue", async () => {
  const output = printed();
  expect(
    await compareSeeds(SYSTEM, ["3"], (_, seed) =>
      seed === 2 ? Promise.reject(new Error("gone")) : Promise.resolve(null),
    ),
  ).toBe(1);
  expect(output()).toContain("FAILED seed 2: Error: gone\n2 passed, 1 failed");
});

it("a release has its own recording only while its responses differ", () => {
  const root = mkdtempSync(join(tmpdir(), "lockstep-recordings-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const record = (release: string, reply: number) =>
    saveRecording(root, "a", release, [{ op: "case" }, { op: "cmd", reply }]);
  const sharing = () => releasesIn(linesOf(readFileSync(join(root, "1.0.0/a.jsonl"), "utf8"))[0], "");
  record("1.0.0", 1);
  for (const reply of [2, 1, 2]) {
    record("2.0.0", reply);
    expect([sharing(), readdirSync(join(root, "2.0.0"))]).toEqual(
      reply === 1 ? [["1.0.0", "2.0.0"], []] : [["1.0.0"], ["a.jsonl"]],
    );
  }
});

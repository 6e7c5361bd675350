import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { removeSync } from "../remove.ts";
import { live } from "./live.ts";

it("without etcd and without Go a live comparison is skipped with a line, and does not fail", async () => {
  const empty = mkdtempSync(join(tmpdir(), "lockstep-empty-"));
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  vi.stubEnv("PATH", empty).stubEnv("XDG_CACHE_HOME", empty).stubEnv("ETCD", undefined);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    write.mockRestore();
    removeSync(empty);
  });
  expect(await live(["1"])).toBe(0);
  expect(write.mock.calls).toEqual([["skipped: etcd 3.7.4 is not installed, and building it needs Go\n"]]);
});

it("an invalid release is rejected before anything is built", async () => {
  await expect(live(["1", "--release", "newest"])).rejects.toThrow("--release takes a release");
});

import { defineConfig } from "vitest/config";
import { indexLocks } from "./.ci/locks.mjs";

indexLocks();

export default defineConfig({
  test: {
    include: ["engine/**/*.test.ts", "app/**/*.test.{ts,tsx}", ".ci/*.test.mjs"],
    environment: "node",
    maxWorkers: "100%", // by itself it leaves a core idle, which on two is half
    testTimeout: 60_000,
  },
});

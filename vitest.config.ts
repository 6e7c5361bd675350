import { defineConfig } from "vitest/config";
import { indexLocks } from "./.ci/locks.mjs";

indexLocks();

export default defineConfig({
  test: {
    include: ["engine/**/*.test.ts", "app/**/*.test.{ts,tsx}", ".ci/*.test.mjs"],
    environment: "node",
    testTimeout: 60_000,
  },
});

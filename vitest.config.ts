import { defineConfig } from "vitest/config";
import { indexLocks } from "./.ci/locks.mjs";

indexLocks();

const OUTWARD = ["engine/{cli,worker}/**/*.test.ts"];

export default defineConfig({
  test: {
    projects: [
      // The engine keeps no state in its modules, so its tests share them: loading them for each file takes a minute in all.
      { extends: true, test: { name: "engine", include: ["engine/**/*.test.ts"], exclude: OUTWARD, isolate: false } },
      {
        extends: true,
        test: {
          name: "outward",
          include: [...OUTWARD, "app/**/*.test.{ts,tsx}", "e2e/**/*.test.ts", ".ci/*.test.mjs"],
        },
      },
    ],
    css: { include: [/\?raw$/] }, // pictures read their colours from the tokens
    environment: "node",
    maxWorkers: "100%", // by itself it leaves a core idle, which on two is half
    testTimeout: 60_000,
  },
});

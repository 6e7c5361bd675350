import { defineConfig } from "vitest/config";
import { indexLocks } from "./scripts/lib/lock-index.mjs";

indexLocks();

/** These use module-level stores or replace globals. */
const STATEFUL = [
  "app/player/{sandbox,world-player}.test.ts",
  "app/scene/pointer.test.ts",
  "app/store/worlds.test.ts",
  "app/why/answers.test.ts",
  "engine/worker/worker-host.test.ts",
];
/** These compile a copy of the sources, and belong to the full tier. */
const TUTORIALS = ["scripts/check/tutorials.test.mjs"];

export default defineConfig({
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: "shared",
          include: ["{app,e2e,engine,scripts}/**/*.test.{ts,tsx,mjs}"],
          exclude: [...STATEFUL, ...TUTORIALS, "**/node_modules/**"],
          // Loading the engine again for each file would take longer than most tests.
          isolate: false,
        },
      },
      { extends: true, test: { name: "isolated", include: STATEFUL } },
      { extends: true, test: { name: "tutorials", include: TUTORIALS } },
    ],
    css: { include: [/\?raw$/] }, // pictures read their colours from the tokens
    environment: "node",
    // Simulations allocate many short-lived objects.
    execArgv: ["--max-semi-space-size=64"],
    maxWorkers: "100%", // by itself it leaves a core idle, which on two is half
    testTimeout: 60_000,
  },
});

import { normalizePath } from "vite";
import { defineConfig } from "vitest/config";
import { ROOT } from "./scripts/lib/files.ts";
import { indexLocks } from "./scripts/lib/lock-index.ts";
import { V8_FLAGS } from "./scripts/lib/v8-flags.ts";

indexLocks();

const FOLDERS = `${RegExp.escape(normalizePath(ROOT))}(?:engine|e2e/(?:conformance|golden|mutants))/`;
const ENGINE_SOURCE = new RegExp(`^${FOLDERS}(?!.*\\.test\\.ts$).*\\.ts$`);
/**
 * Vitest would transform the engine in every run, and turn each import into a getter, so in `vitest run` Node loads it.
 * Watch mode sees only the modules that Vitest has loaded.
 */
const NATIVE_ENGINE = process.argv.includes("run") ? { server: { deps: { external: [ENGINE_SOURCE] } } } : {};
/** These run compilers, linters and test runners on temporary projects, and belong to the full tier. */
const TOOLING = ["scripts/check/{tutorials,guards}.test.ts", "scripts/test/runners.test.ts"];
/** These simulate many runs or wait for real processes, and belong to the full tier. `npm test` lists candidates. */
const SLOW = ["{app,e2e,engine,scripts}/**/*.slow.test.{ts,tsx}"];
/** Each of these is a stage of its own. */
const SWEEPS = [
  "e2e/contracts/narration/narration.test.ts",
  "engine/guest/{real-ioredis,real-pg,samples,variants}.test.ts",
  "e2e/conformance/incidents/real-etcd.test.ts",
  "engine/verify/search/{cases,report-cards}.test.ts",
];

export default defineConfig({
  test: {
    projects: [
      {
        extends: true,
        test: {
          ...NATIVE_ENGINE,
          name: "shared",
          include: ["{app,e2e,engine,scripts}/**/*.test.{ts,tsx}"],
          exclude: [...TOOLING, ...SLOW, ...SWEEPS, "**/node_modules/**"],
          // Loading the engine again for each file would take longer than most tests.
          isolate: false,
        },
      },
      { extends: true, test: { ...NATIVE_ENGINE, name: "slow", include: SLOW, isolate: false } },
      { extends: true, test: { ...NATIVE_ENGINE, name: "sweeps", include: SWEEPS } },
      { extends: true, test: { name: "tooling", include: TOOLING } },
    ],
    css: { include: [/\?raw$/] }, // pictures read their colours from the tokens
    environment: "node",
    setupFiles: ["scripts/test/seed-properties.ts"],
    execArgv: V8_FLAGS,
    maxWorkers: "100%", // by itself it leaves a core idle, which on two is half
    testTimeout: 60_000,
  },
});

import { join } from "node:path";
import { normalizePath } from "vite";
import { defineConfig } from "vitest/config";
import { ROOT } from "./scripts/lib/files.mjs";
import { indexLocks } from "./scripts/lib/lock-index.mjs";
import { V8_FLAGS } from "./scripts/lib/v8-flags.mjs";

indexLocks();

const ENGINE = normalizePath(join(ROOT, "engine/")).replaceAll(/\W/g, "\\$&");
const ENGINE_SOURCE = new RegExp(`^${ENGINE}(?!.*\\.test\\.ts$).*\\.ts$`);
/** Node loads the engine itself: Vitest would transform it in every run, and turn each import into a getter. */
const NATIVE_ENGINE = { server: { deps: { external: [ENGINE_SOURCE] } }, execArgv: ["--import=tsx"] };
/** These run compilers, linters and test runners on temporary projects, and belong to the full tier. */
const TOOLING = ["scripts/check/{tutorials,guards}.test.mjs", "scripts/test/runners.test.mjs"];
/** These simulate many runs or wait for real processes, and belong to the full tier. `npm test` lists candidates. */
const SLOW = [
  "app/features/{branches/branches,export/clip}.test.ts",
  "app/features/why/{answers,dependencies}.test.ts",
  "app/pages/{handoff/starting-point,search/search}.test.ts",
  "app/playback/{own-story,playback,live/sandbox,replay/presentation}.test.ts",
  "app/shared/challenge/{break,fix}.test.ts",
  "app/views/{debugger/pseudo-code,panels/scenes/describe,store/store,wording}.test.ts",
  "e2e/compat/{solutions,stored-programs}.test.ts",
  "e2e/narration/{contract,control-luck,controls}.test.ts",
  "engine/gateway/{client-faults,gateway}.test.ts",
  "engine/guest/{mistakes,modules,turns,ioredis,limits,long-ttl,node,pg,redis-clients,replays}.test.ts",
  "engine/harness/golden/older-engines.test.ts",
  "engine/labs/{limit,reasons,stories,locks/redisson/programs}.test.ts",
  "engine/node/{client-faults,command,explore/plan,limits,lineages,ports,process-tree}.test.ts",
  "engine/raft/simulator.test.ts",
  "engine/scenario/{client-stepping,cluster,labs,rerun,rule-cases,run}.test.ts",
  "engine/story/{long-runs,outcome/outcome,own-replay,resume,scripts/locks/locks}.test.ts",
  "engine/systems/etcd/{cluster,emergencies,fold/members}.test.ts",
  "engine/systems/postgres/{core/like,system}.test.ts",
  "engine/systems/redis/core/commands.test.ts",
  "engine/verify/{fuzz/cluster,fuzz/etcd,search/lab-search,search/planted-bugs}.test.ts",
  "engine/worker/worker-host.test.ts",
  "scripts/{build/releases.test.mjs,check/work/work.test.ts,lib/platform.test.mjs}",
];
/** Each of these is a stage of its own. */
const SWEEPS = [
  "e2e/narration/narration.test.ts",
  "engine/guest/{real-ioredis,real-pg,samples,variants}.test.ts",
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
          include: ["{app,e2e,engine,scripts}/**/*.test.{ts,tsx,mjs}"],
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
    setupFiles: ["scripts/test/seed-properties.mjs"],
    execArgv: V8_FLAGS,
    maxWorkers: "100%", // by itself it leaves a core idle, which on two is half
    testTimeout: 60_000,
  },
});

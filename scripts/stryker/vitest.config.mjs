/** Stryker runs Vitest with this configuration, in a copy of the sources that contains the mutants. */
import { join } from "node:path";
import { normalizePath } from "vite";
import { defineConfig } from "vitest/config";
import { ROOT } from "../lib/files.mjs";
import { LOAD_TYPESCRIPT } from "../lib/process.mjs";
import { AREAS } from "./areas.mjs";
import { KEPT_POOL } from "./kept-worker.mjs";

const escaped = (/** @type {string} */ path) => normalizePath(join(ROOT, path)).replaceAll(/\W/g, "\\$&");
const MUTATED = Object.values(AREAS).flatMap(({ mutate }) => mutate.map(escaped));
/** Node loads these once. Vitest loads every other module anew for each run, so that mutants in constants take effect. */
const UNMUTATED_ENGINE = new RegExp(`^(?!${MUTATED.join("|")}|.*\\.test\\.ts$)${escaped("engine/")}.*\\.ts$`);

export default defineConfig({
  plugins: [
    {
      name: "kept-pool",
      // Stryker's choice of a pool overrides the `pool` option.
      configureVitest: ({ project }) =>
        void Object.assign(project.config, { pool: KEPT_POOL.name, poolRunner: KEPT_POOL }),
    },
  ],
  test: {
    include: AREAS[process.env["MUTANT_AREA"] ?? ""]?.tests ?? [],
    server: { deps: { external: [UNMUTATED_ENGINE] } },
    execArgv: [LOAD_TYPESCRIPT],
    setupFiles: ["scripts/stryker/reset-mutant.mjs"],
    css: { include: [/\?raw$/] },
    isolate: false,
    cache: false,
    testTimeout: 60_000,
  },
});

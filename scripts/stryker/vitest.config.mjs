/** Stryker runs Vitest with this configuration, in a copy of the sources that contains the mutants. */
import { defineConfig } from "vitest/config";
import { LOAD_TYPESCRIPT } from "../lib/process.mjs";
import { AREAS } from "./areas.mjs";
import { KEPT_POOL } from "./kept-worker.mjs";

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
    // Node loads a module only once, so a mutant in one of its constants would have no effect. Vitest loads the rest anew.
    server: {
      deps: { external: [/\/engine\/(?!verify\/search\/(?:diagnosis|report-card)\.ts$)(?!.*\.test\.ts$).*\.ts$/] },
    },
    execArgv: [LOAD_TYPESCRIPT],
    setupFiles: ["scripts/stryker/reset-mutant.mjs"],
    css: { include: [/\?raw$/] },
    isolate: false,
    cache: false,
    testTimeout: 60_000,
  },
});

/** The Vite settings that the site, the player and the development server share. */
import { join } from "node:path";
import globalData from "@csstools/postcss-global-data";
import react from "@vitejs/plugin-react";
import customMedia from "postcss-custom-media";
import { normalizePath, type UserConfig } from "vite";
import { recordPackages } from "../build/notices.ts";
import { ROOT } from "../lib/files.ts";
import { BROWSERS } from "./bundle.ts";
import { guestRuntime } from "./guest.ts";
import { workers } from "./workers.ts";

const ENGINE = `${normalizePath(join(ROOT, "engine"))}/`;

/** @param releases compiled in, because the page's policy does not let it ask the server */
export function baseConfig(layout: "page" | "frame", releases: readonly number[]): UserConfig {
  const breakpoints = join(ROOT, `app/shared/styles/breakpoints-${layout}.css`);
  return {
    root: ROOT,
    base: "./",
    define: {
      __REACT_DEVTOOLS_GLOBAL_HOOK__: "undefined",
      "import.meta.env.LOCKSTEP_RELEASES": JSON.stringify(releases),
    },
    css: { postcss: { plugins: [globalData({ files: [breakpoints] }), customMedia()] } },
    plugins: [react(), workers(), guestRuntime(), recordPackages()],
    build: {
      target: "es2022",
      cssTarget: BROWSERS,
      // build/budgets.ts checks the sizes that matter.
      chunkSizeWarningLimit: 2_000,
      reportCompressedSize: false,
      // The polyfill calls fetch, which the policy forbids.
      modulePreload: { polyfill: false },
      rolldownOptions: {
        // A sandbox's first picture imports panels that are lazy elsewhere, and they may share its chunk.
        checks: { pluginTimings: false, emptyImportMeta: false, ineffectiveDynamicImport: false },
        optimization: { inlineConst: { mode: "all", pass: 2 } },
        // Importing an engine module has no side effects, so unused ones are dropped.
        treeshake: { moduleSideEffects: (id) => !normalizePath(id).startsWith(ENGINE) },
      },
    },
  };
}

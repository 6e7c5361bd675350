/** Bundles one entry point into one file. */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import { recordPackages } from "../build/notices.mjs";
import { remove, ROOT, write } from "../lib/files.mjs";

/** The oldest browsers that the output is compiled for; docs/reference/platforms.md lists them for users. */
export const BROWSERS = ["chrome111", "edge111", "firefox121", "safari16.4", "ios16.4"];

/**
 * @param {string} entry relative to the repository
 * @param {"browser" | "node"} platform a classic script, or a module for Node
 * @param {{ shipped?: boolean }} [use] whether its packages need notices
 */
export async function bundle(entry, platform, { shipped = true } = {}) {
  const built = await build({
    configFile: false,
    root: ROOT,
    logLevel: "warn",
    plugins: shipped ? [recordPackages()] : [],
    ssr: { noExternal: true, external: shipped ? [] : ["react", "react-dom"] },
    build: {
      write: false,
      ...(!shipped && { minify: false }),
      ssr: platform === "node",
      target: "es2022",
      cssTarget: BROWSERS,
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: {
        input: join(ROOT, entry),
        // QuickJS's loader names its file by `import.meta`, but is given the bytes.
        checks: { pluginTimings: false, emptyImportMeta: false },
        treeshake: { moduleSideEffects: false },
        output: { format: platform === "node" ? "es" : "iife", codeSplitting: false },
      },
    },
  });
  if (!("output" in built)) throw new Error(`${entry} produced no output.`);
  return built.output[0];
}

/** @param {string} entry */
export async function bundleScript(entry) {
  return (await bundle(entry, "browser")).code;
}

/**
 * Imports project source that Node cannot load by itself: TypeScript, JSX and CSS.
 *
 * @param {string} entry
 */
export async function importSource(entry) {
  const file = join(ROOT, ".tmp", `${randomUUID()}.mjs`);
  write(file, (await bundle(entry, "node", { shipped: false })).code);
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    await remove(file);
  }
}

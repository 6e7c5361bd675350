/** Bundles entry points that are not pages. */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin, type Rolldown } from "vite";
import { recordPackages } from "../build/notices.ts";
import { remove, ROOT, write } from "../lib/files.ts";

/** The oldest browsers that the output is compiled for; docs/reference/platforms.md lists them for users. */
export const BROWSERS = ["chrome111", "edge111", "firefox121", "safari16.4", "ios16.4"];

interface Use {
  /** Whether its packages need notices. */
  readonly shipped?: boolean;
  readonly plugins?: Plugin[];
}

/**
 * Several entries share their common code as chunks. Code for Node keeps its names and lines, for stack traces.
 *
 * @param entries paths relative to the repository, by the names of their files
 * @param platform a classic script, or a module for Node
 */
export async function bundleChunks(
  entries: Readonly<Record<string, string>>,
  platform: "browser" | "node",
  { shipped = true, plugins = [] }: Use = {},
) {
  const built = await build({
    configFile: false,
    root: ROOT,
    logLevel: "warn",
    plugins: shipped ? [recordPackages(), ...plugins] : plugins,
    // The HPACK decoder depends on a copy of Node's own streams.
    ...(platform === "node" && { resolve: { alias: { "readable-stream": "node:stream" } } }),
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
        input: Object.fromEntries(Object.entries(entries).map(([name, path]) => [name, join(ROOT, path)])),
        // QuickJS's loader names its file by `import.meta`, but is given the bytes.
        checks: { pluginTimings: false, emptyImportMeta: false },
        // A stack trace needs only the names, and not a comment with its path around every module.
        experimental: { attachDebugInfo: "none" },
        treeshake: { moduleSideEffects: false },
        output: {
          format: platform === "node" ? "es" : "iife",
          codeSplitting: Object.keys(entries).length > 1,
          entryFileNames: "[name].mjs",
          chunkFileNames: "chunks/[name].mjs",
          // No later step bundles this output, so hints such as `@__PURE__` have no reader.
          comments: { jsdoc: false, annotation: false },
          ...(platform === "node" &&
            shipped && {
              minify: {
                compress: { keepNames: { function: true, class: true } },
                mangle: false,
                codegen: { removeWhitespace: false },
              },
            }),
          // Each worker keeps copies of its source, and a single wide character would double their size.
          ...(platform === "browser" &&
            shipped && {
              minify: { compress: true, mangle: true, codegen: { removeWhitespace: true, asciiOnly: true } },
            }),
        },
      },
    },
  });
  if (!("output" in built)) throw new Error(`${Object.values(entries).join(", ")} produced no output.`);
  return built.output;
}

export const bundle = async (entry: string, platform: "browser" | "node", use?: Use): Promise<Rolldown.OutputChunk> =>
  (await bundleChunks({ entry }, platform, use))[0];

export async function bundleScript(entry: string) {
  return (await bundle(entry, "browser")).code;
}

/** Imports source with JSX or CSS, which Node cannot load. Unlike Node, it also sees changes since the last import. */
export async function importSource(entry: string) {
  const file = join(ROOT, ".tmp", `${randomUUID()}.mjs`);
  write(file, (await bundle(entry, "node", { shipped: false })).code);
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    await remove(file);
  }
}

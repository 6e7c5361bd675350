/**
 * One configuration, two outputs: the site in several files, and with `--mode single` the frame and the talk as one each.
 *
 * Workers are classic and come from a blob, so that they run from file:// and in a sandboxed frame too, where a browser
 * refuses module workers and workers with a URL of their own. Each runs one of two programs, which the page holds as text.
 */
import { fileURLToPath } from "node:url";
import { minify } from "@swc/core";
import react from "@vitejs/plugin-react";
import { build, defineConfig, minifySync, type Plugin, Visitor } from "vite";
import { course } from "./.ci/course.ts";
import { listPages } from "./.ci/list.mjs";
import { indexLocks } from "./.ci/locks.mjs";
import { keptReleases } from "./.ci/releases.mjs";
import { cases } from "./.ci/single/cases.ts";
import { pack, SINGLE_OUTPUT } from "./.ci/single/pack.ts";
import { stageStyles } from "./.ci/stage-styles.ts";

const ALWAYS = [
  "default-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "img-src 'self' data:",
  "worker-src blob:",
];

export default defineConfig(({ command, mode }) => {
  indexLocks();
  const single = mode === "single";
  return {
    base: "./",
    define: {
      __REACT_DEVTOOLS_GLOBAL_HOOK__: "undefined", // its developer tools are left out
      // Which older engines have their page in this build. The page cannot ask: its policy lets nothing be fetched.
      "import.meta.env.LOCKSTEP_RELEASES": JSON.stringify(command === "build" ? keptReleases() : []),
    },
    css: { modules: command === "build" ? { generateScopedName: shortNames() } : {} },
    plugins: [
      react(),
      course(),
      stageStyles(single),
      listPages(),
      classNamesByName(),
      workerProgram("program"),
      workerProgram("program-systems"),
      ...(single ? [cases(), pack(ALWAYS)] : [contentSecurityPolicy()]),
    ],
    build: {
      target: "es2022",
      emptyOutDir: !single,
      cssCodeSplit: !single,
      assetsInlineLimit: single ? Number.MAX_SAFE_INTEGER : 4_096,
      chunkSizeWarningLimit: 2_000, // in kB, unpacked; .ci/build.mjs looks at what counts
      rolldownOptions: {
        ...(single && { input: "app/embed/main.ts", platform: "browser" }),
        checks: { pluginTimings: false, emptyImportMeta: false }, // only preloading reads it, and one file has none
        optimization: { inlineConst: { mode: "all", pass: 2 } },
        // The engine's modules do nothing by being imported: those that only give types away are left out.
        treeshake: { moduleSideEffects: (id) => !id.includes("/engine/") },
        // What is needed at first packs better as one file than as several.
        output: single ? SINGLE_OUTPUT : { codeSplitting: { groups: [{ name: "first", tags: ["$initial"] }] } },
      },
      copyPublicDir: !single,
      modulePreload: {
        polyfill: false, // it would fetch, and every browser that we name knows modulepreload
      },
    },
  };
});

/**
 * A style sheet's class names are looked up one by one, `css["name"]`: as names of a namespace the bundler puts each in
 * its place, and the table of all is left out. The sheet itself stays.
 */
function classNamesByName(): Plugin[] {
  return [
    {
      name: "class-names-by-name",
      apply: "build",
      transform: {
        filter: { id: /\/app\/.*\.tsx?$/ },
        handler: (code) => code.replace(/import (\w+) from ("[^"]+\.module\.css")/g, "import * as $1 from $2"),
      },
    },
    {
      name: "class-names-by-name:sheets",
      apply: "build",
      enforce: "post",
      transform: {
        filter: { id: /\.module\.css$/ },
        handler: (code) => ({ code, map: null, moduleSideEffects: "no-treeshake" }),
      },
    },
  ];
}

/** Class names as short as can be told apart: a hash in each would be a thousand bytes that no packing makes smaller. */
function shortNames(): (name: string, file: string) => string {
  const names = new Map<string, string>();
  return (name, file) => {
    const short = names.get(`${file} ${name}`) ?? `_${names.size.toString(36)}`;
    names.set(`${file} ${name}`, short);
    return short;
  };
}

/** Workers carry commands out. The ranges, campaign rows and words in their entries are others' business, and stay behind. */
function deedsOnly(): Plugin {
  const kept = new Set(["check", "carryOut", "notes"]);
  return {
    name: "deeds-only",
    transform: {
      filter: { id: /\/engine\/sim\/commands\// },
      handler(code) {
        const pieces: string[] = [];
        let from = 0;
        new Visitor({
          ObjectExpression({ properties, start, end }) {
            const nameOf = (field: (typeof properties)[number]): string =>
              field.type === "Property" && field.key.type === "Identifier" ? field.key.name : "";
            if (!properties.map(nameOf).includes("carryOut")) return;
            const deed = properties.filter((field) => kept.has(nameOf(field)));
            pieces.push(code.slice(from, start), `{${deed.map((field) => code.slice(field.start, field.end)).join()}}`);
            from = end;
          },
        }).visit(this.parse(code));
        return { code: pieces.join("") + code.slice(from), map: null };
      },
    },
  };
}

/** `virtual:worker-…`: a program of workers, bundled into one classic script, as a string. */
function workerProgram(program: "program" | "program-systems"): Plugin {
  const name = `virtual:worker-${program}`;
  const resolved = `\0${name}`;
  const entry = fileURLToPath(new URL(`engine/worker/${program}.ts`, import.meta.url));
  return {
    name: `worker-${program}`,
    resolveId: (id) => (id === name ? resolved : null),
    async load(id) {
      if (id !== resolved) return null;
      const built = await build({
        configFile: false,
        logLevel: "warn",
        plugins: [deedsOnly()],
        build: {
          write: false,
          target: "es2022",
          rolldownOptions: { input: entry, output: { format: "iife", codeSplitting: false } },
          modulePreload: false,
        },
      });
      if (!("output" in built)) throw new Error("the worker's program was not built");
      const [chunk] = built.output;
      // What has no file of its own is made by the bundler.
      for (const file of Object.keys(chunk.modules)) if (!file.startsWith("\0")) this.addWatchFile(file);
      // A second minifier finds another half kilobyte. Functions stay as they are: inlined, they pack worse.
      const compress = { passes: 2, inline: 0, reduce_funcs: false } as const;
      const { code } = await minify(chunk.code, { ecma: 2022, compress, mangle: true });
      // The page's own has the last word: spelt alike, the two pack better together.
      return `export default ${JSON.stringify(minifySync(`${program}.js`, code).code)};`;
    },
  };
}

/**
 * Puts the policy into the built page; the development server goes without, since it needs inline scripts.
 *
 * The site's scripts are its own files; the single file's are named by their hashes. Workers are blobs that the page
 * makes, and inherit the policy. There is no connect-src: nothing is sent anywhere, and nothing fetched.
 */
function contentSecurityPolicy(): Plugin {
  return {
    name: "content-security-policy",
    apply: "build",
    enforce: "post",
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type !== "asset" || !file.fileName.endsWith(".html")) continue;
          const html = String(file.source);
          const policy = [...ALWAYS, "script-src 'self'", "style-src 'self'", "frame-src 'self'"].join("; ");
          const meta = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
          const charset = /<meta charset="?utf-8"?\s*\/?>/i; // first of all, and the policy next
          if (!charset.test(html)) throw new Error(`${file.fileName} names no charset to put the policy after`);
          file.source = html.replace(charset, (found) => `${found}\n    ${meta}`);
        }
      },
    },
  };
}

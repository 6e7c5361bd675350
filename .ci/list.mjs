/**
 * The built pages: `stories/`, `story/ID/` and `404.html`, which `app/list` draws from the engine's runs.
 *
 * Running every story takes some seconds, so what came of them is kept under the hash of the program that ran them.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { answer, fileAt } from "../bin/server.mjs";
import { indexLocks } from "./locks.mjs";
import { ROOT, run } from "./programs.mjs";
import { sourceHash } from "./releases.mjs";

const KEPT = join(ROOT, ".tmp/list");

/** @typedef {(index: string) => ReadonlyMap<string, string>} Pages from the site's index.html to the files, by path */

/** @returns {Promise<Pages>} */
export async function preparePages() {
  indexLocks();
  const hadMode = "NODE_ENV" in process.env;
  const [outcomes, script, program] = await Promise.all([
    runStories(),
    bundle("app/list/browser/start.ts", false),
    nodeProgram("app/list/pages.tsx"),
  ]);
  /** @type {typeof import("../app/list/pages.tsx")} */
  const { pagesOf } = await import(pathToFileURL(program).href);
  // Vite has set it, and what is started after a build, such as tests or npm, would inherit it.
  if (!hadMode) delete process.env["NODE_ENV"];
  return (index) => pagesOf(outcomes, { index, script, hash: sourceHash });
}

/**
 * @param {string} site the folder of a built site
 * @param {Pages} pages
 */
export function writePages(site, pages) {
  for (const [path, text] of pages(readFileSync(join(site, "index.html"), "utf8"))) write(join(site, path), text);
}

/**
 * Vite's servers answer as `npx lockstep` does. That of the sources makes the pages when one is asked for.
 *
 * @returns {import("vite").Plugin}
 */
export function listPages() {
  /** @type {Promise<ReadonlyMap<string, string>> | null} */
  let made = null;
  return {
    name: "list-pages",
    watchChange(file) {
      if (!file.includes("/.tmp/")) made = null;
    },
    configureServer(server) {
      const index = () => server.transformIndexHtml("/", readFileSync(join(ROOT, "index.html"), "utf8"));
      server.middlewares.use(({ url = "/" }, response, next) => {
        if (!/^\/stor(?:y|ies)(?:[/?]|$)/.test(url)) return next();
        made ??= preparePages().then(async (pages) => pages(await index()));
        made
          .then((files) => answer((path) => files.get(path), url, response))
          .catch((error) => response.writeHead(500).end(String(error)));
      });
    },
    configurePreviewServer({ config, middlewares }) {
      const read = (/** @type {string} */ path) => {
        const file = join(config.root, config.build.outDir, join("/", path));
        return existsSync(file) && statSync(file).isFile() ? readFileSync(file) : undefined;
      };
      middlewares.use(({ url = "/" }, response, next) =>
        read(fileAt(url)) === undefined ? answer(read, url, response) : next(),
      );
    },
  };
}

async function runStories() {
  const program = await nodeProgram("engine/cli/outcomes.ts");
  const [file, unfinished] = [`${program}.json`, `${program}.${process.hrtime.bigint()}`];
  if (!existsSync(file)) {
    const { code, output } = await run(process.execPath, [program, unfinished], { output: "keep" });
    if (code !== 0) throw new Error(`the stories could not be run:\n${output}`);
    renameSync(unfinished, file);
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

/**
 * @param {string} entry
 * @returns {Promise<string>} a file that is named by what it holds
 */
async function nodeProgram(entry) {
  const code = await bundle(entry, true);
  const file = join(KEPT, `${createHash("sha256").update(code).digest("hex").slice(0, 16)}.mjs`);
  if (!existsSync(file)) write(file, code);
  return file;
}

/**
 * @param {string} entry
 * @param {boolean} forNode
 */
async function bundle(entry, forNode) {
  const { build } = await import("vite");
  const built = await build({
    configFile: false,
    root: ROOT,
    logLevel: "warn",
    ssr: { noExternal: true, external: ["react", "react-dom"] },
    build: {
      write: false,
      ssr: forNode,
      target: "es2022",
      modulePreload: false,
      rolldownOptions: {
        input: join(ROOT, entry),
        checks: { pluginTimings: false },
        treeshake: { moduleSideEffects: false },
        output: { format: forNode ? "es" : "iife", codeSplitting: false },
      },
    },
  });
  if (!("output" in built)) throw new Error(`${entry} was not built`);
  return built.output[0].code;
}

/**
 * @param {string} file
 * @param {string} text
 */
function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

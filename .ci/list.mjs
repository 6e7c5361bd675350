/** The built pages: `stories/`, `story/ID/`, `compare/` and `404.html`, which `app/list` draws from the engine's runs. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { answer, fileAt } from "../bin/server.mjs";
import { bundle, lastResult, nodeProgram, resultOf, write } from "./bundled.mjs";
import { indexLocks } from "./locks.mjs";
import { ROOT } from "./programs.mjs";
import { sourceHash } from "./releases.mjs";

/** @typedef {(index: string) => ReadonlyMap<string, string>} Pages from the site's index.html to the files, by path */

/**
 * @param {string} [url] where the site will stand: then its pages have previews
 * @returns {Promise<Pages>}
 */
export async function preparePages(url) {
  indexLocks();
  const hadMode = "NODE_ENV" in process.env;
  const [outcomes, script, program] = await Promise.all([
    resultOf("engine/cli/outcomes.ts"),
    bundle("app/list/browser/start.ts", false),
    nodeProgram("app/list/pages.tsx"),
  ]);
  /** @type {typeof import("../app/list/pages.tsx")} */
  const { pagesOf } = await import(pathToFileURL(program).href);
  // Vite has set it, and what is started after a build, such as tests or npm, would inherit it.
  if (!hadMode) delete process.env["NODE_ENV"];
  return (index) => {
    const site = { index, script, hash: sourceHash, url };
    return new Map(lastResult("pages", [program, outcomes, site], () => [...pagesOf(outcomes, site)]));
  };
}

/**
 * @param {string} site the folder of a built site
 * @param {Pages} pages
 */
export async function writePages(site, pages) {
  const files = [...pages(readFileSync(join(site, "index.html"), "utf8"))];
  const previews = files.filter(([path]) => path.endsWith(".png"));
  for (const [path, text] of files) if (!path.endsWith(".png")) write(join(site, path), text);
  if (previews.length > 0) await (await import("./raster.mjs")).writePreviews(site, previews);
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
        if (!/^\/(?:story|stories|compare)(?:[/?]|$)/.test(url)) return next();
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

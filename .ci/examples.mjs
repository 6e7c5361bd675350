/**
 * `examples/` of the built site, each made by its real tool. In their sources `PASTE kind story` stands where a writer
 * pastes the Embed dialog's line.
 */
import { createHash } from "node:crypto";
import { cpSync, existsSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { nodeProgram, resultOf, write } from "./bundled.mjs";
import { giveUp, ROOT, runPackage } from "./programs.mjs";

/** Tools want absolute addresses. They get these, which are then made relative: the site may stand anywhere. */
const SITE = "https://site.invalid/";
const BASE = "/base.invalid/";

/** @param {string} site */
export async function writeExamples(site) {
  const source = await sources();
  /** @type {(path: string, text: string) => void} */
  const put = (path, text) => write(join(site, "examples", path), text.replaceAll(SITE, "../../"));
  for (const path of ["index.html", "page.css", "article/index.html", "deck/index.html", "sdk/index.html"])
    put(path, source(path));
  put("mdx/index.html", source("mdx/index.html").replace("CONTENT", await fromMdx(source("mdx/page.mdx"))));
  for (const [path, text] of await fromVitePress(source)) put(`vitepress/${path}`, text);
  for (const name of ["dist/reveal.js", "dist/reveal.css", "LICENSE"])
    cpSync(join(ROOT, "node_modules/reveal.js", name), join(site, "examples/deck/reveal", name.replace("dist/", "")));
}

async function sources() {
  /** @type {typeof import("../app/snippet/lines.ts")} */
  const { lineFor } = await import(pathToFileURL(await nodeProgram("app/snippet/lines.ts")).href);
  /** @type {readonly import("../engine/outcomes.ts").StoryOutcome[]} */
  const stories = await resultOf("engine/cli/outcomes.ts");
  return (/** @type {string} */ path) =>
    readFileSync(join(ROOT, "examples/embed", path), "utf8").replaceAll(/PASTE (\S+) (\S+)/g, (_, kind, story) => {
      const title =
        stories.find(({ id }) => id === story)?.script.title[0] ?? giveUp(`examples/embed/${path}: no story ${story}`);
      return lineFor(kind, { site: SITE, title: title.replaceAll("\n", " "), lang: "en", named: { story } });
    });
}

/** @param {string} text */
async function fromMdx(text) {
  const [{ evaluate }, runtime, { renderToStaticMarkup }] = await Promise.all([
    import("@mdx-js/mdx"),
    import("react/jsx-runtime"),
    import("react-dom/server"),
  ]);
  return renderToStaticMarkup((await evaluate(text, runtime)).default({}));
}

/**
 * It takes seconds, so it is kept under the hash of what goes in.
 *
 * @param {(path: string) => string} source
 */
async function fromVitePress(source) {
  const files = new Map(["index.md", ".vitepress/theme/index.js"].map((path) => [path, source(`vitepress/${path}`)]));
  const hash = createHash("sha256").update(readFileSync(join(ROOT, "node_modules/vitepress/package.json")));
  const folder = join(
    ROOT,
    ".tmp/vitepress",
    hash
      .update([...files].join())
      .digest("hex")
      .slice(0, 16),
  );
  const built = join(folder, "built");
  if (!existsSync(built)) {
    for (const [path, text] of files) write(join(folder, path), text);
    const { code, output } = await runPackage("vitepress/bin/vitepress.js", ["build", folder, "--base", BASE], {
      output: "keep",
    });
    if (code !== 0) throw new Error(`VitePress failed:\n${output}`);
    renameSync(join(folder, ".vitepress/dist"), built);
  }
  const movable = (/** @type {string} */ path) =>
    readFileSync(join(built, path), "utf8")
      .replaceAll(`"${BASE}"`, path.endsWith(".js") ? '(new URL(".",location).pathname)' : '"./"')
      .replaceAll(BASE, "./");
  const paths = readdirSync(built, { recursive: true, encoding: "utf8" }).filter((path) =>
    /index\.html$|\.(?:js|css)$/.test(path),
  );
  return new Map(paths.map((path) => [path, movable(path)]));
}

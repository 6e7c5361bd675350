/** Size budgets of the built site. pako compresses the same on every Node version, which Node's own zlib does not. */
import { readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { runInNewContext } from "node:vm";
import { gzip } from "pako";
import { STANDALONE_BYTES_MAX } from "../../app/features/export/standalone-page.ts";
import type { Manifest } from "../../app/shared/player/manifest.ts";
import { listFiles, readText } from "../lib/files.ts";
import { standaloneSizes } from "./standalone-size.ts";

export async function measureBudgets(site: string): Promise<{ line: string; exceeded: boolean }[]> {
  /** The lessons share most of their files. */
  const sizes = new Map<string, number>();
  const compressed = (file: string) => {
    const size = sizes.get(file) ?? gzip(readFileSync(file), { level: 9 }).length;
    sizes.set(file, size);
    return size;
  };
  const current = listFiles(site).filter((name) => !/^v\d+\/|\/preview\.[\w-]+\.png$/.test(name));
  return [
    budget("The home page's initial scripts, gzip", initialScripts(site, "index.html").map(compressed), 240_000),
    budget("Largest lesson before it moves, gzip", [largestLesson(site, compressed)], 340_000),
    budget("Learn, gzip", [compressed(join(site, "stories/index.html"))], 175_000),
    budget("lockstep.js, gzip", [compressed(join(site, "lockstep.js"))], 6_000),
    budget("Largest hosted embed before it plays, gzip", largestEmbed(site, compressed), 345_000),
    budget("Largest standalone file", [Math.max(...(await standaloneSizes(site)))], STANDALONE_BYTES_MAX),
    budget(
      "Site without older engines and previews",
      current.map((name) => statSync(join(site, name)).size),
      62_000_000,
    ),
  ];
}

export function commandsBudget(folder: string) {
  const bundles = listFiles(folder).filter((name) => name.endsWith(".mjs"));
  return budget(
    "Node bundles",
    bundles.map((name) => statSync(join(folder, name)).size),
    6_000_000,
  );
}

function budget(name: string, sizes: readonly number[], limit: number) {
  if (sizes.length === 0) throw new Error(`${name}: no file was found.`);
  const bytes = sizes.reduce((sum, size) => sum + size);
  return {
    line: `${name}: ${bytes.toLocaleString("en-US")} of ${limit.toLocaleString("en-US")} bytes`,
    exceeded: bytes > limit,
  };
}

function namedFiles(site: string, page: string, extension: "js" | "css") {
  const html = readText(site, page).replaceAll(/<noscript>.*?<\/noscript>/gs, "");
  const named = html.matchAll(new RegExp(`(?:src|href)="(\\.[^"?]+\\.${extension})["?]`, "g"));
  return [...named].map(([, path = ""]) => join(site, page, "..", path));
}

/** The scripts that a page names, and their static imports. */
function initialScripts(site: string, page: string) {
  const found = new Set(namedFiles(site, page, "js"));
  for (const path of found)
    for (const [, name = ""] of readText(path).matchAll(
      /(?:^|[;}\n])import(?:[^"'();]*?from)?\s*["']\.\/([^"']+\.js)["']/g,
    ))
      found.add(join(path, "..", name));
  return [...found];
}

/** The files that a lesson's page loads before it moves. A browser test checks that it waits for no others. */
export function lessonFiles(site: string, page: string) {
  return [join(site, page), ...new Set(namedFiles(site, page, "css")), ...initialScripts(site, page)];
}

/** The paths of the lessons' pages, in both languages. */
function lessonPages(site: string) {
  const ids = listFiles(join(site, "replays")).map((replay) => basename(replay, ".js"));
  return ids.filter((id) => !isSlider(id)).flatMap((id) => [`story/${id}/index.html`, `story/${id}/zh.html`]);
}

function largestLesson(site: string, sizeOf: (file: string) => number) {
  const totalOf = (page: string) => {
    // One of these is shown until the scripts arrive.
    const folder = join(site, page, "..");
    const named = (kind: string) => listFiles(folder).filter((name) => name.startsWith(`${kind}.`));
    const images = named("opening").length > 0 ? named("opening") : named("poster");
    const image = Math.max(...images.map((name) => sizeOf(join(folder, name))));
    return lessonFiles(site, page).reduce((sum, file) => sum + sizeOf(file), image);
  };
  return Math.max(...lessonPages(site).map(totalOf));
}

/**
 * The sizes of the files that `<lockstep-story>` loads for the built-in story that needs the most. A browser test
 * checks that it loads no others.
 */
function largestEmbed(site: string, sizeOf: (file: string) => number) {
  const size = (path: string) => sizeOf(join(site, path));
  const { main, lazyBlocksOf } = embedBlocks(site);
  const stories = listFiles(join(site, "replays")).map((replay) => {
    const id = basename(replay, ".js");
    const posters = isSlider(id) ? [] : listFiles(join(site, "story", id)).filter((name) => name.startsWith("poster."));
    const poster = Math.max(0, ...posters.map((name) => size(`story/${id}/${name}`)));
    return lazyBlocksOf(id).reduce((sum, path) => sum + size(path), poster);
  });
  return [...["lockstep.js", "player/here.gif", "player.html", main].map(size), Math.max(...stories)];
}

const isSlider = (id: string) => id.startsWith("control-");

/** The paths of the blocks that an embed loads before it plays, according to the player's graph of chunks. */
export function embedBlocks(site: string) {
  const { chunks, version }: Manifest = runInNewContext(readText(site, "player/manifest.js"), { self: {} });
  const pathOf = (block: string | undefined) => `player/${block}.${version}.js`;
  const main = pathOf("main");
  /** @param id a story's or a slider's */
  function lazyBlocksOf(id: string) {
    const parts = [`story:${id}`, ...(isSlider(id) ? ["control"] : [])];
    const loaded = new Set(Object.keys(chunks).filter((name) => parts.includes(chunks[name]?.part ?? "")));
    for (const name of loaded) for (const imported of chunks[name]?.imports ?? []) loaded.add(imported);
    return [...new Set([...loaded].map((name) => pathOf(chunks[name]?.block)))].filter((path) => path !== main);
  }
  return { main, lazyBlocksOf };
}

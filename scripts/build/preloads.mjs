/** A page would ask for the files of its route or its lesson only after its own have run. So its head names them. */
import { digest } from "../lib/files.mjs";
import { bundleScript, importSource } from "../vite/bundle.mjs";
import { withScriptBefore } from "../vite/policy.mjs";
import { LAYER_VIEWS, replayQuery } from "../vite/story-data.mjs";
import { hashSources } from "./sources.mjs";

/** A story's page shares this chunk with index.html, so the manifest has only its file's name. */
const STORY_CHUNK = "_main-";
const LESSON_WORDS = { en: [], "zh-CN": ["app/pages/story/chinese.ts"] };
/** The worker of each opening. */
const WORKERS = {
  home: "program-etcd",
  locks: "program-etcd",
  raft: "program",
  etcd: "program-etcd-console",
  "etcd-stack": "program-etcd-console",
};
const CONNECTOR = "_connect-program-";
const TOKENS = "app/views/live/stack/picture/overlay.tsx";
const SHEET_TAG = /<link rel="stylesheet"[^>]*>/g;
const PRELOAD_TAG = /\s*<link rel="modulepreload"[^>]*href="([^"]+)">/g;

/**
 * Hands the requests for scripts to `app/pages/home/head.ts`, and tells it the files of each route.
 *
 * @param {string} index
 * @param {import("vite").Manifest} manifest
 * @returns {Promise<{ html: string, data: import("../../app/pages/home/head.ts").HeadData }>}
 */
export async function withPreloads(index, manifest) {
  /** @type {typeof import("./stills/format.ts")} */
  const { isStillName, windowsToDraw } = await importSource("scripts/build/stills/format.ts");
  const version = digest(JSON.stringify([manifest, hashSources(["app/pages/home", "scripts/build"])])).slice(0, 8);
  const openings = Object.entries(WORKERS).map(([name, worker]) => {
    const files = name === "home" ? [] : filesBeyond(index, manifest, [`app/pages/home/first/${name}.ts`]);
    const program = Object.keys(manifest).find((key) => key.endsWith(`virtual:worker-${worker}`)) ?? worker;
    const needs = [program, CONNECTOR, ...(isStillName(name) ? [TOKENS] : [])];
    const engine = filesBeyond(index + files.join(), manifest, needs);
    const stills = isStillName(name) ? { version, name, windows: windowsToDraw(name) } : undefined;
    return [name, { files, engine, stills }];
  });
  /** @type {typeof import("../../engine/story/catalog.ts")} */
  const { NARRATED_STORIES } = await importSource("engine/story/catalog.ts");
  const data = {
    replays: { ids: NARRATED_STORIES.map(({ id }) => id), query: replayQuery() },
    scripts: [...index.matchAll(PRELOAD_TAG)].map(([, href = ""]) => href),
    routes: { ...Object.fromEntries(openings), story: { files: filesBeyond(index, manifest, [STORY_CHUNK]) } },
  };
  const sheet = '<link rel="stylesheet"';
  const table = `<script type="application/json" id="files">${JSON.stringify(data)}</script>`;
  // A script that follows a style sheet would wait for it, so the sheets come last and are only requested before.
  const early = [...index.matchAll(SHEET_TAG)].map(([tag]) => tag.replace('"stylesheet"', '"preload" as="style"'));
  const bare = index.replaceAll(PRELOAD_TAG, "").replace(sheet, () => early.join("") + table + sheet);
  return { html: withScriptBefore(bare, await bundleScript("app/pages/home/head.ts"), sheet), data };
}

/**
 * The replay, the stages and the words that each lesson's first picture waits for. The page's own scripts contain the
 * drawing and the English words.
 *
 * @param {string} template
 * @param {import("vite").Manifest} manifest
 * @param {readonly import("./story-data.ts").BuiltReplay[]} replays
 * @returns {Promise<Map<string, string[]>>} URLs from the site's root, by the path of the lesson's page
 */
export async function lessonPreloads(template, manifest, replays) {
  /** @type {typeof import("../../app/views/story/layers.ts")} */
  const { allLayersOf } = await importSource("app/views/story/layers.ts");
  /** @type {typeof import("../../app/shared/url/site.ts")} */
  const { storyPath } = await importSource("app/shared/url/site.ts");
  const query = replayQuery();
  return new Map(
    replays.flatMap(({ story }) => {
      const replay = `replays/${story.id}.js${query}`;
      const stages = allLayersOf(story).flatMap((layers) => (layers === "drawing" ? [] : LAYER_VIEWS[layers]));
      return Object.entries(LESSON_WORDS).map(([lang, words]) => [
        storyPath(story.id, lang),
        [replay, ...filesBeyond(template, manifest, [...stages, ...words])],
      ]);
    }),
  );
}

/**
 * The scripts and styles of these modules and their static imports, without those that the page already names. A still
 * applies the styles in this order, so each follows those of its imports, as it does when Vite loads them.
 *
 * @param {string} page
 * @param {import("vite").Manifest} manifest
 * @param {readonly string[]} modules the manifest's keys, or their beginnings
 */
function filesBeyond(page, manifest, modules) {
  const seen = new Set();
  /** @type {(key: string) => string[]} */
  const filesOf = (key) => {
    const chunk = manifest[key];
    if (chunk === undefined) throw new Error(`The build has no chunk for ${key}.`);
    if (seen.has(key)) return [];
    seen.add(key);
    return [chunk.file, ...(chunk.imports ?? []).flatMap(filesOf), ...(chunk.css ?? [])];
  };
  const keyOf = (/** @type {string} */ module) =>
    module in manifest ? module : (Object.keys(manifest).find((key) => key.startsWith(module)) ?? module);
  return [...new Set(modules.map(keyOf).flatMap(filesOf))].filter((file) => !page.includes(file));
}

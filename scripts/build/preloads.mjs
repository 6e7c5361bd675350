/** A page would ask for the files of its route or its lesson only after its own have run. So its head names them. */
import { importSource } from "../vite/bundle.mjs";
import { withScriptBefore } from "../vite/policy.mjs";
import { LAYER_VIEWS, replayQuery } from "../vite/story-data.mjs";

/** A story's page shares this chunk with index.html, so the manifest has only its file's name. */
const STORY_CHUNK = "_main-";
const LESSON_WORDS = { en: [], "zh-CN": ["app/pages/story/chinese.ts"] };
const HOME_ENGINE = "virtual:worker-program-etcd";

/**
 * The network would be idle while the home page's scripts run, but an earlier request for the engine would delay them.
 * So the engine is requested when only one script is left. The build copies this function's source into the page.
 *
 * @param {string} href
 */
function preloadEngine(href) {
  const scripts = document.querySelectorAll("link[rel=modulepreload]");
  let left = scripts.length;
  const onLoad = () => {
    left -= 1;
    if (left !== 1) return;
    document.head.append(
      Object.assign(document.createElement("link"), { rel: "modulepreload", crossOrigin: "", href }),
    );
  };
  for (const script of scripts) script.addEventListener("load", onLoad);
}

/**
 * Adds a script that asks for the route's files at once. It follows the page's own scripts, which are the largest.
 *
 * @param {string} index
 * @param {import("vite").Manifest} manifest
 */
export async function withPreloads(index, manifest) {
  /** @type {typeof import("../../app/pages/home/first/route.ts")} */
  const { FIRST_NAMES, sandboxRoute } = await importSource("app/pages/home/first/route.ts");
  const filesOf = (/** @type {string} */ module) => filesBeyond(index, manifest, [module]).join(" ");
  const sandboxes = FIRST_NAMES.map((name) => [name, filesOf(`app/pages/home/first/${name}.ts`)]);
  const files = JSON.stringify({ story: filesOf(STORY_CHUNK), ...Object.fromEntries(sandboxes) });
  const route = `(query=>query.has("story")?"story":(${String(sandboxRoute)})(query))(new URLSearchParams(location.search))`;
  const link = '{...(file.endsWith(".css")?{rel:"preload",as:"style"}:{rel:"modulepreload"}),crossOrigin:"",href:file}';
  const engine = Object.entries(manifest).find(([key]) => key.endsWith(HOME_ENGINE))?.[1].file;
  if (engine === undefined) throw new Error(`The build has no chunk for ${HOME_ENGINE}.`);
  const script =
    `if(location.search+location.hash==="")(${String(preloadEngine)})("${engine}");` +
    `for(const file of ${files}[${route}]?.split(" ")??[])` +
    `document.head.append(Object.assign(document.createElement("link"),${link}))`;
  return withScriptBefore(index, script, '<link rel="stylesheet"');
}

/**
 * The replay, the stages and the words that each lesson's first picture waits for. The page's own scripts contain the
 * first lesson's replay, the drawing and the English words.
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
    replays.flatMap(({ story }, i) => {
      const replay = i === 0 ? [] : [`replays/${story.id}.js${query}`];
      const stages = allLayersOf(story).flatMap((layers) => (layers === "drawing" ? [] : LAYER_VIEWS[layers]));
      return Object.entries(LESSON_WORDS).map(([lang, words]) => [
        storyPath(story.id, lang),
        [...replay, ...filesBeyond(template, manifest, [...stages, ...words])],
      ]);
    }),
  );
}

/**
 * The scripts and styles of these modules and their static imports, without those that the page already names.
 *
 * @param {string} page
 * @param {import("vite").Manifest} manifest
 * @param {readonly string[]} modules the manifest's keys, or their beginnings
 */
function filesBeyond(page, manifest, modules) {
  const keys = new Set(modules.map((module) => Object.keys(manifest).find((key) => key.startsWith(module)) ?? module));
  for (const key of keys) for (const imported of manifest[key]?.imports ?? []) keys.add(imported);
  const needed = [...keys].flatMap((key) => {
    const chunk = manifest[key];
    if (chunk === undefined) throw new Error(`The build has no chunk for ${key}.`);
    return [chunk.file, ...(chunk.css ?? [])];
  });
  return [...new Set(needed)].filter((file) => !page.includes(file));
}

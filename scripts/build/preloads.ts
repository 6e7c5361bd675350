/** A page would ask for the files of its route or its lesson only after its own have run. So its head names them. */
import type { Manifest } from "vite";
import type { HeadData } from "../../app/pages/home/head.ts";
import { windowsToDraw } from "../../app/pages/home/still/drawn-windows.ts";
import { isStillName } from "../../app/pages/home/still/windows.ts";
import type { Preloads } from "../../app/pages/learn/pages.tsx";
import { storyPath } from "../../app/shared/url/site.ts";
import { digest } from "../lib/files.ts";
import { bundleScript } from "../vite/bundle.ts";
import { withScriptBefore } from "../vite/policy.ts";
import { LAYER_VIEWS, replayQuery } from "../vite/story-data.ts";
import { LESSON_NEEDS } from "./lesson-needs.ts";
import { hashSources } from "./sources.ts";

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
const TOKENS = "app/views/live/stack/frame/overlay.tsx";
const SHEET_TAG = /<link rel="stylesheet"[^>]*>/g;
const PRELOAD_TAG = /\s*<link rel="modulepreload"[^>]*href="([^"]+)">/g;

/** Hands the requests for scripts to `app/pages/home/head.ts`, and tells it the files of each route. */
export async function withPreloads(index: string, manifest: Manifest): Promise<{ html: string; data: HeadData }> {
  const version = digest(JSON.stringify([manifest, hashSources(["app/pages/home", "scripts/build"])])).slice(0, 8);
  const openings = Object.entries(WORKERS).map(([name, worker]) => {
    const files = name === "home" ? [] : filesBeyond(index, manifest, [`app/pages/home/first/${name}.ts`]);
    const program = Object.keys(manifest).find((key) => key.endsWith(`virtual:worker-${worker}`)) ?? worker;
    const needs = [program, CONNECTOR, ...(isStillName(name) ? [TOKENS] : [])];
    const engine = filesBeyond(index + files.join(), manifest, needs);
    const stills = isStillName(name) ? { version, name, windows: windowsToDraw(name) } : undefined;
    return [name, { files, engine, stills }];
  });
  const story = { files: filesBeyond(index, manifest, [STORY_CHUNK]) };
  const data = {
    lessons: lessonTable(index + story.files.join(), manifest),
    scripts: [...index.matchAll(PRELOAD_TAG)].map(([, href = ""]) => href),
    routes: { ...Object.fromEntries(openings), story },
  };
  const sheet = '<link rel="stylesheet"';
  const table = `<script type="application/json" id="files">${JSON.stringify(data)}</script>`;
  // A script that follows a style sheet would wait for it, so the sheets come last and are only requested before.
  const early = [...index.matchAll(SHEET_TAG)].map(([tag]) => tag.replace('"stylesheet"', '"preload" as="style"'));
  const bare = index.replaceAll(PRELOAD_TAG, "").replace(sheet, () => early.join("") + table + sheet);
  return { html: withScriptBefore(bare, await bundleScript("app/pages/home/head.ts"), sheet), data };
}

/** A page's own scripts contain the drawing. */
const stagesOf = (layers: readonly (keyof typeof LAYER_VIEWS)[]): string[] =>
  layers.flatMap((name) => (name === "drawing" ? [] : LAYER_VIEWS[name]));

/** @param page names the files that are loaded anyway */
function lessonTable(page: string, manifest: Manifest): HeadData["lessons"] {
  const stages = LESSON_NEEDS.map(({ layers }) => filesBeyond(page, manifest, stagesOf(layers)));
  const files = [...new Set(stages.flat())];
  const rows = LESSON_NEEDS.map(({ id, engine }, i) => [
    id,
    { stage: stages[i]?.map((file) => files.indexOf(file)), engine },
  ]);
  return { byId: Object.fromEntries(rows), files, query: replayQuery() };
}

/**
 * The replay, the stages and the words that each lesson's first picture waits for, and its engine. The page's own
 * scripts are named again, because only a link says when its file has arrived.
 *
 * @returns by the path of the lesson's page
 */
export function lessonPreloads(template: string, manifest: Manifest): Map<string, Preloads> {
  const query = replayQuery();
  const own = template.match(/(?<=<script type="module"[^>]* src="\.\/)[^"]+/g) ?? [];
  return new Map(
    LESSON_NEEDS.flatMap(({ id, layers, engine }) =>
      Object.entries(LESSON_WORDS).map(([lang, words]) => [
        storyPath(id, lang),
        {
          files: [
            ...own,
            `replays/${id}.js${query}`,
            ...filesBeyond(template, manifest, [...stagesOf(layers), ...words]),
          ],
          engine: engine && `engines/${engine}.js${query}`,
        },
      ]),
    ),
  );
}

/**
 * The scripts and styles of these modules and their static imports, without those that the page already names. A still
 * applies the styles in this order, so each follows those of its imports, as it does when Vite loads them.
 *
 * @param modules the manifest's keys, or their beginnings
 */
function filesBeyond(page: string, manifest: Manifest, modules: readonly string[]) {
  const seen = new Set();
  const filesOf = (key: string): string[] => {
    const chunk = manifest[key];
    if (chunk === undefined) throw new Error(`The build has no chunk for ${key}.`);
    if (seen.has(key)) return [];
    seen.add(key);
    return [chunk.file, ...(chunk.imports ?? []).flatMap(filesOf), ...(chunk.css ?? [])];
  };
  const keyOf = (module: string) =>
    module in manifest ? module : (Object.keys(manifest).find((key) => key.startsWith(module)) ?? module);
  return [...new Set(modules.map(keyOf).flatMap(filesOf))].filter((file) => !page.includes(file));
}

/** Learn and the pages of stories, questions, cases and comparisons, which `app/pages/learn` renders. */
import { join } from "node:path";
import type { SiteInput } from "../../app/pages/learn/pages.tsx";
import { readJson, readText, write } from "../lib/files.ts";
import { bundleScript, importSource } from "../vite/bundle.ts";
import { sourceHash, withScriptBefore } from "../vite/policy.ts";
import { finishPage } from "./hosting.ts";
import { inlineIcon } from "./icon.ts";
import { lessonPreloads } from "./preloads.ts";
import { readLearnInput, readOutcomes, readSliders } from "./stories.ts";
import type { Job, Options } from "./targets.ts";

export async function pageShell(index: string) {
  const script = await bundleScript("app/pages/learn/search/start.ts");
  return { index, icon: inlineIcon(), script, hash: sourceHash };
}

type PagesBuild = (job: Job, options: Options) => Promise<void>;

const loadPages = (): Promise<typeof import("../../app/pages/learn/pages.tsx")> =>
  importSource("app/pages/learn/pages.tsx");

export const buildLearn: PagesBuild = async (job, options) => {
  const [{ learnFiles }, site] = await Promise.all([loadPages(), siteInput(job, options)]);
  await writePages(job, learnFiles(readLearnInput(job.folderOf("learn-input")), site), options);
};

export const buildLessons: PagesBuild = async (job, options) => {
  const [{ storyFiles }, site] = await Promise.all([loadPages(), siteInput(job, options)]);
  const { lessons } = readLearnInput(job.folderOf("learn-input"));
  // The development server has no chunks.
  const preloads = options.devIndex === undefined ? readPreloads(job, site.index) : undefined;
  const head = preloads && (await bundleScript("app/pages/story/head.ts"));
  // The image is requested before the scripts, which would take all of the browser's connections.
  const index = head === undefined ? site.index : withScriptBefore(site.index, head, '<script type="module"');
  await writePages(job, storyFiles(lessons, { ...site, index, preloads }), options);
};

export const buildCatalogue: PagesBuild = async (job, options) => {
  const [{ catalogueFiles }, site] = await Promise.all([loadPages(), siteInput(job, options)]);
  const sliders = readSliders(job).map(({ story }) => story.script);
  await writePages(job, await catalogueFiles(readOutcomes(job), sliders, site), options);
};

async function siteInput({ folderOf }: Job, { url, devIndex }: Options): Promise<SiteInput> {
  const [shell, searchScript, linkedScript] = await Promise.all([
    pageShell(devIndex ?? readText(folderOf("app"), "template.html")),
    bundleScript("app/pages/learn/search/start-search.ts"),
    bundleScript("app/pages/learn/search/start-linked.ts"),
  ]);
  return { ...shell, home: devIndex ?? readText(folderOf("app"), "home.html"), searchScript, linkedScript, url };
}

function readPreloads({ folderOf }: Job, template: string) {
  return lessonPreloads(template, readJson(folderOf("app"), "manifest.json"));
}

async function writePages({ files }: Job, pages: [path: string, text: string][], { devIndex }: Options) {
  for (const [path, text] of pages)
    if (!path.endsWith(".png")) write(join(files, path), devIndex === undefined ? finishPage(path, text) : text);
  const previews = pages.filter(([path]) => path.endsWith(".png"));
  if (previews.length > 0) await (await import("./raster.ts")).writePreviews(files, previews);
}

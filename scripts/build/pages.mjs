/** The three Vite builds of the application. */
import { join } from "node:path";
import { build, mergeConfig } from "vite";
import { readText, ROOT, write } from "../lib/files.mjs";
import { baseConfig } from "../vite/config.mjs";
import { PLAYER_OUTPUT, playerPages } from "../vite/player.mjs";
import { sitePolicy } from "../vite/policy.mjs";
import { bundledStories, cases, narratedStories } from "../vite/story-data.mjs";
import { optionalSystems } from "../vite/systems.mjs";
import { fitForHosts } from "./hosting.mjs";
import { readOutcomes, readReplays } from "./stories.mjs";

/** @typedef {(job: import("./targets.mjs").Job, releases: readonly number[]) => Promise<void>} PageBuild */

/** @type {import("vite").Rolldown.OutputOptions} The initial modules compress better as one file. */
const SPLIT_OUTPUT = { codeSplitting: { groups: [{ name: "first", tags: ["$initial"] }] } };

/** @type {PageBuild} */
export const buildApp = async ({ out, files }, releases) => {
  await viteBuild(baseConfig("page", releases), {
    plugins: [narratedStories(), sitePolicy()],
    build: { outDir: files, rolldownOptions: { output: SPLIT_OUTPUT } },
  });
  const index = readText(files, "index.html");
  write(join(out, "template.html"), index);
  write(join(files, "index.html"), fitForHosts("index.html", index));
  // Without this file, GitHub Pages drops names that begin with an underscore.
  write(join(files, ".nojekyll"), "");
};

/** @type {PageBuild} */
export const buildPlayer = async ({ files, folderOf }, releases) => {
  const outcomes = readOutcomes(folderOf("outcomes"));
  await viteBuild(baseConfig("frame", releases), {
    mode: "single",
    plugins: [
      bundledStories(readReplays(folderOf("replays"))),
      cases(outcomes),
      await optionalSystems(),
      playerPages(outcomes.map(({ id }) => id)),
    ],
    build: {
      outDir: files,
      copyPublicDir: false,
      cssCodeSplit: false,
      assetsInlineLimit: Number.MAX_SAFE_INTEGER,
      rolldownOptions: { input: join(ROOT, "app/pages/embed/main.ts"), platform: "browser", output: PLAYER_OUTPUT },
    },
  });
};

/** @type {PageBuild} This page can open a socket, so it is built apart from the published site. */
export const buildGatewayPage = ({ files }, releases) =>
  viteBuild(baseConfig("page", releases), {
    plugins: [narratedStories(), sitePolicy()],
    build: {
      outDir: files,
      assetsDir: "gateway",
      copyPublicDir: false,
      rolldownOptions: { input: join(ROOT, "gateway.html"), output: SPLIT_OUTPUT },
    },
  });

/**
 * @param {import("vite").UserConfig} base
 * @param {import("vite").UserConfig} own
 */
async function viteBuild(base, own) {
  const css = { modules: { generateScopedName: shortClassNames() } };
  await build(mergeConfig(base, { ...own, css, configFile: false, logLevel: "warn" }));
}

/**
 * Numbers the class names, because hashes do not compress.
 *
 * @returns {(name: string, file: string) => string}
 */
function shortClassNames() {
  const names = new Map();
  return (name, file) => {
    const key = `${file} ${name}`;
    if (!names.has(key)) names.set(key, `_${names.size.toString(36)}`);
    return names.get(key);
  };
}

/** The two Vite builds of the application, and the gateway's additions to the first. */
import { renameSync } from "node:fs";
import { join } from "node:path";
import { build, mergeConfig, type Rolldown, type UserConfig } from "vite";
import { listFiles, readJson, readText, ROOT, write } from "../lib/files.ts";
import { bundleScript } from "../vite/bundle.ts";
import { baseConfig } from "../vite/config.ts";
import { firstChunks } from "../vite/first-chunks.ts";
import { PLAYER_OUTPUT, playerPages } from "../vite/player.ts";
import { sitePolicy } from "../vite/policy.ts";
import { bundledStories, cases, narratedStories } from "../vite/story-data.ts";
import { optionalSystems, sourceId } from "../vite/systems.ts";
import { writeWebFont } from "./font.ts";
import { finishPage } from "./hosting.ts";
import { withPreloads } from "./preloads.ts";
import { readOutcomes, readReplays, readSliders } from "./stories.ts";
import type { Job } from "./targets.ts";

type PageBuild = (job: Job, releases: readonly number[]) => Promise<void>;

/** Chunks with these modules can open a socket, so they are kept out of the published site. */
const GATEWAY_MODULE = /\/(?:app\/pages\/gateway\/|engine\/worker\/gateway-)/;
const MANIFEST = "manifest.json";
const GATEWAY_WORKER = "virtual:worker-program-gateway";

const APP_OUTPUT: Rolldown.OutputOptions = {
  chunkFileNames: ({ moduleIds }) =>
    `${moduleIds.some((id) => GATEWAY_MODULE.test(id)) ? "gateway" : "assets"}/[name]-[hash].js`,
  paths: { [GATEWAY_WORKER]: "/gateway/worker.js" },
};

export const buildApp: PageBuild = async ({ out, files }, releases) => {
  const input = { home: sourceId("index.html"), story: sourceId("story.html") };
  const output = { ...APP_OUTPUT, ...firstChunks(input) };
  await viteBuild(baseConfig("page", releases), {
    plugins: [narratedStories(), sitePolicy()],
    build: { outDir: files, manifest: MANIFEST, rolldownOptions: { external: [GATEWAY_WORKER], input, output } },
  });
  renameSync(join(files, "gateway"), join(out, "gateway"));
  renameSync(join(files, MANIFEST), join(out, MANIFEST));
  const { html: index, data } = await withPreloads(readText(files, "index.html"), readJson(out, MANIFEST));
  write(join(out, "head.json"), JSON.stringify(data));
  write(join(out, "home.html"), index);
  renameSync(join(files, "story.html"), join(out, "template.html"));
  write(join(files, "index.html"), finishPage("index.html", index));
  writeWebFont(files);
  // Without this file, GitHub Pages drops names that begin with an underscore.
  write(join(files, ".nojekyll"), "");
};

export const buildPlayer: PageBuild = async (job, releases) => {
  const { files, folderOf } = job;
  const outcomes = readOutcomes(job);
  await viteBuild(baseConfig("frame", releases), {
    mode: "single",
    plugins: [
      bundledStories([...readReplays(folderOf("replays")), ...readSliders(job)]),
      cases(outcomes),
      optionalSystems(),
      playerPages({
        lessons: outcomes.flatMap((one) => ("script" in one ? one.id : [])),
        cases: outcomes.flatMap((one) => ("script" in one ? [] : one.id)),
      }),
    ],
    build: {
      outDir: files,
      copyPublicDir: false,
      assetsInlineLimit: Number.MAX_SAFE_INTEGER,
      rolldownOptions: { input: join(ROOT, "app/pages/embed/main.ts"), platform: "browser", output: PLAYER_OUTPUT },
    },
  });
};

/** The gateway's page is served in front of the site, and shares all its other files. */
export async function buildGatewayPage({ files, folderOf }: Job) {
  const chunks = join(folderOf("app"), "gateway");
  for (const name of listFiles(chunks)) write(join(files, "gateway", name), readText(chunks, name));
  const worker = await bundleScript("engine/worker/program-gateway.ts");
  write(join(files, "gateway/worker.js"), `export default ${JSON.stringify(worker)};`);
  write(join(files, "gateway.html"), readText(folderOf("app"), "template.html"));
}

async function viteBuild(base: UserConfig, own: UserConfig) {
  const css = { modules: { generateScopedName: shortClassNames() } };
  await build(mergeConfig(base, { ...own, css, configFile: false, logLevel: "warn" }));
}

/** Numbers the class names, because hashes do not compress. */
function shortClassNames(): (name: string, file: string) => string {
  const names = new Map<string, string>();
  return (name, file) => names.getOrInsert(`${file} ${name}`, `_${names.size.toString(36)}`);
}

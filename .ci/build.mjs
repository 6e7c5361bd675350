/**
 * The static site, in `dist/`: `index.html` in several files, `embed.html` as one, and the pages of older engines that are
 * at hand. Then looks at the size of what is fetched before the first picture.
 *
 * `--releases` builds those of older engines first, where they are missing. With `--any-size`, scripts that are too large
 * are no failure: another Node packs them to another size, which must not keep anybody from installing.
 * `--url ADDRESS` says where the site will stand, and gives its pages previews for chats.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { fitForHosts, siteUrl } from "./hosting.mjs";
import { writeExamples } from "./examples.mjs";
import { installPackages } from "./install.mjs";
import { preparePages, writePages } from "./list.mjs";
import { giveUp, ROOT, runPackage, say, TOOLS } from "./programs.mjs";
import { buildReleases, keptReleases, takeReleases } from "./releases.mjs";
import { writeSdk } from "./sdk.mjs";

const DIST = join(ROOT, "dist");
/** Gzip bytes of every script fetched before the first picture. */
const SCRIPT_BYTES_MAX = 150_000;

/**
 * @param {object} [how]
 * @param {boolean} [how.strict] else scripts that are too large are told of, and served
 * @param {boolean} [how.releases] builds the pages of older engines that are missing
 * @param {string | undefined} [how.url]
 */
export async function build({ strict = true, releases = false, url } = {}) {
  await installPackages();
  if (releases) await buildReleases();
  // The stories run while the site is bundled.
  const pages = preparePages(url).catch((error) => giveUp(String(error)));
  await vite();
  await writePages(DIST, await pages);
  await Promise.all([vite("--mode", "single"), writeForHosts(strict ? giveUp : say)]);
  if (keptReleases().length > 0) {
    takeReleases(DIST, await releaseScript());
    say(
      `dist/: with the pages of ${keptReleases()
        .map((engine) => `engine ${engine}`)
        .join(", ")}`,
    );
  }
  fitForHosts(DIST);
  checkSize(strict ? giveUp : say);
}

/** @param {readonly string[]} flags */
async function vite(...flags) {
  const { code } = await runPackage(TOOLS.vite, ["build", ...flags, "--logLevel", "warn"]);
  if (code !== 0) giveUp("the build failed: see above");
}

/** @param {(words: string) => void} complain */
async function writeForHosts(complain) {
  const hadMode = "NODE_ENV" in process.env;
  await writeSdk(DIST, complain);
  await writeExamples(DIST).catch((error) => complain(`the examples were not built: ${String(error)}`));
  if (!hadMode) delete process.env["NODE_ENV"]; // Vite has set it
}

/** What the pages of older engines are given on their way into a build, as one classic script. */
async function releaseScript() {
  const { build: bundle } = await import("vite");
  const built = await bundle({
    configFile: false,
    root: ROOT,
    logLevel: "warn",
    build: {
      write: false,
      target: "es2022",
      modulePreload: false,
      rolldownOptions: { input: join(ROOT, "app/player/release-page.ts"), output: { format: "iife" } },
    },
  });
  const [chunk] = "output" in built ? built.output : [];
  if (chunk === undefined || chunk.code.includes("</script"))
    giveUp("the script for the pages of older engines was not built");
  return chunk.code;
}

/** @param {(words: string) => void} complain */
function checkSize(complain) {
  const scripts = initialScripts();
  const bytes = scripts.reduce((sum, path) => sum + gzipSync(readFileSync(path), { level: 9 }).length, 0);
  const embed = gzipSync(readFileSync(join(DIST, "embed.html")), { level: 9 }).length;
  const first = `${bytes.toLocaleString("en-US")} bytes of script in ${scripts.length} file${scripts.length === 1 ? "" : "s"}`;
  say(`dist/index.html: ${first}, of ${kilobytes(SCRIPT_BYTES_MAX)} allowed (gzip)`);
  say(`dist/embed.html: ${kilobytes(embed)} (gzip)`);
  if (scripts.length === 0) giveUp("no script was found in dist/index.html");
  if (bytes > SCRIPT_BYTES_MAX) complain("the scripts fetched at first are too large");
}

/** What index.html names, and what that imports statically: all is fetched before anything runs. */
function initialScripts() {
  const html = readFileSync(join(DIST, "index.html"), "utf8");
  const found = new Set(
    [...html.matchAll(/(?:src|href)="\.\/([^"]+\.js)"/g)].map(([, path]) => join(DIST, path ?? "")),
  );
  for (const path of found) {
    const code = readFileSync(path, "utf8");
    for (const [, name] of code.matchAll(/(?:^|[;}\n])import(?:[^"'();]*?from)?\s*["']\.\/([^"']+\.js)["']/g))
      found.add(join(path, "..", name ?? ""));
  }
  return [...found];
}

/** @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1_000).toFixed(1)} kB`;
}

function askedUrl() {
  const { url } = parseArgs({ options: { url: { type: "string" } }, strict: false }).values;
  if (url === undefined) return undefined;
  return siteUrl(String(url)) ?? giveUp("--url takes the site's whole address, such as https://example.org/lockstep/");
}

if (argv[1] !== undefined && import.meta.url === pathToFileURL(argv[1]).href)
  await build({ releases: argv.includes("--releases"), strict: !argv.includes("--any-size"), url: askedUrl() });

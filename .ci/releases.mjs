/**
 * The pages of older engines. A link names the engine that made its run, and is shown by that engine in every later
 * release: its page is built from the repository's own history, once, and every build takes it into `dist/v7/`.
 *
 * Nothing that was built is committed, and no source stands here twice: a commit is all that is written down.
 */
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT, run, say } from "./programs.mjs";

/**
 * The commit of each released engine. When ENGINE_VERSION is raised, the last commit of the one before comes here.
 * Those before 7 were never released.
 *
 * @type {Readonly<Record<number, string>>}
 */
export const COMMITS = {
  7: "ee24db1954eb607b863342c715c0945913f19106",
};

/**
 * Constants that get another value before a page is built. Only waits by the wall clock, which no run depends on: with its
 * own, engine 7 takes a busy machine for one without workers.
 *
 * @type {Readonly<Record<number, readonly (readonly [file: string, constant: string, seconds: number])[]>>}
 */
const WAITS = {
  7: [
    ["app/player/connect.ts", "START_LIMIT_S", 120],
    ["app/player/world-player.ts", "CALL_LIMIT_S", 120],
    ["engine/worker/worker-host.ts", "UP_WITHIN", 3_600],
    ["engine/worker/worker-host.ts", "ANSWER_WITHIN", 60],
  ],
};

/** Where they are kept between builds; git ignores it. */
const KEPT = join(ROOT, ".releases");
/** Beside a kept page: what it was built from. */
const MADE_FROM = "commit";
/** Whether a release lies beside a page can only be asked with a picture: the policy lets nothing else be fetched. */
const SIGN = "here.gif";
const SMALLEST_GIF = "R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==";

/** @returns {readonly number[]} the engines whose pages are at hand */
export function keptReleases() {
  return Object.keys(COMMITS).map(Number).filter(isKept);
}

/** @param {number} engine */
function isKept(engine) {
  const made = join(KEPT, `v${engine}`, MADE_FROM);
  return existsSync(made) && readFileSync(made, "utf8") === madeFrom(engine);
}

/** @param {number} engine */
export function madeFrom(engine) {
  return JSON.stringify([COMMITS[engine], WAITS[engine]]);
}

/** Builds the pages that are missing. What stands in the way is told in a line, and is no failure: today's page is whole. */
export async function buildReleases() {
  for (const [engine, commit] of Object.entries(COMMITS)) {
    if (isKept(Number(engine))) continue;
    // oxlint-disable-next-line no-await-in-loop -- each takes all that the machine has
    const problem = await buildRelease(Number(engine), commit);
    if (problem !== null) say(`the page of engine ${engine} is left out: ${problem}`);
  }
}

/**
 * @param {number} engine
 * @param {string} commit
 * @returns {Promise<string | null>} what was missing; null when it is built
 */
async function buildRelease(engine, commit) {
  if ((await run("git", ["--version"], { output: "keep" })).code !== 0)
    return "there is no git here to read its history with";
  if ((await run("git", ["cat-file", "-e", `${commit}^{commit}`], { output: "keep" })).code !== 0)
    return `commit ${commit.slice(0, 7)} is not in this folder's history (in a shallow clone, git fetch --unshallow brings it)`;
  say(`building the page of engine ${engine} from commit ${commit.slice(0, 7)}, once …`);
  const folder = mkdtempSync(join(tmpdir(), `lockstep-v${engine}-`));
  try {
    return (
      (await checkOut(commit, folder)) ??
      lengthenWaits(engine, folder) ??
      (await buildIn(folder)) ??
      keep(engine, join(folder, "dist"))
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * As `git archive` would, without a program to unpack it. The index is its own: that of the work tree stays as it is.
 *
 * @param {string} commit
 * @param {string} folder
 */
async function checkOut(commit, folder) {
  const env = { GIT_INDEX_FILE: join(folder, ".index") };
  for (const args of [
    ["read-tree", commit],
    ["checkout-index", "--all", `--prefix=${folder.replaceAll("\\", "/")}/`],
  ]) {
    // oxlint-disable-next-line no-await-in-loop -- one after the other
    const { code, output } = await run("git", args, { env, output: "keep" });
    if (code !== 0) return `git could not write its sources: ${causeIn(output)}`;
  }
  return null;
}

/**
 * @param {number} engine
 * @param {string} folder
 */
function lengthenWaits(engine, folder) {
  for (const [file, constant, seconds] of WAITS[engine] ?? []) {
    const source = readFileSync(join(folder, file), "utf8");
    const value = new RegExp(`(?<=const ${constant} = )\\d+`);
    if (!value.test(source)) return `its ${file} has no ${constant}`;
    writeFileSync(join(folder, file), source.replace(value, String(seconds)));
  }
  return null;
}

/** @param {string} folder */
async function buildIn(folder) {
  // The settings of an npm that called us must not reach this one.
  const plain = ["--include=dev", "--global=false", "--dry-run=false", "--package-lock-only=false"];
  const args = ["ci", "--no-audit", "--no-fund", "--ignore-scripts", ...plain];
  const installed = await run("npm", args, { cwd: folder, output: "keep" });
  if (installed.code !== 0)
    return `npm could not install its packages; a connection to the registry is needed once (${causeIn(installed.output)})`;
  const built = await run(process.execPath, [join(folder, ".ci/build.mjs")], { cwd: folder, output: "keep" });
  return built.code === 0 ? null : `its build failed (${causeIn(built.output)})`;
}

/**
 * @param {number} engine
 * @param {string} built
 */
function keep(engine, built) {
  const to = join(KEPT, `v${engine}`);
  rmSync(to, { recursive: true, force: true });
  mkdirSync(KEPT, { recursive: true });
  cpSync(built, to, { recursive: true });
  writeFileSync(join(to, MADE_FROM), madeFrom(engine)); // last: without it, what stands there does not count
  return null;
}

/**
 * The line that names the cause. What npm, git or a build says around it would fill a screen.
 *
 * @param {string} output
 */
function causeIn(output) {
  const [, cause] = /^(?:npm \S+ (?!code |errno |syscall )|fatal: |\S*Error: )(.+)$/m.exec(output) ?? [];
  return cause ?? output.trim().split("\n").at(-1) ?? "";
}

/**
 * Puts the pages into a build, each with the script that says whose page it is.
 *
 * @param {string} dist
 * @param {string} script classic, and without `</script`
 */
export function takeReleases(dist, script) {
  for (const engine of keptReleases()) {
    const to = join(dist, `v${engine}`);
    cpSync(join(KEPT, `v${engine}`), to, { recursive: true });
    rmSync(join(to, MADE_FROM));
    writeFileSync(join(to, SIGN), Buffer.from(SMALLEST_GIF, "base64"));
    writeFileSync(join(to, "release.js"), script);
    for (const [file, place] of Object.entries({ "index.html": withFile, "embed.html": withText })) {
      const path = join(to, file);
      writeFileSync(path, place(readFileSync(path, "utf8"), engine, script));
    }
  }
}

/**
 * The site's scripts are files of its own.
 *
 * @param {string} html
 * @param {number} engine
 */
export function withFile(html, engine) {
  return first(html, `<script data-engine="${engine}" src="./release.js"></script>`);
}

/**
 * The single file's are named by their hashes.
 *
 * @param {string} html
 * @param {number} engine
 * @param {string} script
 */
export function withText(html, engine, script) {
  const allowed = html.replace("script-src ", () => `script-src ${sourceHash(script)} `);
  if (allowed === html) throw new Error(`the page of engine ${engine} has no policy for scripts`);
  return first(allowed, `<script data-engine="${engine}">${script}</script>`);
}

/**
 * Before any other script, and behind the policy that must hold for it.
 *
 * @param {string} html
 * @param {string} element
 */
function first(html, element) {
  const policy = /<meta http-equiv="Content-Security-Policy"[^>]*>/;
  if (!policy.test(html)) throw new Error("the page of a release has no policy to put a script after");
  return html.replace(policy, (found) => `${found}\n    ${element}`);
}

/** @param {string} content */
export function sourceHash(content) {
  // HTML reads CR LF as LF before anything is hashed.
  return `'sha256-${createHash("sha256").update(content.replaceAll("\r\n", "\n")).digest("base64")}'`;
}

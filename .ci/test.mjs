/**
 * `npm test`: installs what is missing, Chromium too, and runs all but the long tests. The last line is always
 * `N passed, M failed`, summed over all runners; a runner that crashed, or that ran nothing, counts as one failure.
 *
 * With a word it runs only what has it in its name: `npm test transcripts`. `--clone` runs the unit tests in a clone of the
 * last commit, with nothing beside it; `--built` tests the page that is in `dist/`. Of campaigns and comparisons with
 * real servers it takes a sample; `--long` runs only those, at length, and the browser tests that are tagged `@long`.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import { argv } from "node:process";
import { build } from "./build.mjs";
import { buildGateway } from "./gateway.mjs";
import { installBrowser, installEtcd, installFirefox, installPackages } from "./install.mjs";
import { giveUp, ROOT, run, runPackage, say, TOOLS } from "./programs.mjs";

/** @typedef {{ passed: number, failed: number }} Sum */

const REPORTS = join(ROOT, ".tmp/test");
/**
 * What is not the project's own, and lies beside a checkout of those who have it: go.etcd.io/raft's transcripts, etcdctl's help
 * texts, and more random programs than come with the project.
 */
const BESIDE = join(ROOT, "../shared/conformance");
const OWN = join(ROOT, "recordings");

const LONG = argv.includes("--long");
/** Seeds of each campaign, and random programs that each real server answers too. */
const SEEDS = LONG ? { raft: 10_000, etcd: 1_000, labs: 1_000 } : { raft: 300, etcd: 60, labs: 60 };
const PROGRAMS = LONG
  ? { raft: 5_000, etcd: 220, etcdctl: 50, redis: 300, zookeeper: 300, redisson: 100, kubernetes: 300, postgres: 300 }
  : { raft: 200, etcd: 11, etcdctl: 3, redis: 10, zookeeper: 5, redisson: 0, kubernetes: 0, postgres: 0 };
const HELP = /\\nUSAGE:\\n|\\nUsage:\\n/;

await installPackages();
const chromium = await installBrowser();
rmSync(REPORTS, { recursive: true, force: true });
mkdirSync(REPORTS, { recursive: true });

/**
 * A new kind of test is a line here. One that cannot run tells why, and gives null.
 *
 * @type {readonly (readonly [name: string, runner: () => Promise<Sum | null>])[]}
 */
const runners = [
  ["unit and world tests", argv.includes("--clone") ? () => inClone(unitTests) : () => unitTests(ROOT)],
  ["transcripts of go.etcd.io/raft", () => beside("raft", "etcd-raft", () => true)],
  ["more programs of etcd 3.7.4", () => beside("etcd", "etcd-kv-3.7", notAmong("etcd/3.7.4"))],
  ["more programs of etcd 3.4.23", () => beside("etcd", "etcd-kv", notAmong("etcd/3.4.23"))],
  ["sessions of etcdctl 3.7.4", () => beside("etcdctl", "etcdctl-3.7/sessions", () => true)],
  [
    "help texts of etcdctl 3.4.23",
    () => beside("etcdctl", "etcdctl/sessions", (path) => HELP.test(readFileSync(path, "utf8"))),
  ],
  ["live: raft", () => live("raft", [])],
  // By its release: whichever one a machine happens to have may rightly answer otherwise.
  ["live: etcd", () => live("etcd", ["--topics", "all", "--release", "3.7.4"])],
  ["live: etcd 3.4.23", liveOldEtcd],
  ["live: etcdctl", () => live("etcdctl", ["--release", "3.7.4"])],
  ["live: redis", () => live("redis", ["--release", "8.8.0"])],
  ["live: zookeeper", () => live("zookeeper", ["--release", "3.9.6"])],
  ["live: redisson", () => live("redisson", ["--release", "4.8.0"])],
  ["live: kubernetes", () => live("kubernetes", ["--release", "1.34.3"])],
  ["live: postgres", () => live("postgres", [])],
  ["live: listings on postgres", () => live("postgres", [], "listings")],
  ["campaign", () => campaign(SEEDS.raft, [])],
  ["campaign: etcd", () => campaign(SEEDS.etcd, ["--system", "etcd"])],
  ["campaign: lock labs", () => campaign(SEEDS.labs, ["--labs"])],
  ["mutants", mutants],
  ["listings", () => listings([])],
  ["listings with planted mistakes", () => listings(["--planted"])],
  ["end-to-end tests", endToEnd],
];

const only = argv.slice(2).find((word) => !word.startsWith("--")) ?? "";
const chosen = runners.filter(([name]) => name.includes(only) && (!LONG || /^(?:live|campaign|end-to-end)/.test(name)));
if (chosen.length === 0) giveUp(`No tests are called ${only}. There are: ${runners.map(([name]) => name).join(", ")}.`);
const total = { passed: 0, failed: 0 };
for (const [name, runner] of chosen) {
  say(`\n── ${name}`);
  const began = Date.now();
  const sum = await runner();
  if (sum === null) continue;
  say(`── ${name} (${Math.round((Date.now() - began) / 1_000)} s): ${line(sum)}`);
  total.passed += sum.passed;
  total.failed += sum.failed;
}
process.exitCode = total.failed > 0 ? 1 : 0;
say(`\n${line(total)}`);

/**
 * What a stranger gets: no file that was not committed, and nothing next to it.
 *
 * @param {(folder: string) => Promise<Sum>} work
 * @returns {Promise<Sum>}
 */
async function inClone(work) {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-clone-"));
  const clone = join(folder, "lockstep");
  try {
    const { code, output } = await run("git", ["clone", "--quiet", ROOT, clone], { output: "keep" });
    if (code !== 0) {
      say(`the repository can't be cloned: ${output.trim()}`);
      return { passed: 0, failed: 1 };
    }
    symlinkSync(join(ROOT, "node_modules"), join(clone, "node_modules"), "junction");
    return await work(clone);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * @param {string} folder
 * @returns {Promise<Sum>}
 */
async function unitTests(folder) {
  const report = join(REPORTS, "vitest.json");
  const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${report}`];
  const options = { env: { CHROMIUM_PATH: chromium }, cwd: folder };
  const { code } = await runPackage(TOOLS.vitest, ["run", ...reporters], options);
  const { numPassedTests = 0, numFailedTests = 0 } = readReport(report);
  return counted(code, Number(numPassedTests), Number(numFailedTests));
}

/**
 * Cases that lie beside the checkout.
 *
 * @param {string} suite
 * @param {string} name
 * @param {(path: string) => boolean} isWanted what the unit tests run already is not
 * @returns {Promise<Sum | null>}
 */
async function beside(suite, name, isWanted) {
  const folder = join(BESIDE, name);
  if (!existsSync(folder)) {
    say(`skipped: ${relative(ROOT, folder)} is not here`);
    return null;
  }
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(?:jsonl|txt)$/.test(file))
    .map((file) => join(folder, file))
    .filter(isWanted);
  const args = ["engine/cli/main.ts", "conformance", suite, ...files];
  const { code, output } = await runPackage(TOOLS.tsx, args, { output: "both" });
  const [, passed = 0, failed = 0] = /(\d+) passed, (\d+) failed\s*$/.exec(output) ?? [];
  return counted(code, Number(passed), Number(failed));
}

/**
 * @param {string} folder of the project's own recordings
 * @returns {(path: string) => boolean}
 */
function notAmong(folder) {
  return (path) => !existsSync(join(OWN, folder, basename(path)));
}

/** @returns {Promise<Sum | null>} */
async function liveOldEtcd() {
  if (LONG && (await installEtcd())) return live("etcd", ["--release", "3.4.23"]);
  say(LONG ? "skipped: no etcd is installed" : "skipped: it is part of npm run test:long");
  return null;
}

/**
 * Random cases, put to the real thing as well.
 *
 * @param {keyof typeof PROGRAMS} suite
 * @param {readonly string[]} options
 * @returns {Promise<Sum | null>}
 */
async function live(suite, options, what = String(PROGRAMS[suite])) {
  if (PROGRAMS[suite] === 0) {
    say("skipped: it is part of npm run test:long");
    return null;
  }
  const args = ["engine/cli/main.ts", "conformance", suite, "--live", what, ...options];
  const { code, output } = await runPackage(TOOLS.tsx, args, { output: "both" });
  if (code === 0 && /^skipped: /m.test(output)) return null;
  const [, passed = 0, failed = 0] = /(\d+) passed, (\d+) failed\s*$/.exec(output) ?? [];
  return counted(code, Number(passed), Number(failed));
}

/**
 * Random clusters under random faults; the seeds are not those of `npm run check`.
 *
 * @param {number} seeds
 * @param {readonly string[]} options
 * @returns {Promise<Sum>}
 */
async function campaign(seeds, options) {
  const args = ["engine/cli/main.ts", "sim", ...options, "--seeds", `1001..${1000 + seeds}`];
  const { code } = await runPackage(TOOLS.tsx, args);
  return counted(code, code === 0 ? seeds : 0, 0);
}

/** @returns {Promise<Sum>} */
async function mutants() {
  const transcripts = join(BESIDE, "etcd-raft");
  const more = existsSync(transcripts) ? ["--transcripts", transcripts] : [];
  const { code, output } = await runPackage(TOOLS.tsx, ["engine/cli/main.ts", "mutants", ...more], { output: "both" });
  const [, caught = 0, living = 0] = /(\d+) caught, (\d+) not/.exec(output) ?? [];
  return counted(code, Number(caught), Number(living));
}

/**
 * @param {readonly string[]} options
 * @returns {Promise<Sum>}
 */
async function listings(options) {
  const { code, output } = await runPackage(TOOLS.tsx, [".ci/listings.mjs", ...options], { output: "both" });
  const [, passed = 0, failed = 0] = /(\d+) passed, (\d+) failed\s*$/.exec(output) ?? [];
  return counted(code, Number(passed), Number(failed));
}

/** @returns {Promise<Sum>} */
async function endToEnd() {
  if (!argv.includes("--built")) await build();
  await buildGateway();
  const report = join(REPORTS, "playwright.json");
  const firefox = await installFirefox();
  const { code } = await runPackage(TOOLS.playwright, ["test", "--reporter=list,json"], {
    env: {
      CHROMIUM_PATH: chromium,
      ...(firefox !== null && { FIREFOX_PATH: firefox }),
      ...(LONG && { E2E_LONG: "1" }),
      E2E_PORT: String(await freePort()),
      PLAYWRIGHT_JSON_OUTPUT_NAME: report,
    },
  });
  const { expected = 0, flaky = 0, unexpected = 0 } = readReport(report)["stats"] ?? {};
  return counted(code, Number(expected) + Number(flaky), Number(unexpected));
}

/**
 * @param {number} code
 * @param {number} passed
 * @param {number} failed
 * @returns {Sum}
 */
function counted(code, passed, failed) {
  const broken = failed === 0 && (code !== 0 || passed === 0);
  if (broken) say(code !== 0 ? `the runner ended with exit code ${code}` : "the runner ran nothing");
  return { passed, failed: failed + (broken ? 1 : 0) };
}

/**
 * @param {string} path
 * @returns {Record<string, any>}
 */
function readReport(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {};
}

/** @returns {Promise<number>} */
function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.on("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      server.close(() => resolve(typeof address === "object" && address !== null ? address.port : 0));
    });
  });
}

/** @param {Sum} sum */
function line({ passed, failed }) {
  return `${passed} passed, ${failed} failed`;
}

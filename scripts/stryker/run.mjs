/** `npm run mutants -- --system units`: StrykerJS generates mutants of each area, and its unit tests must detect them. */
import { copyFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { readText, ROOT, write } from "../lib/files.mjs";
import { installPackages, needsInstall } from "../lib/install.mjs";
import { log } from "../lib/log.mjs";
import { AREAS } from "./areas.mjs";

/**
 * @typedef {{ line: number, column: number }} Position
 * @typedef {{ fileName: string, status: string, replacement: string, location: { start: Position, end: Position } }} Mutant
 */

const SCORE_MIN = 85;
const TOOLS = join(ROOT, ".tmp/stryker");

/** Nothing else needs these packages, so they have a lock file of their own. */
function install() {
  // The runner's peer dependency is the repository's own Vitest.
  write(join(TOOLS, ".npmrc"), "legacy-peer-deps=true\n");
  for (const name of ["package.json", "package-lock.json"])
    copyFileSync(join(import.meta.dirname, name), join(TOOLS, name));
  if (!needsInstall(TOOLS)) return;
  log("Installing StrykerJS …");
  installPackages(TOOLS);
}

/** @param {string} name */
const toolUrl = (name) => pathToFileURL(join(TOOLS, "node_modules/@stryker-mutator", name, "dist/src/index.js")).href;

/**
 * @param {string} area
 * @param {string[]} files
 * @returns {Promise<Mutant[]>}
 */
async function mutantsOf(area, files) {
  const { Stryker } = await import(toolUrl("core"));
  process.env["MUTANT_AREA"] = area;
  return new Stryker({
    mutate: files,
    plugins: [toolUrl("vitest-runner")],
    testRunner: "vitest",
    vitest: { configFile: "scripts/stryker/vitest.config.mjs", related: false },
    ignorePatterns: ["/*", "!/{app,bin,engine,examples,scripts,*.json}", "/engine/harness"],
    tempDirName: ".tmp/mutants",
    cleanTempDir: "always",
    symlinkNodeModules: false,
    // Stryker would rewrite the file with TypeScript's JavaScript API, which TypeScript 7 lacks.
    tsconfigFile: "none",
    disableTypeChecks: false,
    concurrency: Math.max(1, availableParallelism() - 1),
    timeoutMS: 20_000,
    reporters: [],
    logLevel: "error",
  }).runMutationTest();
}

/** @param {Mutant} mutant */
function survivorLine({ fileName, status, replacement, location: { start, end } }) {
  const line = readText(fileName).split("\n")[start.line - 1] ?? "";
  const original = line.slice(start.column - 1, end.line === start.line ? end.column - 1 : undefined);
  const change = [original, replacement].map((code) => code.replaceAll(/\s+/g, " ").slice(0, 70)).join("  →  ");
  return `${relative(ROOT, fileName)}:${start.line}:${start.column} ${status}: ${change}`;
}

/**
 * A timeout counts as detected. A mutant that no test reaches, or that crashes the runner, does not.
 *
 * @param {string} area
 * @param {Mutant[]} mutants
 */
function resultOf(area, mutants) {
  const survivors = mutants.filter(({ status }) => status !== "Killed" && status !== "Timeout");
  return {
    area,
    detected: mutants.length - survivors.length,
    total: mutants.length,
    timeouts: mutants.filter(({ status }) => status === "Timeout").length,
    survivors: survivors.map(survivorLine).sort(new Intl.Collator("en", { numeric: true }).compare),
  };
}

/** @param {ReturnType<typeof resultOf>} result */
function scoreLine({ area, detected, total, timeouts }) {
  return `${area.padEnd(10)} ${((100 * detected) / total).toFixed(1)}%  ${detected} of ${total} detected, ${timeouts} by a timeout`;
}

/**
 * @param {{ only: string, json: boolean }} options `only` is a part of a file's path, or the name of an area
 * @returns {Promise<number>} the exit code
 */
export async function runStryker({ only, json }) {
  const chosen = Object.entries(AREAS)
    .map(([area, { mutate }]) => ({
      area,
      files: mutate.filter((file) => (only in AREAS ? area === only : file.includes(only))),
    }))
    .filter(({ files }) => files.length > 0);
  if (chosen.length === 0) {
    console.error(`"${only}" is neither an area nor a part of a path in scripts/stryker/areas.mjs.`);
    return 2;
  }
  install();
  const results = [];
  for (const { area, files } of chosen) {
    console.error(`Testing the mutants of ${area} …`);
    const result = resultOf(area, await mutantsOf(area, files));
    results.push(result);
    if (!json) console.log([...result.survivors, scoreLine(result)].join("\n"));
  }
  if (json) console.log(JSON.stringify(results));
  else if (results.length > 1) console.log(["", ...results.map(scoreLine)].join("\n"));
  return Number(results.some(({ detected, total }) => 100 * detected < SCORE_MIN * total));
}

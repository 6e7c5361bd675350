/** Runs other programs. cross-spawn finds and quotes Windows' .cmd files; everything else starts without a shell. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { spawn } from "cross-spawn";
import { ROOT } from "./files.mjs";
import { V8_FLAGS } from "./v8-flags.mjs";

/**
 * @typedef {object} Exit
 * @property {number} code 1 if the program could not start or was killed
 * @property {string} output stdout and stderr, unless they were only shown
 *
 * @typedef {object} Options
 * @property {string} [cwd] Default: the repository
 * @property {NodeJS.ProcessEnv} [env] added to this process's environment
 * @property {"show" | "keep" | "both"} [output] Default: show
 */

/**
 * @param {string} program
 * @param {readonly string[]} args
 * @param {Options} [options]
 */
export function start(program, args, { cwd = ROOT, env = {}, output = "show" } = {}) {
  const stdio = output === "show" ? "inherit" : "pipe";
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env }, stdio });
  let kept = "";
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding("utf8").on("data", (text) => {
      kept += text;
      if (output === "both") process.stdout.write(text);
    });
  /** @type {Promise<Exit>} */
  const exit = new Promise((resolve) => {
    child.on("error", (error) => resolve({ code: 1, output: `${kept}${error.message}\n` }));
    child.on("close", (code) => resolve({ code: code ?? 1, output: kept }));
  });
  return { child, exit };
}

/** @param {Parameters<typeof start>} command */
export function run(...command) {
  const { child, exit } = start(...command);
  child.stdin?.end();
  return exit;
}

/**
 * Runs a package's executable with the current Node.
 *
 * @param {string} path below node_modules
 * @param {readonly string[]} args
 * @param {Options} [options]
 */
export function runPackage(path, args, options) {
  return run(process.execPath, [...V8_FLAGS, join(ROOT, "node_modules", path), ...args], options);
}

/** The flag with which Node loads our TypeScript. */
export const LOAD_TYPESCRIPT = `--import=${new URL("typescript/register.mjs", import.meta.url).href}`;

/**
 * Runs a program of ours that imports TypeScript.
 *
 * @param {string} file
 * @param {readonly string[]} args
 * @param {Options & { v8Flags?: readonly string[] }} [options]
 */
export function runSource(file, args, options) {
  return run(process.execPath, [...(options?.v8Flags ?? V8_FLAGS), LOAD_TYPESCRIPT, file, ...args], options);
}

export const TOOLS = {
  biome: "@biomejs/biome/bin/biome",
  knip: "knip/bin/knip.js",
  oxlint: "oxlint/bin/oxlint",
  playwright: "@playwright/test/cli.js",
  tsc: "typescript/bin/tsc",
  vitest: "vitest/vitest.mjs",
};

/**
 * Where a program is on the PATH.
 *
 * @param {string} name
 * @returns {string | null}
 */
export function which(name) {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  const names = process.platform === "win32" ? [`${name}.exe`, `${name}.cmd`] : [name];
  return folders.flatMap((folder) => names.map((file) => join(folder, file))).find((path) => existsSync(path)) ?? null;
}

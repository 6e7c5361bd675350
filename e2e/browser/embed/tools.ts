/** Installs the third-party tools that the recipes are tested with. Their versions are pinned in `tools/`. */
import { existsSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { test } from "@playwright/test";
import { digest, readText, remove, ROOT } from "../../../scripts/lib/files.ts";
import { run } from "../../../scripts/lib/process.ts";

const PINS = join(ROOT, "e2e/browser/embed/tools");
const CACHE = join(ROOT, ".tmp/tools");
const INSTALL_MS = 300_000;

/** Runs a program, and throws its output if it fails. */
export async function succeed(cwd: string, program: string, ...args: string[]): Promise<void> {
  const { code, output } = await run(program, args, { cwd, output: "keep" });
  if (code !== 0) throw new Error(`${program} failed: ${output.trim()}`);
}

/**
 * Installs a tool once for each version of its lock file. Skips the current test if that is not possible.
 *
 * @param install runs in a copy of `tools/`
 * @returns that folder
 */
export async function installTool(
  name: string,
  lockFile: string,
  install: (folder: string) => unknown,
): Promise<string> {
  const folder = join(CACHE, `${name}-${digest(readText(PINS, lockFile))}`);
  if (existsSync(folder)) return folder;
  test.setTimeout(test.info().timeout + INSTALL_MS);
  mkdirSync(CACHE, { recursive: true });
  // Another worker may be installing the same tool, so the folder appears only when it is complete.
  const draft = mkdtempSync(join(CACHE, "draft-"));
  try {
    await cp(PINS, draft, { recursive: true });
    await install(draft);
    if (!existsSync(folder)) renameSync(draft, folder);
  } catch (error) {
    const reason = `${name} could not be installed: ${(error as Error).message.split("\n").at(-1)}`;
    console.warn(`Skipped: ${reason}`);
    test.skip(true, reason);
  } finally {
    await remove(draft);
  }
  return folder;
}

/** Installs pinned Python packages in an environment of their own. @returns its interpreter */
export async function installPythonTool(name: string, requirements: string): Promise<string> {
  const isWindows = process.platform === "win32";
  const python = isWindows ? "venv/Scripts/python.exe" : "venv/bin/python";
  const tools = await installTool(name, requirements, async (folder) => {
    await succeed(folder, isWindows ? "python" : "python3", "-m", "venv", "venv");
    await succeed(
      folder,
      join(folder, python),
      "-m",
      "pip",
      "install",
      "--no-deps",
      "--no-compile",
      "-r",
      requirements,
    );
  });
  return join(tools, python);
}

/**
 * Installs a pinned program from conda-forge, which needs `micromamba` on the PATH.
 *
 * @returns the command that runs it. Some programs need the variables of their environment.
 */
export async function installCondaTool(program: string): Promise<[string, ...string[]]> {
  const pins = `${program}/conda.txt`;
  const flags = ["--yes", "--override-channels", "--channel", "conda-forge", "--file", pins];
  // A conda environment cannot be moved, so it is created outside the draft.
  const prefix = join(CACHE, `conda-${digest(readText(PINS, pins))}`);
  await installTool(program, pins, (folder) => succeed(folder, "micromamba", "create", "--prefix", prefix, ...flags));
  return ["micromamba", "run", "--prefix", prefix, program];
}

/** A fixture for the package as a user gets it. All tests of a run share one installation, and must not change it. */
import type { SpawnSyncReturns } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { spawnSync } from "cross-spawn";
import { ROOT } from "../../scripts/lib/files.ts";
import { expect, test as base } from "./harness.ts";

export { expect };

export interface Installed {
  /** The user's project, which has the package in its `node_modules`. */
  readonly project: string;
  /** The package's folder. */
  readonly root: string;
  /** The path of `bin/lockstep.mjs`. */
  readonly program: string;
  /** An empty folder of this test's own, outside the repository. */
  readonly folder: string;
  /** Runs the installed `lockstep` in `folder`. */
  readonly lockstep: (...args: string[]) => SpawnSyncReturns<string>;
}

const INSTALL_MS = 300_000;
const temporary = (): string => process.env["E2E_TEMP"] ?? "";

export const test = base.extend<{ readonly installed: Installed }>({
  installed: [async ({ browserName: _browser }, use) => use(packageIn(await sharedProject())), { timeout: INSTALL_MS }],
});

/** An empty folder outside the repository, which is removed after the run. */
export const scratchFolder = (): string => mkdtempSync(join(temporary(), "work-"));

export function npm(cwd: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync("npm", args, { cwd, encoding: "utf8" });
  expect(status, stderr).toBe(0);
  return stdout.trim();
}

export function install(project: string, source: string): void {
  writeFileSync(join(project, "package.json"), "{}");
  npm(project, "install", "--no-audit", "--no-fund", "--prefer-offline", "--allow-git=root", source);
}

export function packageIn(project: string): Installed {
  const [root, folder] = [join(project, "node_modules/lockstep"), scratchFolder()];
  const program = join(root, "bin/lockstep.mjs");
  const lockstep = (...args: string[]) =>
    spawnSync(process.execPath, [program, ...args], { cwd: folder, encoding: "utf8" });
  return { project, root, program, folder, lockstep };
}

/** The worker that creates the folder installs the package. The others wait for its result. */
async function sharedProject(): Promise<string> {
  const project = join(temporary(), "project");
  const result = join(temporary(), "install-error.txt");
  if (createsFolder(project)) {
    writeFileSync(`${result}.partial`, installTarball(project));
    renameSync(`${result}.partial`, result);
  }
  await expect.poll(() => existsSync(result), { timeout: INSTALL_MS }).toBe(true);
  expect(readFileSync(result, "utf8"), "the installation's error").toBe("");
  return project;
}

function createsFolder(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch {
    return false;
  }
}

/** Packs the site that is already built, because other tests are reading it. @returns the error, or "" */
function installTarball(project: string): string {
  try {
    install(project, join(project, npm(ROOT, "pack", "--silent", "--ignore-scripts", "--pack-destination", project)));
    return "";
  } catch (error) {
    return String(error);
  }
}

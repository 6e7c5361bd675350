/** Installs the packages of the lock file. This runs before any package exists, so it uses only Node's modules. */
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../bin/errors.mjs";
import { readJson, ROOT } from "./files.ts";
import { indexLocks } from "./lock-index.ts";
import { causeIn, log } from "./log.ts";

type Locked = Record<
  string,
  { version?: string; optional?: boolean; os?: string[]; cpu?: string[]; optionalDependencies?: object }
>;

/** The explicit flags override NODE_ENV=production and the settings of an npm that called this script. */
const NPM_CI =
  "npm ci --include=dev --include=optional --ignore-scripts --no-audit --no-fund " +
  "--global=false --dry-run=false --package-lock-only=false --loglevel=error";

const OTHER_MANAGERS = { ".modules.yaml": "pnpm", ".yarn-integrity": "yarn", ".yarn-state.yml": "yarn" };

export function prepareCheckout() {
  indexLocks();
  if (!needsInstall(ROOT)) return;
  log("Installing packages (npm ci) …");
  installPackages(ROOT);
  // npm reports success when the download of an optional package fails.
  if (needsInstall(ROOT))
    throw new UserError("npm skipped a native package for this platform. Check your connection and try again.");
}

export function installPackages(folder: string) {
  // npm rejects allow-scripts in the environment, where an outer npm puts it.
  const env = { ...process.env, npm_config_allow_scripts: undefined };
  // Windows needs a shell for npm.cmd. The command is a constant, so there is nothing to quote.
  const { status, stderr } = spawnSync(NPM_CI, { cwd: folder, env, shell: true, encoding: "utf8" });
  if (status !== 0)
    throw new UserError(
      `npm could not install the packages: ${causeIn(stderr)}\n` +
        "Check your connection and npm's registry and proxy settings, then try again.",
    );
}

export function needsInstall(folder: string) {
  const modules = join(folder, "node_modules");
  if (!existsSync(modules)) return true;
  // A linked folder belongs to another checkout.
  if (lstatSync(modules).isSymbolicLink()) return false;
  const [, manager] = Object.entries(OTHER_MANAGERS).find(([marker]) => existsSync(join(modules, marker))) ?? [];
  if (manager !== undefined) {
    const names = Object.keys(readJson(folder, "package.json").devDependencies);
    const missing = names.find((name) => !existsSync(join(modules, name)));
    if (missing !== undefined) throw new UserError(`The package ${missing} is missing. Run ${manager} install.`);
    return false;
  }
  // npm writes this file last, so an interrupted install has none.
  if (!existsSync(join(modules, ".package-lock.json"))) return true;
  return isOutdated(readJson(folder, "package-lock.json").packages, readJson(modules, ".package-lock.json").packages);
}

/**
 * Native binaries are optional dependencies, which npm skips silently on an unsupported Node. Each package needs one
 * of its binaries for this platform.
 */
function isOutdated(wanted: Locked, installed: Locked) {
  return Object.entries(wanted).some(([path, { version, optional, optionalDependencies = {} }]) => {
    if (path === "" || optional === true) return false;
    const binaries = Object.keys(optionalDependencies)
      .map((name) => `node_modules/${name}`)
      .filter((binary) => wanted[binary]?.os?.includes(process.platform) && wanted[binary].cpu?.includes(process.arch));
    return installed[path]?.version !== version || (binaries.length > 0 && !binaries.some((one) => one in installed));
  });
}

/** Finds a real server: the installed one, or else one that is downloaded once into the user's cache. */
import { homedir } from "node:os";
import { join } from "node:path";
import { spawnSync } from "cross-spawn";
import { UsageError } from "../../engine/node/usage.ts";

export interface Installed {
  /** The version that the server reports. */
  readonly release: string;
  /** An executable or a class path. */
  readonly path: string;
}

export interface RealSystem {
  /** The name of the system's conformance suite and of its folder of recordings. */
  readonly name: string;
  readonly newest: string;
  /** The environment variable that overrides the server's path. */
  readonly variable: string;
  /** The path at which a system package installs the server. */
  readonly usualPath: string;
  /** Replaces the user's cache folder. */
  readonly cache?: string;
  pathIn(folder: string): string;
  /** Undefined if no working server is at that path. */
  releaseAt(path: string): string | undefined;
  /** @returns the error, or null on success */
  fetch(release: string, folder: string): string | null;
}

const FETCH_WITHIN_MS = 300_000;

/** Removes `--release X` from the arguments. */
export function releaseAmong(args: readonly string[]): { readonly release?: string; readonly rest: readonly string[] } {
  const at = args.indexOf("--release");
  if (at < 0) return { rest: args };
  const release = args[at + 1] ?? "";
  if (!/^\d+(\.\d+){1,2}$/.test(release)) throw new UsageError("--release takes a release, such as 1.2.3 or 18.6");
  return { release, rest: args.toSpliced(at, 2) };
}

/**
 * Prints which server was found, or why none was.
 *
 * @param release requires exactly this release
 */
export function findServer(system: RealSystem, release: string | undefined): Installed | null {
  const found = findInstalled(system, release) ?? cachedOrFetched(system, release ?? system.newest);
  process.stdout.write(typeof found === "string" ? `skipped: ${found}\n` : `against ${system.name} ${found.release}\n`);
  return typeof found === "string" ? null : found;
}

function installedAt(system: RealSystem, path: string): Installed | null {
  const release = system.releaseAt(path);
  return release === undefined ? null : { release, path };
}

function findInstalled(system: RealSystem, release: string | undefined): Installed | null {
  const named = process.env[system.variable];
  const found = installedAt(system, named ?? system.usualPath);
  if (found === null && named !== undefined)
    throw new UsageError(`${system.variable} is set to ${named}, which does not run. Correct or unset it.`);
  return release === undefined || found?.release === release ? found : null;
}

function cachedOrFetched(system: RealSystem, release: string): Installed | string {
  const folder = join(
    system.cache ?? process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"),
    "lockstep",
    `${system.name}-${release}`,
  );
  const path = system.pathIn(folder);
  const found =
    installedAt(system, path) ?? system.fetch(release, folder) ?? installedAt(system, path) ?? `${path} does not run`;
  return typeof found === "string" ? `${system.name} ${release} is not installed, and ${found}` : found;
}

/**
 * Runs the first of these package managers that is installed.
 *
 * @returns the error, or null on success
 */
export function fetchWith(tools: readonly string[], args: readonly string[]): string | null {
  const tool = tools.find((one) => spawnSync(one, ["--version"]).status === 0);
  if (tool === undefined) return `fetching it needs ${tools.join(" or ")}`;
  process.stderr.write(`downloading it into the cache: ${tool} ${args.join(" ")}\n`);
  return spawnSync(tool, args, { stdio: "ignore", timeout: FETCH_WITHIN_MS }).status === 0
    ? null
    : `${tool} could not fetch it`;
}

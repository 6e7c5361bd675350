/** Compares the client libraries of the user's project with those that a check runs. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import major from "semver/functions/major.js";
import satisfies from "semver/functions/satisfies.js";
import valid from "semver/functions/valid.js";
import { joinSource, splitSource } from "../../../engine/labs/own/driver.ts";
import {
  librariesIn,
  markedRedlock,
  PACKAGES,
  packagesIn,
  withRedlock,
} from "../../../engine/systems/all/libraries.ts";

/** The version of each package that the checked file would get. */
export type Installed = Readonly<Record<string, string>>;

export interface OtherVersion {
  readonly name: string;
  readonly installed: string;
  readonly tested: string;
}

const UPSTASH = "@upstash/redis";
/** The version that the driver's `upstash` imitates, with any patch number. */
const UPSTASH_VERSION = "1.41";

function versionIn(manifest: string): string | undefined {
  try {
    return valid(JSON.parse(readFileSync(manifest, "utf8")).version) ?? undefined;
  } catch {
    return undefined;
  }
}

export function installedFor(file: string): Installed {
  // Some packages do not export their manifest, so `resolve` would not find it.
  const folders = createRequire(resolve(file)).resolve.paths("redis") ?? [];
  const versions = [...PACKAGES, UPSTASH].flatMap((name) => {
    const version = folders.map((folder) => versionIn(join(folder, name, "package.json"))).find(Boolean);
    return version === undefined ? [] : [[name, version]];
  });
  return Object.fromEntries(versions);
}

/** The installed package that stands behind one that the source imports. A draft names node-redis only as `redis`. */
export const installedName = (name: string, installed: Installed): string =>
  name === "redis" && !(name in installed) ? "@redis/client" : name;

/** @param runtime the version of each library that ran */
export function otherVersionsIn(source: string, runtime: Installed, installed: Installed): OtherVersion[] {
  // The imitation of Upstash runs on ioredis, which the application does not use.
  const isUpstash = splitSource(source).driver?.includes("upstash(") === true;
  const ran = packagesIn(source).map((name): [string, string | undefined] =>
    isUpstash && name === "ioredis"
      ? [UPSTASH, UPSTASH_VERSION]
      : [installedName(name, installed), runtime[librariesIn(source, [name])[0] ?? ""]],
  );
  return [...new Map(ran)].flatMap(([name, tested]) => {
    const version = installed[name];
    const isOther = version !== undefined && tested !== undefined && !satisfies(version, tested);
    return isOther ? { name, installed: version, tested } : [];
  });
}

/** Versions 4 and 5 of `redlock` can both run, so this marks the source with the installed one, unless it names one. */
export function withInstalledRedlock(source: string, file: string): string {
  if (!packagesIn(source).includes("redlock") || markedRedlock(source) !== undefined) return source;
  const isOlder = major(installedFor(file)["redlock"] ?? "5.0.0") < 5;
  // In the driver, the marker would count as the user's edit.
  const { module, driver } = splitSource(source);
  return isOlder ? joinSource({ module: withRedlock(module, "4"), driver }) : source;
}

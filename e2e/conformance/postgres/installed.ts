/** Finds a real PostgreSQL on the PATH, or fetches conda-forge's package. PgBouncer must be installed separately. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { RELEASE } from "../../../engine/systems/postgres/core/protocol.ts";
import { fetchWith, type RealSystem } from "../real-system.ts";

const versionOf = (path: string): string | undefined =>
  /\d+(\.\d+)+/.exec(spawnSync(path, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[0];

/** Neither server runs as root, and other users cannot read root's cache. */
export const NOBODY = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

export const REAL_POSTGRES: RealSystem = {
  name: "postgres",
  newest: RELEASE,
  variable: "POSTGRES",
  usualPath: "postgres",
  ...(NOBODY && { cache: "/var/cache" }),
  pathIn: (folder) => join(folder, "bin", "postgres"),
  releaseAt: versionOf,
  fetch: (release, folder) =>
    fetchWith(
      ["micromamba", "conda"],
      ["create", "-y", "-p", folder, "--override-channels", "-c", "conda-forge", `postgresql=${release}`],
    ),
};

export const PGBOUNCER = process.env["PGBOUNCER"] ?? "pgbouncer";
export const pgbouncerRelease = (): string | undefined => versionOf(PGBOUNCER);

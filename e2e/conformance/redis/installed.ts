/** Finds a real Redis on the PATH, or fetches conda-forge's package. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { NEWEST } from "../../../engine/systems/redis/core/releases.ts";
import { fetchWith, type RealSystem } from "../real-system.ts";

export const REAL_REDIS: RealSystem = {
  name: "redis",
  newest: NEWEST,
  variable: "REDIS_SERVER",
  usualPath: "redis-server",
  pathIn: (folder) => join(folder, "bin", "redis-server"),
  releaseAt: (path) =>
    /^Redis server v=(\d+\.\d+\.\d+)/.exec(spawnSync(path, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[1],
  fetch: (release, folder) =>
    fetchWith(
      ["micromamba", "conda"],
      ["create", "-y", "-p", folder, "--override-channels", "-c", "conda-forge", `redis-server=${release}`],
    ),
};

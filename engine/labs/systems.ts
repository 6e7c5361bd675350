/** Which programs there are, over which client library, and who says who holds. */
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../sim/command.ts";
import type { Env } from "../sim/process.ts";
import { SPEAKS_TO } from "./catalog.ts";
import type { LabConfig } from "./config.ts";
import type { Driver } from "./driver.ts";
import { EtcdDriver } from "./drivers/etcd.ts";
import { RedisDriver } from "./drivers/redis.ts";
import { ZkDriver } from "./drivers/zookeeper.ts";
import { FOUND as FOUND_PROGRAMS } from "./generated/programs.ts";
import { FOUND as TRUTHS } from "./generated/truth.ts";
import type { AnyProgram } from "./program.ts";
import type { Truth } from "./truth.ts";

export const PROGRAMS: Readonly<Record<string, AnyProgram>> = Object.fromEntries(
  Object.values(FOUND_PROGRAMS)
    .flat()
    .map((program) => [program.id, program]),
);

export function programNamed(id: string): AnyProgram {
  return present(PROGRAMS[id], `program ${id}`);
}

/** @param ttl how long a session of ZooKeeper asks to last in silence; the server grants it within bounds of its own */
export function driverOf(program: string, servers: readonly ProcessId[], ttl: Micros, env: Env): Driver {
  const family = SPEAKS_TO.get(program);
  if (family !== "zookeeper") return family === "redis" ? new RedisDriver(servers, env) : new EtcdDriver(servers, env);
  return new ZkDriver(env, {
    servers,
    timeout: ttl,
    watchesAgain: true,
    givesUp: false,
    ...programNamed(program).library,
  });
}

export function truthOf(config: LabConfig): Truth {
  return TRUTHS[config.system](config);
}

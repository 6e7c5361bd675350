/** Changes the options of `ioredis` where the simulation, or a stored run, cannot follow them. */
import type { RedisOptions } from "ioredis";
import { state } from "../kernel.ts";

/** The stand-in of runtime 1 ignored these options, and sent no handshake. */
const RUNTIME_1 = {
  connectionName: null,
  disableClientInfo: true,
  enableAutoPipelining: false,
  password: null,
  protocol: 2,
  sentinels: null,
  username: null,
};

/** That stand-in also ignored a URL's query, as in `redis://cache?db=4`, and the option `path`. */
function asInRuntime1(argument: unknown): unknown {
  if (typeof argument === "string") return argument.split("?")[0];
  return typeof argument === "object" ? { ...argument, path: undefined } : argument;
}

/** The constructor's arguments, of which an earlier one wins. */
export function simulatedArguments(given: readonly unknown[]): readonly unknown[] {
  return state.start.isRuntime1 ? [RUNTIME_1, ...given.map(asInRuntime1)] : given;
}

/** A client that asks the sentinels for a replica keeps them, and is refused when it connects. */
export function skipDiscovery(options: RedisOptions): void {
  if (options.sentinels && options.role !== "slave")
    Object.assign(options, { sentinels: null, host: `${state.start.sentinelPrefix}${options.name}` });
}

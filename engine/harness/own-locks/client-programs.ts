/** The programs of both Redis clients, with their recordings. Each finds its library in the variable `Redis`. */
import { join } from "node:path";
import { RECORDINGS } from "../recordings.ts";
import * as ioredis from "./ioredis-programs.ts";
import * as nodeRedis from "./node-redis-programs.ts";

/** `fault(ORDER)` instructs the proxy. `show` logs a result or an error. */
const PRELUDE = `const fault = (order) => console.log("!" + order);
const plain = (_, value) => (value instanceof Error ? value.name + ": " + value.message.replace(/ script: .*/, "") : value);
const show = async (result) => console.log(JSON.stringify(await Promise.resolve(result).catch((error) => error), plain) ?? "undefined");
const event = (redis, name) => new Promise((resolve) => redis.once(name, resolve));
const clients = [];`;

export interface ClientProgram {
  readonly title: string;
  readonly library: "ioredis" | "redis";
  /** The file with the lines that the program logged in Node, on a real Redis. */
  readonly recording: string;
  readonly bodyFor: (port: number) => string;
}

const CLIENTS = [
  ["ioredis", "ioredis", ioredis],
  ["node-redis", "redis", nodeRedis],
] as const;

export const CLIENT_PROGRAMS = CLIENTS.flatMap(([folder, library, client]) =>
  Object.entries(client.PROGRAMS).map(
    ([name, program]): ClientProgram => ({
      title: `${folder}: ${name}`,
      library,
      recording: join(RECORDINGS, folder, `${name.replaceAll(/\W+/g, "-")}.txt`),
      bodyFor: (port) =>
        `const PORT = ${port}; ${PRELUDE} ${client.PRELUDE}\ntry { ${program} } finally { clients.forEach(close); }`,
    }),
  ),
);

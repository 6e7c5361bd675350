/** The real node-redis, with hooks that attribute each command to a line and refuse what is not simulated. */
import { RedisClient, RedisClientPool, defineScript as realDefineScript } from "@redis/client";
import { unsupported } from "../kernel.ts";
import { rememberCaller, restoreCaller } from "./net.ts";

export * from "@redis/client";

type Options = Readonly<Record<string, unknown>>;
type Script = Parameters<typeof realDefineScript>[0];

// An ES import of these CommonJS files would be a read-only copy.
const encoder: object = require("@redis/client/dist/lib/RESP/encoder.js");
const commands: Record<string, object> = require("@redis/client/dist/lib/commands/index.js").default;
const queue: object = require("@redis/client/dist/lib/client/commands-queue.js").default.prototype;
const multi: object = require("@redis/client/dist/lib/client/multi-command.js").default.prototype;

/** Calls `hook` with the arguments of each call of a method, before the method runs. */
function before(owner: object, name: string, hook: (...args: never[]) => void): void {
  const method = Reflect.get(owner, name) as (...args: unknown[]) => unknown;
  Reflect.set(owner, name, function (this: unknown, ...args: never[]): unknown {
    hook(...args);
    return method.apply(this, args);
  });
}

before(queue, "addCommand", rememberCaller);
before(queue, "addBatch", (batch: readonly { args: object }[]) => batch.forEach(({ args }) => rememberCaller(args)));
before(encoder, "default", restoreCaller);

const refusal = (what: string) => (): never => unsupported(what);
const refuseCallbacks = refusal("The callback API of node-redis");

/** Since version 4 the package ignores a callback, so the program would wait forever. */
function checkArguments(...args: unknown[]): void {
  if (typeof args.at(-1) === "function") refuseCallbacks();
}

for (const command of new Set(Object.values(commands))) before(command, "parseCommand", checkArguments);
for (const name of ["sendCommand", "QUIT", "SELECT", "WATCH"]) before(RedisClient.prototype, name, checkArguments);
before(multi, "exec", checkArguments);

Object.assign(RedisClient.prototype, {
  legacy: refuseCallbacks,
  executeIsolated: refusal("executeIsolated of node-redis 4"),
});
// The package `redis` adds these to `@redis/client`.
for (const name of ["bf", "cf", "cms", "ft", "json", "tDigest", "topK", "ts"])
  Object.defineProperty(RedisClient.prototype, name, { get: refusal(`The Redis module ${name}`) });

/** Version 6 asks for RESP3 by default, and the simulated server speaks only RESP2. */
function withResp2(options: Options): { RESP: 2 } {
  if (options["RESP"] === 3 || options["clientSideCache"]) unsupported("RESP3");
  if (options["legacyMode"]) refuseCallbacks();
  return { ...options, RESP: 2 };
}

/** Building a class with every command is slow. This one is built once, as part of the image that all clients share. */
const createPlainClient = RedisClient.factory({ RESP: 2 });

export function createClient(options: Options = {}): unknown {
  const hasOwnCommands = ["scripts", "functions", "modules"].some((name) => options[name]);
  return hasOwnCommands ? RedisClient.create(withResp2(options)) : createPlainClient(withResp2(options) as object);
}

export const createClientPool = (options: Options = {}, pool?: object): unknown =>
  RedisClientPool.create(withResp2(options), pool);

/** In version 4, a script has `transformArguments` instead of `parseCommand`. */
export function defineScript(script: Script & { transformArguments?: (...args: unknown[]) => string[] }): unknown {
  const { transformArguments } = script;
  if (transformArguments === undefined) return realDefineScript(script);
  const parseCommand: Script["parseCommand"] = (parser, ...args) => parser.push(...transformArguments(...args));
  return realDefineScript({ ...script, parseCommand });
}

export const commandOptions = refusal("commandOptions of node-redis 4");
export const createCluster = refusal("Redis Cluster");
export const createSentinel = refusal("Redis Sentinel");
export const createMultiDbClient = refusal("A multi-database client");
export const createMultiDbClientPool = refusal("A multi-database pool");
export const createMultiDbCluster = refusal("Redis Cluster");
export const createMultiDbSentinel = refusal("Redis Sentinel");

/** The arguments and replies of `@upstash/redis`, on an `ioredis` connection. Its HTTP transport is not simulated. */
import type * as Published from "../../../../bin/driver.mjs";
import { unsupported } from "../kernel.ts";

const POSITIONAL = /^(get(set|del)?|setnx|p?setex|del|unlink|exists|p?expire(at)?|p?ttl|persist|(in|de)cr(by)?|ping)$/;

const serialize = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value ?? null));

/** Upstash parses each reply as JSON, so a token of digits comes back as a number. */
function deserialize(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(deserialize);
  try {
    const value: unknown = JSON.parse(reply as string);
    return typeof value === "number" && String(value) !== reply ? reply : value;
  } catch {
    return reply;
  }
}

/** Of options that exclude each other, the package sends the first. */
function flagsOf(options: Readonly<Record<string, unknown>>): unknown[] {
  if (typeof options !== "object") throw new TypeError("The options of set() must be an object.");
  const expiry = ["ex", "px", "exat", "pxat"].find((name) => typeof options[name] === "number");
  const flags = [options["nx"] ? "nx" : "xx", "get", ...(expiry === undefined ? ["keepTtl"] : [])]
    .filter((name) => options[name])
    .map((name) => name.toUpperCase());
  return expiry === undefined ? flags : [...flags, expiry.toUpperCase(), options[expiry]];
}

export const upstash: typeof Published.upstash = (redis) => {
  const send = (name: string, ...args: unknown[]): Promise<unknown> =>
    redis.call(name, ...args.map(serialize)).then(deserialize);
  const evaluate =
    (name: string) =>
    (script: string, keys: unknown[], args: unknown[] = []) =>
      send(name, script, keys.length, ...keys, ...args);
  const commands = {
    set: (key: string, value: unknown, options = {}) => send("set", key, value, ...flagsOf(options)),
    eval: evaluate("eval"),
    evalsha: evaluate("evalsha"),
    scriptLoad: (script: string) => send("script", "load", script),
  };
  return new Proxy(commands, {
    get(_, name) {
      if (typeof name !== "string" || name === "then" || name in commands) return Reflect.get(commands, name);
      return (...args: unknown[]) =>
        POSITIONAL.test(name) ? send(name, ...args) : unsupported(`${name} of @upstash/redis`);
    },
  });
};

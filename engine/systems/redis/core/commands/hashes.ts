/** Hash commands. A reentrant lock keeps its hold count in a hash. */
import { lower } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec, since } from "../call.ts";
import { addLongDouble, isLongDouble } from "../long-double.ts";
import { int64, INT64_MAX, INT64_MIN, integer, toInt64 } from "../numbers.ts";
import {
  array,
  bulk,
  bulks,
  EMPTY,
  int,
  NIL,
  OK,
  RedisCommandError,
  type RedisReply,
  SYNTAX,
  wrongArity,
} from "../reply.ts";
import { scanWithin } from "./keys.ts";

const NONE: ReadonlyMap<string, string> = new Map();

function fields(call: RedisCall): ReadonlyMap<string, string> {
  return call.keys.readAs(arg(call, 1), "hash")?.fields ?? NONE;
}

function hset(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const name = lower(arg(call, 0));
  if (args.length % 2 !== 0) throw new RedisCommandError(wrongArity(name));
  const key = arg(call, 1);
  const hash = keys.edit(key, "hash").fields;
  const before = hash.size;
  for (let i = 2; i < args.length; i += 2) hash.set(arg(call, i), arg(call, i + 1));
  keys.onKeyChange("h", "hset", key);
  return name === "hmset" ? OK : int(hash.size - before);
}

function hsetnx(call: RedisCall): RedisReply {
  const { keys } = call;
  const key = arg(call, 1);
  if (keys.peekAs(key, "hash")?.fields.has(arg(call, 2))) return int(0);
  keys.edit(key, "hash").fields.set(arg(call, 2), arg(call, 3));
  keys.onKeyChange("h", "hset", key);
  return int(1);
}

function hdel(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const key = arg(call, 1);
  if (keys.peekAs(key, "hash") === null) return int(0);
  const hash = keys.edit(key, "hash").fields;
  const removed = args.slice(2).filter((field) => hash.delete(field)).length;
  if (removed > 0) {
    keys.onKeyChange("h", "hdel", key);
    keys.dropIfEmpty(key);
  }
  return int(removed);
}

function hgetdel(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const [key, names] = [arg(call, 1), args.slice(4)];
  const old = keys.peekAs(key, "hash")?.fields ?? NONE;
  if (lower(arg(call, 2)) !== "fields")
    throw new RedisCommandError("ERR Mandatory argument FIELDS is missing or not at the right position");
  const count = Number(toInt64(arg(call, 3)));
  if (count < 1) throw new RedisCommandError("ERR Number of fields must be a positive integer");
  if (count !== names.length)
    throw new RedisCommandError("ERR The `numfields` parameter must match the number of arguments");
  const values = names.map((name, i) => (names.indexOf(name) === i ? old.get(name) : null));
  const deletion = ["HDEL", key, ...names];
  hdel({ ...call, args: deletion });
  call.rewrite(deletion);
  return bulks(values);
}

function hincrby(call: RedisCall): RedisReply {
  const { keys } = call;
  const [key, field] = [arg(call, 1), arg(call, 2)];
  const by = int64(arg(call, 3));
  const old = toInt64(keys.peekAs(key, "hash")?.fields.get(field) ?? "0");
  if (old === null) throw new RedisCommandError("ERR hash value is not an integer");
  const next = old + by;
  if (next > INT64_MAX || next < INT64_MIN) throw new RedisCommandError("ERR increment or decrement would overflow");
  keys.edit(key, "hash").fields.set(field, String(next));
  keys.onKeyChange("h", "hincrby", key);
  return int(next);
}

function hincrbyfloat(call: RedisCall): RedisReply {
  const { keys } = call;
  const [key, field, by] = [arg(call, 1), arg(call, 2), arg(call, 3)];
  if (!isLongDouble(by)) throw new RedisCommandError("ERR value is not a valid float");
  if (/inf/i.test(by)) throw new RedisCommandError("ERR value is NaN or Infinity");
  const old = keys.peekAs(key, "hash")?.fields.get(field) ?? "0";
  if (!isLongDouble(old)) throw new RedisCommandError("ERR hash value is not a float");
  const sum = addLongDouble(old, by);
  if (typeof sum === "string") throw new RedisCommandError("ERR increment would produce NaN or Infinity");
  keys.edit(key, "hash").fields.set(field, sum.value);
  keys.onKeyChange("h", "hincrbyfloat", key);
  call.rewrite(["HSET", key, field, sum.value]);
  return bulk(sum.value);
}

function hrandfield(call: RedisCall): RedisReply {
  const count = call.args.length === 2 ? null : integer(arg(call, 2));
  const withValues = call.args.length === 4 && lower(arg(call, 3)) === "withvalues";
  if (call.args.length > 3 && !withValues) throw new RedisCommandError(SYNTAX);
  const all = [...fields(call)];
  if (count === null) return all.length === 0 ? NIL : bulk(all[call.rng.below(all.length)]?.[0]);
  const some = pickRandom(call, all, count);
  return some.length === 0 ? EMPTY : bulks(some.flatMap(([field, value]) => (withValues ? [field, value] : [field])));
}

/** Picks up to `count` distinct items at random. A negative count picks exactly -count items, allowing repeats. */
export function pickRandom<T>({ rng }: RedisCall, all: readonly T[], count: number): T[] {
  if (all.length === 0) return [];
  if (count < 0) return Array.from({ length: -count }, () => all[rng.below(all.length)] as T);
  const rest = [...all];
  if (count >= rest.length) return rest;
  return Array.from({ length: count }, () => rest.splice(rng.below(rest.length), 1)[0] as T);
}

export const hashCommands: readonly RedisCommandSpec[] = [
  command("hset", -4, "write", hset),
  command("hmset", -4, "write", hset),
  command("hsetnx", 4, "write", hsetnx),
  command("hget", 3, "", (call) => bulk(fields(call).get(arg(call, 2)))),
  command("hmget", -3, "", (call) => {
    const hash = fields(call);
    return bulks(call.args.slice(2).map((field) => hash.get(field)));
  }),
  command("hdel", -3, "write", hdel),
  ...since("hgetdel", command("hgetdel", -5, "write", hgetdel)),
  command("hexists", 3, "", (call) => int(fields(call).has(arg(call, 2)))),
  command("hlen", 2, "", (call) => int(fields(call).size)),
  command("hstrlen", 3, "", (call) => int((fields(call).get(arg(call, 2)) ?? "").length)),
  command("hkeys", 2, "", (call) => bulks([...fields(call).keys()])),
  command("hvals", 2, "", (call) => bulks([...fields(call).values()])),
  command("hgetall", 2, "", (call) => array([...fields(call)].flat().map(bulk))),
  command("hincrby", 4, "write", hincrby),
  command("hincrbyfloat", 4, "write", hincrbyfloat),
  command("hrandfield", -2, "", hrandfield),
  command("hscan", -3, "", (call) => scanWithin(call, [...fields(call)])),
];

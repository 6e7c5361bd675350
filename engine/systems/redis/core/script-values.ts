/** Conversions between Redis replies and Lua values. */
import { lower } from "./bytes.ts";
import { toInt64 } from "./lua/strings.ts";
import { LuaTable, type LuaValue } from "./lua/value.ts";
import { formatDouble } from "./numbers.ts";
import type { RedisRules } from "./releases.ts";
import { array, bulk, error, int, NIL, type RedisReply, status } from "./reply.ts";

const NESTED_MAX = 100;

export function errorTable(text: string): LuaTable {
  const table = new LuaTable();
  table.set("err", text);
  return table;
}

/** Converts a reply to a Lua value. Nil becomes false, and a status or an error becomes a table. */
export function toLua(reply: RedisReply): LuaValue {
  switch (reply.type) {
    case "int":
      return reply.value;
    case "bulk":
      return reply.value;
    case "nil":
    case "nilarray":
      return false;
    case "error":
      return errorTable(reply.value);
    case "status": {
      const table = new LuaTable();
      table.set("ok", reply.value);
      return table;
    }
    case "array": {
      const table = new LuaTable();
      table.items = reply.items.map(toLua);
      return table;
    }
  }
}

const SETS = new Set(["smembers", "sinter", "sunion", "sdiff"]);
const DOUBLES = new Set(["zscore", "zincrby"]);
const MAPS = new Set(["hgetall", "config"]);

/** Like `toLua`, after `redis.setresp(3)`: nil stays nil, and maps, sets and doubles become tagged tables. */
export function toLua3(name: string, args: readonly string[], reply: RedisReply): LuaValue {
  const wrapped = (kind: "map" | "set" | "double", value: LuaValue): LuaTable => {
    const table = new LuaTable();
    table.set(kind, value);
    return table;
  };
  if (reply.type === "nil" || reply.type === "nilarray") return undefined;
  if (reply.type === "bulk" && DOUBLES.has(name)) return wrapped("double", Number(reply.value));
  if (reply.type !== "array") return toLua(reply);
  const inner = (one: RedisReply): LuaValue => toLua3("", args, one);
  if (MAPS.has(name)) {
    const map = new LuaTable();
    for (let i = 0; i + 1 < reply.items.length; i += 2)
      map.set(inner(reply.items[i] as RedisReply), inner(reply.items[i + 1] as RedisReply));
    return wrapped("map", map);
  }
  if (SETS.has(name)) {
    const set = new LuaTable();
    for (const item of reply.items) set.set(inner(item), true);
    return wrapped("set", set);
  }
  const table = new LuaTable();
  if (/^z.*range/.test(name) && args.some((word) => lower(word) === "withscores")) {
    for (let i = 0; i + 1 < reply.items.length; i += 2) {
      const pair = new LuaTable();
      pair.items = [
        inner(reply.items[i] as RedisReply),
        wrapped("double", Number((reply.items[i + 1] as RedisReply & { readonly type: "bulk" }).value)),
      ];
      table.items.push(pair);
    }
    return table;
  }
  table.items = reply.items.map(inner);
  return table;
}

/**
 * Converts a script's return value to a reply. Numbers are truncated to integers, and an array ends at its first nil.
 */
export function toReply(value: LuaValue, rules: RedisRules, depth = 0): RedisReply {
  if (typeof value === "string") return bulk(value);
  if (typeof value === "number") return int(toInt64(value));
  if (typeof value === "boolean") return value ? int(1) : NIL;
  if (!(value instanceof LuaTable)) return NIL;
  if (depth > NESTED_MAX) return error("ERR reached lua stack limit");
  const failure = value.get("err");
  if (typeof failure === "string") return error(withoutLines(failure));
  const fine = value.get("ok");
  if (typeof fine === "string") return status(withoutLines(fine));
  const number = value.get("double");
  if (typeof number === "number") return bulk(formatDouble(number, rules));
  const map = value.get("map");
  if (map instanceof LuaTable)
    return array(
      map.keys().flatMap((key) => [toReply(key, rules, depth + 1), toReply(map.get(key), rules, depth + 1)]),
    );
  const set = value.get("set");
  if (set instanceof LuaTable) return array(set.keys().map((key) => toReply(key, rules, depth + 1)));
  const big = value.get("big_number");
  if (typeof big === "string") return bulk(withoutLines(big));
  const verbatim = value.get("verbatim_string");
  const plain = verbatim instanceof LuaTable ? verbatim.get("string") : undefined;
  if (typeof plain === "string") return bulk(plain);
  const items: RedisReply[] = [];
  for (let i = 1; value.get(i) !== undefined; i += 1) items.push(toReply(value.get(i), rules, depth + 1));
  return array(items);
}

export function withoutLines(text: string): string {
  return text.replaceAll(/[\r\n]/g, " ");
}

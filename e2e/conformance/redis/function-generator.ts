/** Generates random Redis Functions commands: valid and invalid libraries, and calls of the functions they register. */
import type { Chooser } from "./step.ts";

const NAMES = ["take", "give", "Take"];
const HEADS = ["#!lua name=locks", "#!lua name=more", "#!LUA  NAME='Locks' "];
const BAD_HEADS = ["", "#!lua", "#!js name=a", "#!lua name=a-b", "#!lua name=a name=b", "#!lua x=1", "#! lua name=a"];
const BODIES = [
  "return redis.call('set', keys[1], args[1], 'NX', 'PX', 100000)",
  "if redis.call('get', keys[1]) == args[1] then return redis.call('del', keys[1]) end return 0",
  "return redis.pcall('delex', keys[1], 'ifeq', args[1])",
  "return {keys, args, string.rep('a', 2), redis.REDIS_VERSION, redis.REDIS_VERSION_NUM}",
  "return redis.call('blpop', 'list', 0)",
  "return {redis.call('wait', 1, 0), redis.call('echo', 0.1)}",
  "return type(os.clock())",
  "return KEYS",
  "error('no')",
  "redis.register_function('late', keys)",
];
const FIELDS = [
  "",
  "flags={'no-writes'}",
  "flags={'allow-stale','NO-WRITES'}",
  "description='d'",
  "flags={'x'}",
  "flags=1",
  "description={}",
  "x=1",
];
const BAD_CODE = [
  "return 1",
  "x = 1",
  "return +",
  "redis.call('ping')",
  "local s = string",
  "redis.x = 1",
  ...["()", "('a')", "('a', 1)", "({}, 1)", "('a b', function() end)", "{}", "{function_name='a'}", "{callback=1}"].map(
    (args) => `redis.register_function${args}`,
  ),
];

export function functionCommand(g: Chooser): string[] {
  const kind = g.pick(["load", "load", "call", "call", "call", "bad", "manage"]);
  if (kind === "load") return ["FUNCTION", "LOAD", ...g.maybe("REPLACE"), `${g.pick(HEADS)}\n${registration(g)}`];
  if (kind === "bad")
    return ["FUNCTION", "LOAD", "REPLACE", `${g.pick(g.pick([HEADS, BAD_HEADS]))}\n${g.pick(BAD_CODE)}`];
  if (kind === "call")
    return [
      g.pick(["FCALL", "FCALL", "FCALL_RO"]),
      g.pick(NAMES),
      g.pick(["1", "1", "1", "1", "0", "3", "-1", "x"]),
      "lock",
      g.pick(["x", "token-A"]),
    ];
  return [
    "FUNCTION",
    ...g.pick([
      ["LIST", ...g.maybe("WITHCODE"), ...g.maybe("LIBRARYNAME", "l*"), ...g.maybe(g.pick(["LIBRARYNAME", "zz"]))],
      ["DELETE", g.pick(["locks", "MORE"])],
      ["FLUSH", ...g.maybe(g.pick(["ASYNC", "zz"]))],
      [g.pick(["STATS", "KILL", "zz"])],
    ]),
  ];
}

function registration(g: Chooser): string {
  const [name, callback] = [g.pick(NAMES), `function(keys, args) ${g.pick(BODIES)} end`];
  return `redis.register_function${g.pick([`('${name}', ${callback})`, `{function_name='${name}', callback=${callback}, ${g.pick(FIELDS)}}`])}`;
}

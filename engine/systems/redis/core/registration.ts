/** The restricted environment in which a function library is loaded, with `redis.register_function`. */
import { lower } from "./bytes.ts";
import { library } from "./lua/arguments.ts";
import { isFunction, toConcatString, type Machine } from "./lua/machine.ts";
import { LuaError, type LuaFunction, LuaTable, type LuaValue } from "./lua/value.ts";
import { errorTable } from "./script-values.ts";

/** The flags that a script or function may declare. */
export const FLAGS: readonly string[] = [
  "no-writes",
  "allow-oom",
  "allow-stale",
  "no-cluster",
  "allow-cross-slot-keys",
];
export const NAME = /^\w+$/;
/** Redis uses this message for invalid function names too. */
export const BAD_NAME =
  "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";
const REGISTER = "redis.register_function";

export interface Registered {
  readonly name: string;
  readonly description: string | null;
  readonly flags: readonly string[];
  readonly callback: LuaFunction;
}

type Fail = (why: string) => never;

/**
 * Runs a library's code and returns the functions that it registers.
 *
 * @throws LuaError
 */
export function registeredBy(main: LuaFunction, machine: Machine): readonly Registered[] {
  const { globals } = machine;
  const all: Registered[] = [];
  const fail: Fail = (why) => {
    throw new LuaError(errorTable(`ERR ${why}`), machine.line);
  };
  const redis = library(machine, {
    register_function: ({ values }) => {
      if (machine.globals === globals) fail(`${REGISTER} can only be called on FUNCTION LOAD command`);
      const one = values.length === 1 ? named(values[0], fail) : positional(values, fail);
      if (!NAME.test(one.name)) fail(BAD_NAME);
      if (all.some(({ name }) => name === one.name)) fail("Function already exists in the library");
      all.push(one);
      return [];
    },
  });
  for (const [name, value] of (globals.get("redis") as LuaTable).rest)
    if (/^(log|LOG_|REDIS_)/.test(name as string)) redis.set(name, value);
  machine.globals = seal(new LuaTable(), machine);
  machine.globals.set("redis", seal(redis, machine));
  try {
    main.call([]);
    return all;
  } finally {
    machine.globals = globals;
  }
}

/** Protects a table: a script gets an error if it reads a missing key or writes any key. */
export function seal(table: LuaTable, machine: Machine): LuaTable {
  table.meta = library(machine, {
    __index: (args) => machine.fail(`Script attempted to access nonexistent global variable '${args.text(1)}'`),
  });
  table.readonly = true;
  return table;
}

function positional(values: readonly LuaValue[], fail: Fail): Registered {
  if (values.length !== 2) fail(`wrong number of arguments to ${REGISTER}`);
  const name = toConcatString(values[0]) ?? fail(`first argument to ${REGISTER} must be a string`);
  const callback = isFunction(values[1]) ? values[1] : fail(`second argument to ${REGISTER} must be a function`);
  return { name, callback, description: null, flags: [] };
}

function named(table: LuaValue, fail: Fail): Registered {
  if (!(table instanceof LuaTable))
    fail(`calling ${REGISTER} with a single argument is only applicable to Lua table (representing named arguments).`);
  const given: Partial<Registered> = {};
  for (const key of table.keys()) {
    const word = toConcatString(key) ?? fail(`named argument key given to ${REGISTER} is not a string`);
    Object.assign(given, field(lower(word), table.get(key), fail));
  }
  const name = given.name ?? fail(`${REGISTER} must get a function name argument`);
  const callback = given.callback ?? fail(`${REGISTER} must get a callback argument`);
  return { description: null, flags: [], ...given, name, callback };
}

function field(key: string, value: LuaValue, fail: Fail): Partial<Registered> {
  const mustBe = (kind: string): never => fail(`${key} argument given to ${REGISTER} must be a ${kind}`);
  if (key === "function_name") return { name: toConcatString(value) ?? mustBe("string") };
  if (key === "description") return { description: toConcatString(value) ?? mustBe("string") };
  if (key === "callback") return { callback: isFunction(value) ? value : mustBe("function") };
  if (key !== "flags") fail(`unknown argument given to ${REGISTER}`);
  if (!(value instanceof LuaTable)) fail(`flags argument to ${REGISTER} must be a table representing function flags`);
  const words = value.items.map((item) => lower(toConcatString(item) ?? ""));
  if (words.some((word) => !FLAGS.includes(word))) fail("unknown flag given");
  return { flags: FLAGS.filter((flag) => words.includes(flag)) };
}

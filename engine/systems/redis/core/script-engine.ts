/**
 * Runs Lua scripts and functions, and provides the `redis` table.
 *
 * A script is atomic and sees one instant. Its effects are propagated, not its source. Error messages match Redis's
 * exactly.
 */
import { sha1 } from "@noble/hashes/legacy.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { present } from "../../../base/assert.ts";
import { type Micros, SECOND } from "../../../base/units.ts";
import { bytesToArray, lower } from "./bytes.ts";
import { library } from "./lua/arguments.ts";
import { installBit } from "./lua/bit.ts";
import { installCjson } from "./lua/cjson.ts";
import { type JsonSettings, jsonSettings } from "./lua/json-settings.ts";
import { installLibrary, formatReference } from "./lua/library.ts";
import { isFunction, toConcatString, Machine, STEPS_MAX } from "./lua/machine.ts";
import { installMsgpack } from "./lua/msgpack.ts";
import { compile } from "./lua/parser.ts";
import { RANDOM_START, type RandomState } from "./lua/random.ts";
import { installStruct } from "./lua/struct.ts";
import { LuaError, type LuaFunction, LuaSyntaxError, LuaTable, type LuaValue } from "./lua/value.ts";
import { formatDouble } from "./numbers.ts";
import { FLAGS, type Registered, registeredBy, seal } from "./registration.ts";
import { NEWEST, type RedisRules, rulesOf } from "./releases.ts";
import { error, RedisCommandError, type RedisReply } from "./reply.ts";
import { errorTable, toLua, toLua3, toReply, withoutLines } from "./script-values.ts";

const CHUNK = "user_script";
const FUNCTION_CHUNK = "user_function";

export interface ScriptHost {
  /** The current time, for `os.clock`. */
  readonly now: Micros;
  /** Runs a command for the script. Writes are rejected if the script declared itself read-only. */
  call(args: readonly string[], isReadOnly: boolean): RedisReply;
  /** Returns the error for an unknown command or a wrong number of arguments, or null if the call is valid. */
  checkCommand(args: readonly string[]): string | null;
}

/** The result of compiling a script. */
type Program =
  | { readonly main: LuaFunction; readonly isReadOnly: boolean }
  /** The full error message. */
  | { readonly failure: string };

/** The state that lasts between scripts, which the server checkpoints. */
export interface ScriptState {
  /** The state of `math.random`. */
  readonly random: RandomState;
  /** The `cjson` settings, which scripts can change. */
  readonly json: JsonSettings;
}

export const SCRIPT_START: ScriptState = { random: RANDOM_START, json: jsonSettings() };

/** The size of the compiled script cache, more than any lab needs. The oldest entries are evicted. */
const PROGRAMS_MAX = 500;

/**
 * A Lua interpreter with Redis's library and a cache of compiled scripts. It holds no server state: whatever lasts
 * between scripts is passed in and out, so a new engine would give the same results.
 */
export class ScriptEngine {
  readonly #machine = new Machine(CHUNK, new LuaTable(), new LuaTable());
  readonly #programs = new Map<string, Program>();
  readonly #running: RunningScript = { host: null, isReadOnly: false, resp: 2 };

  readonly #rules: RedisRules;

  constructor(release: string = NEWEST) {
    this.#rules = rulesOf(release);
    installLibrary(this.#machine);
    installRedis(this.#machine, this.#running, release);
    if (this.#rules.osClock) installClock(this.#machine, this.#running);
    installCjson(this.#machine, this.#rules.jsonArraysMarked);
    installBit(this.#machine);
    installMsgpack(this.#machine);
    installStruct(this.#machine);
    protect(this.#machine);
  }

  get state(): ScriptState {
    const { random, json } = this.#machine;
    return { random, json: { ...json } };
  }
  set state({ random, json }: ScriptState) {
    Object.assign(this.#machine, { random, json: { ...json } });
  }

  /** Compiles a script, and returns the full error message, or null if it is valid. */
  check(source: string): string | null {
    const program = this.#program(source);
    return "failure" in program ? program.failure : null;
  }

  /** Whether the script has a `#!lua` shebang without `no-writes`. It then counts as a write even before it writes. */
  isDeclaredWriter(source: string): boolean {
    const program = this.#program(source);
    return source.startsWith("#!") && !("failure" in program) && !program.isReadOnly;
  }

  run(source: string, keys: readonly string[], args: readonly string[], host: ScriptHost): RedisReply {
    const machine = this.#machine;
    const program = this.#program(source);
    if ("failure" in program) return error(program.failure);
    machine.begin(CHUNK);
    machine.globals.set("KEYS", tableOf(keys));
    machine.globals.set("ARGV", tableOf(args));
    Object.assign(this.#running, { host, isReadOnly: program.isReadOnly, resp: 2 });
    return this.#answer(program.main, [], () => `${sha1Hex(source)}, on @${CHUNK}`);
  }

  /**
   * Runs a library's code and returns the functions that it registers.
   *
   * @throws RedisCommandError
   */
  register(body: string): readonly Registered[] {
    const machine = this.#machine;
    machine.begin(FUNCTION_CHUNK);
    try {
      return registeredBy(compile(body, FUNCTION_CHUNK, machine), machine);
    } catch (failure) {
      if (failure instanceof LuaSyntaxError)
        throw new RedisCommandError(`ERR Error compiling function: ${failure.message}`);
      const why = machine.steps < 0 ? "ERR FUNCTION LOAD timeout" : failureText(this.#luaError(failure));
      throw new RedisCommandError(`ERR Error registering functions: ${why}`);
    }
  }

  /** Calls a library function. The library is rerun for each call, because a checkpoint cannot hold closure state. */
  runFunction(
    body: string,
    name: string,
    keys: readonly string[],
    args: readonly string[],
    host: ScriptHost,
  ): RedisReply {
    const { callback, flags } = present(
      this.register(body).find((one) => one.name === name),
      "a function that was loaded",
    );
    Object.assign(this.#running, { host, isReadOnly: flags.includes("no-writes"), resp: 2 });
    return this.#answer(callback, [tableOf(keys), tableOf(args)], () => `${name}, on @${FUNCTION_CHUNK}`);
  }

  #answer(main: LuaFunction, args: readonly LuaValue[], place: () => string): RedisReply {
    try {
      return toReply(main.call(args)[0], this.#rules);
    } catch (thrown) {
      const failure = this.#luaError(thrown);
      return error(`${failureText(failure)} script: ${place()}:${failure.line}.`);
    }
  }

  #luaError(thrown: unknown): LuaError {
    if (thrown instanceof LuaError) return thrown;
    // The JavaScript stack can overflow before Lua's call depth limit is reached.
    if (thrown instanceof RangeError) return new LuaError("stack overflow", this.#machine.line);
    throw thrown;
  }

  #program(source: string): Program {
    const known = this.#programs.get(source);
    if (known !== undefined) return known;
    const program = this.#read(source);
    if (this.#programs.size >= PROGRAMS_MAX) this.#programs.clear();
    this.#programs.set(source, program);
    return program;
  }

  #read(source: string): Program {
    const shebang = readShebang(source);
    if ("failure" in shebang) return shebang;
    try {
      return { main: compile(shebang.body, CHUNK, this.#machine), isReadOnly: shebang.isReadOnly };
    } catch (failure) {
      if (failure instanceof LuaSyntaxError)
        return { failure: `ERR Error compiling script (new function): ${failure.message}` };
      throw failure;
    }
  }
}

/** Parses the shebang line, `#!lua flags=…`. The body keeps its newline, so line numbers are preserved. */
function readShebang(
  source: string,
): { readonly body: string; readonly isReadOnly: boolean } | { readonly failure: string } {
  if (!source.startsWith("#!")) return { body: source, isReadOnly: false };
  const end = source.indexOf("\n");
  if (end < 0) return { failure: "ERR Invalid script shebang" };
  const [engine = "", ...options] = source.slice(0, end).split(" ");
  if (engine !== "#!lua") return { failure: `ERR Unexpected engine in script shebang: ${engine}` };
  const flags: string[] = [];
  for (const option of options) {
    if (option === "") continue;
    if (!option.startsWith("flags=")) return { failure: `ERR Unknown lua shebang option: ${option}` };
    const list = option.slice("flags=".length);
    if (list !== "") flags.push(...list.split(","));
  }
  const wrong = flags.find((flag) => !FLAGS.includes(flag));
  if (wrong !== undefined) return { failure: `ERR Unexpected flag in script shebang: ${wrong}` };
  return { body: source.slice(end), isReadOnly: flags.includes("no-writes") };
}

/** The state of the running script. */
interface RunningScript {
  host: ScriptHost | null;
  isReadOnly: boolean;
  /** The RESP version of the replies that the script receives, set by `redis.setresp`. */
  resp: 2 | 3;
}

function failureText({ value }: LuaError): string {
  return withoutLines(
    value instanceof LuaTable ? (toConcatString(value.get("err")) ?? "ERR unknown error") : `ERR ${plainText(value)}`,
  );
}

function plainText(value: LuaValue): string {
  if (value === undefined) return "nil";
  if (value instanceof LuaTable || isFunction(value)) return formatReference(value);
  if (typeof value === "object") return "userdata: (nil)";
  return toConcatString(value) ?? String(value);
}

/** Protects the globals as Redis does: reading an undefined global or writing any global is an error. */
function protect(machine: Machine): void {
  const { globals } = machine;
  seal(globals, machine);
  for (const value of globals.rest.values()) if (value instanceof LuaTable) value.readonly = true;
}

/** Returns the hexadecimal SHA-1 digest, which identifies a script. */
export function sha1Hex(bytes: string): string {
  return bytesToHex(sha1(bytesToArray(bytes)));
}

function tableOf(texts: readonly string[]): LuaTable {
  const table = new LuaTable();
  table.items = [...texts];
  return table;
}

/** Installs `os.clock`. Redis returns CPU time; this returns the server's time plus 1 µs per script step. */
function installClock(machine: Machine, running: RunningScript): void {
  const clock = (): readonly LuaValue[] => [((running.host?.now ?? 0) + STEPS_MAX - machine.steps) / SECOND];
  machine.globals.set("os", library(machine, { clock }));
}

function installRedis(machine: Machine, running: RunningScript, release: string): void {
  const rules = rulesOf(release);
  const hostOf = (): ScriptHost => present(running.host, "a script that runs has a host");
  const raise = (text: string): never => {
    throw new LuaError(errorTable(text), machine.line);
  };
  const call = (values: readonly LuaValue[]): LuaValue => {
    if (values.length === 0) return errorTable("ERR Please specify at least one argument for this redis lib call");
    const args = values.map((value) => argument(value, rules));
    if (args.includes(undefined)) return errorTable("ERR Lua redis lib command arguments must be strings or integers");
    const reply = hostOf().call(args as string[], running.isReadOnly);
    if (reply.type === "error") {
      const table = errorTable(reply.value);
      // Redis sets this internal flag on the error table, and scripts can see it.
      table.set("ignore_error_stats_update", true);
      return table;
    }
    return running.resp === 3 ? toLua3(lower(args[0] ?? ""), args as string[], reply) : toLua(reply);
  };
  const single = (values: readonly LuaValue[], field: "ok" | "err"): LuaTable => {
    const [text] = values;
    if (values.length !== 1 || typeof text !== "string") return errorTable("ERR wrong number or type of arguments");
    const table = new LuaTable();
    table.set(field, field === "ok" ? text : withCode(text));
    return table;
  };
  const redis = library(machine, {
    call: ({ values }) => {
      const result = call(values);
      const text = result instanceof LuaTable ? result.get("err") : undefined;
      return [typeof text === "string" ? raise(text) : result];
    },
    pcall: ({ values }) => [call(values)],
    error_reply: ({ values }) => [single(values, "err")],
    status_reply: ({ values }) => [single(values, "ok")],
    sha1hex: ({ values }) => {
      if (values.length !== 1) return [raise("ERR wrong number of arguments")];
      return [sha1Hex(toConcatString(values[0]) ?? "")];
    },
    log: (args) => {
      if (args.values.length < 2) return [raise("ERR redis.log() requires two arguments or more.")];
      if (typeof args.values[0] !== "number") return [raise("ERR First argument must be a number (log level).")];
      const level = args.integer(0);
      if (level < 0 || level > 3) return [raise(`ERR Invalid ${rules.logLevelNamed ? "log" : "debug"} level.`)];
      return [];
    },
    setresp: ({ values }) => {
      if (values.length !== 1) return [raise("ERR redis.setresp() requires one argument.")];
      if (values[0] !== 2 && values[0] !== 3) return [raise("ERR RESP version must be 2 or 3.")];
      running.resp = values[0];
      return [];
    },
    replicate_commands: () => [true],
    set_repl: ({ values }) => {
      if (values.length !== 1)
        return [raise(`ERR redis.set_repl() requires ${rules.setReplCountsRight ? "one argument" : "two arguments"}.`)];
      const [flags] = values;
      const isKnown = typeof flags === "number" && flags >= 0 && flags <= 3;
      return isKnown
        ? []
        : [raise("ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.")];
    },
    acl_check_cmd: ({ values }) => {
      if (values.length === 0) return [raise("ERR Please specify at least one argument for this redis lib call")];
      const args = values.map((value) => argument(value, rules));
      if (args.includes(undefined)) return [raise("ERR Lua redis lib command arguments must be strings or integers")];
      const problem = hostOf().checkCommand(args as string[]);
      return [problem === null ? true : raise(problem)];
    },
    breakpoint: () => [false],
    debug: () => [],
  });
  for (const [name, level] of [...LEVELS.entries()].map(([i, one]) => [one, i] as const)) redis.set(name, level);
  for (const [name, value] of Object.entries({
    REPL_NONE: 0,
    REPL_AOF: 1,
    REPL_SLAVE: 2,
    REPL_REPLICA: 2,
    REPL_ALL: 3,
  }))
    redis.set(name, value);
  redis.set("REDIS_VERSION", release);
  redis.set(
    "REDIS_VERSION_NUM",
    release.split(".").reduce((sum, part) => sum * 256 + Number(part), 0),
  );
  machine.globals.set("redis", redis);
}

const LEVELS = ["LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING"];

/** Prefixes the generic code ERR to an error message that has no code. */
function withCode(text: string): string {
  if (text.startsWith("-")) return withCode(text.slice(1));
  return text.includes(" ") ? text : `ERR ${text}`;
}

function argument(value: LuaValue, rules: RedisRules): string | undefined {
  if (value === 0 && rules.shortestDoubles) return "0";
  return typeof value === "number" ? formatDouble(value, rules) : typeof value === "string" ? value : undefined;
}

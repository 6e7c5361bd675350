/** Function libraries and the FUNCTION command. Unlike scripts, libraries are replicated and persisted. */
import { lower, untilNul } from "./bytes.ts";
import { globMatches } from "./glob.ts";
import { BAD_NAME, NAME, type Registered } from "./registration.ts";
import { array, bulk, error, int, NIL, OK, RedisCommandError, type RedisReply, status } from "./reply.ts";
import { SCRIPT_START, ScriptEngine, type ScriptHost, type ScriptState } from "./script-engine.ts";

export interface StoredFunction extends Omit<Registered, "callback"> {
  /** The source of the function's library, without the shebang line. */
  readonly body: string;
}

interface Library {
  readonly name: string;
  readonly code: string;
  readonly functions: readonly StoredFunction[];
}

export interface FunctionsCheckpoint {
  readonly libraries: readonly Library[];
  readonly state: ScriptState;
}

export class Functions {
  readonly #release: string;
  #libraries: readonly Library[] = [];
  #state = SCRIPT_START;
  #engine: ScriptEngine | null = null;

  constructor(release: string) {
    this.#release = release;
  }

  checkpoint(): FunctionsCheckpoint {
    return { libraries: this.#libraries, state: this.#state };
  }
  restore({ libraries, state }: FunctionsCheckpoint): void {
    this.#libraries = libraries;
    this.#state = state;
  }

  loadCommands(): readonly (readonly string[])[] {
    return this.#libraries.map(({ code }) => ["FUNCTION", "LOAD", code]);
  }

  find(name: string): StoredFunction | undefined {
    return findIn(this.#libraries, name);
  }

  run({ body, name }: StoredFunction, keys: readonly string[], args: readonly string[], host: ScriptHost): RedisReply {
    this.#lua.state = this.#state;
    const reply = this.#lua.runFunction(body, name, keys, args, host);
    this.#state = this.#lua.state;
    return reply;
  }

  /**
   * Handles the FUNCTION command.
   *
   * @param changed called if the command must be propagated
   */
  functionCommand([, sub = "", ...args]: readonly string[], changed?: () => void): RedisReply {
    const before = this.#libraries;
    try {
      const reply = this.#runSubcommand(sub, args);
      if (this.#libraries !== before) changed?.();
      return reply;
    } catch (failure) {
      if (failure instanceof RedisCommandError) return error(failure.message.replaceAll(/[\r\n]/g, " "));
      throw failure;
    }
  }

  /** Functions run in a separate Lua interpreter from scripts, as in Redis. */
  get #lua(): ScriptEngine {
    this.#engine ??= new ScriptEngine(this.#release);
    return this.#engine;
  }

  #runSubcommand(sub: string, args: readonly string[]): RedisReply {
    switch (lower(sub)) {
      case "load":
        return this.#load(args.slice(0, -1), args.at(-1) ?? "");
      case "delete":
        if (!this.#libraries.some(({ name }) => name === args[0])) return error("ERR Library not found");
        this.#libraries = this.#libraries.filter(({ name }) => name !== args[0]);
        return OK;
      case "flush":
        if (args.length > 1)
          return error(`ERR unknown subcommand or wrong number of arguments for '${sub}'. Try FUNCTION HELP.`);
        if (!["sync", "async"].includes(lower(args[0] ?? "sync")))
          return error("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        this.#libraries = [];
        return OK;
      case "list":
        return list(this.#libraries, args);
      case "stats":
        return stats(this.#libraries);
      case "kill":
        return error("NOTBUSY No scripts in execution right now.");
      default:
        return error(`ERR FUNCTION ${sub.toUpperCase()}: there are no snapshot files here`);
    }
  }

  #load(options: readonly string[], code: string): RedisReply {
    const unknown = options.find((word) => lower(word) !== "replace");
    if (unknown !== undefined) throw new RedisCommandError(`ERR Unknown option given: ${untilNul(unknown)}`);
    const { name, body } = parseShebang(code);
    const others = this.#libraries.filter((one) => one.name !== name);
    if (others.length < this.#libraries.length && options.length === 0)
      return error(`ERR Library '${name}' already exists`);
    const functions = this.#lua
      .register(body)
      .map(({ name: own, description, flags }) => ({ name: own, description, flags, body }));
    if (functions.length === 0) return error("ERR No functions registered");
    const taken = functions.find((one) => findIn(others, one.name) !== undefined);
    if (taken !== undefined) return error(`ERR Function ${taken.name} already exists`);
    this.#libraries = [...others, { name, code, functions }];
    return bulk(name);
  }
}

/** Finds a function by name. Function names are case-insensitive, unlike library names. */
function findIn(libraries: readonly Library[], name: string): StoredFunction | undefined {
  return libraries.flatMap(({ functions }) => functions).find((one) => lower(one.name) === lower(name));
}

/** Parses the shebang line, `#!lua name=…`. The body keeps its newline, so line numbers are preserved. */
function parseShebang(code: string): { readonly name: string; readonly body: string } {
  if (!code.startsWith("#!")) throw new RedisCommandError("ERR Missing library metadata");
  const end = code.indexOf("\n");
  if (end < 0) throw new RedisCommandError("ERR Invalid library metadata");
  const [engine = "", ...words] = code.slice(2, end).trimEnd().split(/\s+/);
  let name: string | null = null;
  for (const word of words) {
    if (!lower(word).startsWith("name=")) throw new RedisCommandError(`ERR Invalid metadata value given: ${word}`);
    if (name !== null)
      throw new RedisCommandError("ERR Invalid metadata value, name argument was given multiple times");
    name = word.slice("name=".length).replace(/^(["'])(.*)\1$/, "$2");
  }
  if (name === null) throw new RedisCommandError("ERR Library name was not given");
  if (!NAME.test(name)) throw new RedisCommandError(`ERR ${BAD_NAME}`);
  if (lower(engine) !== "lua") throw new RedisCommandError(`ERR Engine '${engine}' not found`);
  return { name, body: code.slice(end) };
}

function list(libraries: readonly Library[], args: readonly string[]): RedisReply {
  let withCode = false;
  let pattern: string | undefined;
  for (let i = 0; i < args.length; i += 1) {
    const word = args[i] as string;
    if (lower(word) === "withcode" && !withCode) withCode = true;
    else if (lower(word) === "libraryname" && pattern === undefined) {
      i += 1;
      pattern = args[i];
      if (pattern === undefined) return error("ERR library name argument was not given");
    } else return error(`ERR Unknown argument ${word}`);
  }
  return array(
    libraries
      .filter(({ name }) => globMatches(lower(pattern ?? "*"), lower(name)))
      .map((one) => describeLibrary(one, withCode)),
  );
}

function describeLibrary({ name, code, functions }: Library, withCode: boolean): RedisReply {
  const rows = functions.map((one) =>
    fields({ name: bulk(one.name), description: bulk(one.description), flags: array(one.flags.map(status)) }),
  );
  return fields({
    library_name: bulk(name),
    engine: bulk("LUA"),
    functions: array(rows),
    ...(withCode ? { library_code: bulk(code) } : {}),
  });
}

function stats(libraries: readonly Library[]): RedisReply {
  const counts = {
    libraries_count: int(libraries.length),
    functions_count: int(libraries.flatMap(({ functions }) => functions).length),
  };
  return fields({ running_script: NIL, engines: fields({ LUA: fields(counts) }) });
}

/** Encodes a map for RESP2, as a flat array of keys and values. */
function fields(map: Readonly<Record<string, RedisReply>>): RedisReply {
  return array(Object.entries(map).flatMap(([key, value]) => [bulk(key), value]));
}

/** The script cache, the EVAL, FCALL and SCRIPT commands, and the rules for commands called from scripts. */
import type { Micros } from "../../../base/units.ts";
import { lower } from "./bytes.ts";
import type { RedisEvent } from "./events.ts";
import { Functions, type FunctionsCheckpoint } from "./functions.ts";
import type { Keyspace } from "./keyspace.ts";
import { arityError, hasFlag } from "./messages.ts";
import { integer } from "./numbers.ts";
import {
  array,
  bulk,
  error,
  int,
  NOT_AN_INTEGER,
  OK,
  PRIMARY_DOWN,
  RedisCommandError,
  type RedisReply,
} from "./reply.ts";
import { SCRIPT_START, ScriptEngine, type ScriptHost, type ScriptState, sha1Hex } from "./script-engine.ts";
import type { RedisSession } from "./session.ts";
import type { RedisCommandTable } from "./table.ts";

interface ScriptCommandsHost {
  readonly release: string;
  readonly commands: RedisCommandTable;
  readonly keys: Keyspace;
  readonly emit: ((event: RedisEvent) => void) | null;
  /** The error that currently rejects every write, or null. */
  whyNoWrite(): string | null;
  /** Whether this is a disconnected replica that must not serve stale data. */
  isStale(): boolean;
  now(): Micros;
  run(session: RedisSession, args: readonly string[]): RedisReply;
}

export interface ScriptsCheckpoint {
  readonly known: readonly (readonly [sha: string, source: string])[];
  readonly state: ScriptState;
  readonly functions: FunctionsCheckpoint;
}

const SHA_DIGITS = 40;
const NO_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";

export class ScriptCommands {
  readonly functions: Functions;
  /** The KEYS of the running script, or null if no script is running. */
  givenKeys: readonly string[] | null = null;
  readonly #host: ScriptCommandsHost;
  readonly #known = new Map<string, string>();
  /** Caches each script's SHA-1 digest. Digests are recomputed after a restart. */
  readonly #shas = new Map<string, string>();
  readonly #lua: ScriptEngine;
  #state: ScriptState = SCRIPT_START;
  /** The number of commands that the current script has called. */
  #calls = 0;

  constructor(host: ScriptCommandsHost) {
    this.#host = host;
    this.#lua = new ScriptEngine(host.release);
    this.functions = new Functions(host.release);
  }

  checkpoint(): ScriptsCheckpoint {
    return { known: [...this.#known], state: this.#state, functions: this.functions.checkpoint() };
  }

  restore({ known, state, functions }: ScriptsCheckpoint): void {
    this.functions.restore(functions);
    for (const [sha, source] of known) this.#known.set(sha, source);
    this.#state = state;
  }

  /** Handles EVAL, EVALSHA and their read-only variants. */
  evaluate(session: RedisSession, name: string, args: readonly string[]): RedisReply {
    const bySha = name.startsWith("evalsha");
    const source = bySha ? this.#known.get(lower(args[1] ?? "")) : args[1];
    if (bySha && args[1]?.length !== SHA_DIGITS) return error(NO_SCRIPT);
    const [keys, rest] = split(args, NOT_AN_INTEGER);
    if (source === undefined) return error(NO_SCRIPT);
    const shebang = bySha ? null : this.#load(source);
    if (shebang !== null) return error(shebang);
    if (this.#lua.isDeclaredWriter(source)) this.#admitWriter(name);
    this.#lua.state = this.#state;
    const reply = this.#scriptHost(session, name, this.#shaOf(source), keys, (host) =>
      this.#lua.run(source, keys, rest, host),
    );
    this.#state = this.#lua.state;
    return reply;
  }

  /** Handles FCALL and FCALL_RO. */
  callFunction(session: RedisSession, name: string, args: readonly string[]): RedisReply {
    const found = this.functions.find(args[1] ?? "");
    if (found === undefined) return error("ERR Function not found");
    const [keys, rest] = split(args, "ERR Bad number of keys provided");
    if (!found.flags.includes("no-writes")) this.#admitWriter(name);
    if (this.#host.isStale() && !found.flags.includes("allow-stale")) return error(PRIMARY_DOWN);
    return this.#scriptHost(session, name, found.name, keys, (host) => this.functions.run(found, keys, rest, host));
  }

  /**
   * Checks that writes are allowed, before running code that does not declare `no-writes`.
   *
   * @throws RedisCommandError
   */
  #admitWriter(command: string): void {
    const unwritable = this.#host.whyNoWrite();
    if (unwritable !== null) throw new RedisCommandError(unwritable);
    if (command.endsWith("_ro"))
      throw new RedisCommandError("ERR Can not execute a script with write flag using *_ro command.");
  }

  /** @param sha the script's digest, or the function's name */
  #scriptHost(
    session: RedisSession,
    command: string,
    sha: string,
    keys: readonly string[],
    run: (host: ScriptHost) => RedisReply,
  ): RedisReply {
    this.#calls = 0;
    this.givenKeys = keys;
    const reply = run({
      now: this.#host.now(),
      call: (words, isReader) => this.#call(session, words, isReader || command.endsWith("_ro")),
      checkCommand: (words) => {
        const spec = this.#host.commands.get(lower(words[0] ?? ""));
        if (spec === undefined || arityError(spec, words) !== null)
          return "ERR Invalid command passed to redis.acl_check_cmd()";
        return null;
      },
    });
    this.givenKeys = null;
    this.#host.emit?.({ type: "redis-script", connection: session.id, sha, calls: this.#calls });
    return reply;
  }

  /** Handles the SCRIPT command. */
  scriptCommand(args: readonly string[]): RedisReply {
    const sub = lower(args[1] ?? "");
    switch (sub) {
      case "load": {
        const source = args[2] ?? "";
        const failure = this.#load(source);
        return failure === null ? bulk(this.#shaOf(source)) : error(failure);
      }
      case "exists":
        return array(args.slice(2).map((sha) => int(this.#known.has(lower(sha)))));
      case "flush": {
        const mode = lower(args[2] ?? "sync");
        if (args.length > 3 || (mode !== "sync" && mode !== "async"))
          return error("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        this.#known.clear();
        this.#shas.clear();
        return OK;
      }
      default:
        return error("NOTBUSY No scripts in execution right now.");
    }
  }

  #shaOf(source: string): string {
    const sha = this.#shas.get(source) ?? sha1Hex(source);
    this.#shas.set(source, sha);
    return sha;
  }

  /** Caches a script if it compiles. Returns the compile error, or null. */
  #load(source: string): string | null {
    const sha = this.#shaOf(source);
    if (this.#known.has(sha)) return null;
    const failure = this.#lua.check(source);
    if (failure === null) this.#known.set(sha, source);
    return failure;
  }

  #call(session: RedisSession, args: readonly string[], isReadOnly: boolean): RedisReply {
    this.#calls += 1;
    const spec = this.#host.commands.get(lower(args[0] ?? ""));
    if (spec === undefined) return error("ERR Unknown Redis command called from script");
    const arity = arityError(spec, args);
    if (arity !== null) return error("ERR Wrong number of args calling Redis command from script");
    if (spec.flags.has("noscript")) return error("ERR This Redis command is not allowed from script");
    if (this.#host.isStale() && !hasFlag(spec, args, "stale"))
      return error("ERR Can not execute the command on a stale replica");
    if (spec.flags.has("write")) {
      if (isReadOnly) return error("ERR Write commands are not allowed from read-only scripts.");
      const unwritable = this.#host.whyNoWrite();
      if (unwritable !== null) return error(unwritable);
    }
    const { keys } = this.#host;
    const { db } = session;
    const { selected } = keys;
    const reply = this.#host.run(session, args);
    // A SELECT inside a script does not affect the calling client.
    if (spec.name !== "select") keys.selected = selected;
    session.db = db;
    return reply;
  }
}

/** Splits the arguments of EVAL or FCALL into keys and other arguments, according to `numkeys`. */
function split([, , given = "", ...words]: readonly string[], noNumber: string): readonly [string[], string[]] {
  const count = integer(given, noNumber);
  if (count > words.length) throw new RedisCommandError("ERR Number of keys can't be greater than number of args");
  if (count < 0) throw new RedisCommandError("ERR Number of keys can't be negative");
  return [words.slice(0, count), words.slice(count)];
}

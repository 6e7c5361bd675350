/** The supported redis.conf options, and CONFIG GET and SET. */
import { lower } from "./bytes.ts";
import { globMatches } from "./glob.ts";
import { toInt64 } from "./numbers.ts";
import type { RedisRules } from "./releases.ts";
import { bulks, error, OK, type RedisReply } from "./reply.ts";

type Checked = { readonly value: string } | { readonly why: string };
type Kind = "flag" | "events" | "text" | "fsync" | readonly [least: number, most: number];

interface Option {
  readonly kind: Kind;
  readonly value: string;
  /** The option can be set only on the command line, not by CONFIG SET. */
  readonly fixed?: true;
}

const INT_MAX = 2_147_483_647;

/** The defaults are Redis's, except for `save`, because RDB snapshots are not simulated. */
const OPTIONS: Readonly<Record<string, Option>> = {
  "active-expire-effort": { kind: [1, 10], value: "1" },
  appendfilename: { kind: "text", value: "appendonly.aof", fixed: true },
  appendfsync: { kind: "fsync", value: "everysec" },
  appendonly: { kind: "flag", value: "no" },
  "busy-reply-threshold": { kind: [0, INT_MAX], value: "5000" },
  databases: { kind: [1, INT_MAX], value: "16", fixed: true },
  hz: { kind: [1, 500], value: "10" },
  "lua-time-limit": { kind: [0, INT_MAX], value: "5000" },
  maxmemory: { kind: [0, Number.MAX_SAFE_INTEGER], value: "0" },
  "maxmemory-policy": { kind: "text", value: "noeviction" },
  "min-replicas-max-lag": { kind: [0, INT_MAX], value: "10" },
  "min-replicas-to-write": { kind: [0, INT_MAX], value: "0" },
  "notify-keyspace-events": { kind: "events", value: "" },
  port: { kind: [0, 65_535], value: "6379" },
  "repl-backlog-size": { kind: [1, Number.MAX_SAFE_INTEGER], value: "1048576" },
  "repl-ping-replica-period": { kind: [1, INT_MAX], value: "10" },
  "repl-timeout": { kind: [1, INT_MAX], value: "60" },
  "replica-read-only": { kind: "flag", value: "yes" },
  "replica-serve-stale-data": { kind: "flag", value: "yes" },
  save: { kind: "text", value: "" },
  timeout: { kind: [0, INT_MAX], value: "0" },
};

const ALIASES: Readonly<Record<string, string>> = {
  "slave-read-only": "replica-read-only",
  "slave-serve-stale-data": "replica-serve-stale-data",
  "min-slaves-to-write": "min-replicas-to-write",
  "min-slaves-max-lag": "min-replicas-max-lag",
  "repl-ping-slave-period": "repl-ping-replica-period",
};

/** The canonical form of `notify-keyspace-events`. */
function eventFlags(text: string, rules: RedisRules): Checked {
  const overwrites = rules.overwriteEvents ? "oc" : "";
  const [arrays, fields] = rules.subkeyEventLetters ? ["a", "STIV"] : ["", ""];
  const first = "Ag$lshzxeKEtmdn";
  const known = `${first}${overwrites}${arrays}${fields}`;
  if (text.split("").some((letter) => !known.includes(letter)))
    return { why: `Invalid event class character. Use '${rules.subkeyEventLetters ? known : first}'.` };
  const among = (letters: string): string =>
    letters
      .split("")
      .filter((letter) => text.includes(letter))
      .join("");
  const all = `g$lshzxetd${arrays}`;
  return { value: (text.includes("A") || among(all) === all ? "A" : among(all)) + among("nocKEmSTIV") };
}

export class RedisOptions {
  #values: ReadonlyMap<string, string> = new Map(Object.entries(OPTIONS).map(([name, { value }]) => [name, value]));
  #events = "";
  readonly #rules: RedisRules;

  constructor(rules: RedisRules) {
    this.#rules = rules;
  }

  checkpoint(): ReadonlyMap<string, string> {
    return this.#values;
  }
  restore(values: ReadonlyMap<string, string>): void {
    this.#values = values;
    this.#events = values.get("notify-keyspace-events") ?? "";
  }

  text(name: string): string {
    return this.#values.get(name) ?? "";
  }
  number(name: string): number {
    return Number(this.text(name));
  }
  flag(name: string): boolean {
    return this.text(name) === "yes";
  }
  /** The letters of `notify-keyspace-events`. */
  get events(): string {
    return this.#events;
  }

  /** CONFIG GET with patterns. */
  get(patterns: readonly string[]): RedisReply {
    const found = new Map<string, string>();
    for (const pattern of patterns)
      for (const name of [...Object.keys(OPTIONS), ...Object.keys(ALIASES)]) {
        // A literal option name is echoed in the client's letter case.
        const shown = lower(pattern) === name ? pattern : name;
        if (globMatches(lower(pattern), name)) found.set(shown, this.#formatValue(ALIASES[name] ?? name));
      }
    return bulks([...found].flat());
  }

  /** Formats a value for CONFIG GET. After `A`, Redis omits the classes n, o and c, even though they are enabled. */
  #formatValue(name: string): string {
    return name === "notify-keyspace-events" ? this.#events.replace(/^A[noc]+/, "A") : this.text(name);
  }

  /** Handles CONFIG SET atomically: if any value is invalid, none is applied. */
  set(pairs: readonly string[]): RedisReply {
    const next = new Map(this.#values);
    const seen = new Set<string>();
    for (let i = 0; i < pairs.length; i += 2) {
      const [given, value] = [pairs[i] as string, pairs[i + 1] as string];
      const name = ALIASES[lower(given)] ?? lower(given);
      const option = OPTIONS[name];
      if (option === undefined) return error(`ERR Unknown option or number of arguments for CONFIG SET - '${given}'`);
      const failed = (why: string): RedisReply =>
        error(`ERR CONFIG SET failed (possibly related to argument '${given}') - ${why}`);
      if (seen.has(name)) return failed("duplicate parameter");
      if (option.fixed === true) return failed("can't set immutable config");
      seen.add(name);
      const checked = canonical(option.kind, value, this.#rules);
      if ("why" in checked) {
        // Redis rolls back to the old values as CONFIG GET shows them, which can drop event classes.
        this.restore(new Map([...this.#values, ...[...seen].map((one) => [one, this.#formatValue(one)] as const)]));
        return failed(checked.why);
      }
      next.set(name, checked.value);
    }
    this.restore(next);
    return OK;
  }

  /** Parses command-line options of the form `--name value…`. Unsupported options are ignored. */
  read(words: readonly string[]): void {
    const next = new Map(this.#values);
    for (let i = 0; i < words.length; i += 1) {
      if (!words[i]?.startsWith("--")) continue;
      const given = lower((words[i] as string).slice(2));
      const name = ALIASES[given] ?? given;
      const option = OPTIONS[name];
      const value = words[i + 1];
      if (option === undefined || value === undefined || value.startsWith("--")) continue;
      const checked = canonical(option.kind, value, this.#rules);
      if ("value" in checked) next.set(name, checked.value);
    }
    this.restore(next);
  }
}

function canonical(kind: Kind, text: string, rules: RedisRules): Checked {
  if (kind === "text") return { value: text };
  if (kind === "flag") {
    const value = lower(text);
    return value === "yes" || value === "no" ? { value } : { why: "argument must be 'yes' or 'no'" };
  }
  if (kind === "fsync") {
    const value = lower(text);
    return ["always", "everysec", "no"].includes(value)
      ? { value }
      : { why: "argument(s) must be one of the following: everysec, always, no" };
  }
  if (kind === "events") return eventFlags(text, rules);
  const number = toInt64(text);
  if (number === null) return { why: "argument couldn't be parsed into an integer" };
  const [least, most] = kind;
  // `hz` is silently clamped to its range.
  if (least === 1 && most === 500) return { value: String(Math.min(most, Math.max(least, Number(number)))) };
  if (number < BigInt(least) || number > BigInt(most))
    return { why: `argument must be between ${least} and ${most} inclusive` };
  return { value: String(number) };
}

/** Generic key commands: deletion, renaming, scanning and expiry. */
import { mixString } from "../../../../base/hash.ts";
import { lower, untilNul } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec } from "../call.ts";
import { globMatches } from "../glob.ts";
import { integer } from "../numbers.ts";
import { array, bulk, bulks, int, NIL, OK, RedisCommandError, type RedisReply, status, SYNTAX } from "../reply.ts";
import { copyOf, isSmallList, type RedisValue } from "../values.ts";
import { readAnyTime, type TimeUnit } from "./time.ts";

function del({ keys, args }: RedisCall): RedisReply {
  let count = 0;
  for (const key of args.slice(1)) {
    if (!keys.delete(key)) continue;
    keys.dirty += 1;
    keys.notify("g", "del", key);
    count += 1;
  }
  return int(count);
}

function exists({ keys, args }: RedisCall): RedisReply {
  return int(args.slice(1).filter((key) => keys.read(key) !== null).length);
}

function expire(unit: TimeUnit) {
  return (call: RedisCall): RedisReply => {
    const { keys } = call;
    const key = arg(call, 1);
    const only = readCondition(call.args.slice(3));
    const at = readAnyTime(arg(call, 2), unit, keys.now, lower(arg(call, 0)));
    if (keys.peek(key) === null) return int(0);
    const old = keys.expireAt(key);
    if (only.has("nx") && old !== null) return int(0);
    if (only.has("xx") && old === null) return int(0);
    if (only.has("gt") && (old === null || at <= old)) return int(0);
    if (only.has("lt") && old !== null && at >= old) return int(0);
    // A command from the primary or the AOF only sets the expiry. Its DEL follows separately.
    if (at <= keys.now && keys.expiry === "remove") {
      keys.delete(key);
      keys.dirty += 1;
      keys.notify("g", "del", key);
      call.rewrite(["DEL", key]);
      return int(1);
    }
    keys.setExpiry(key, at);
    keys.onKeyChange("g", "expire", key);
    call.rewrite(["PEXPIREAT", key, String(at)]);
    return int(1);
  };
}

function readCondition(words: readonly string[]): ReadonlySet<string> {
  const only = new Set(words.map(lower));
  for (const [i, word] of words.map(lower).entries())
    if (!["nx", "xx", "gt", "lt"].includes(word))
      throw new RedisCommandError(`ERR Unsupported option ${untilNul(words[i] as string)}`);
  if (only.has("nx") && only.size > 1)
    throw new RedisCommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
  if (only.has("gt") && only.has("lt"))
    throw new RedisCommandError("ERR GT and LT options at the same time are not compatible");
  return only;
}

/**
 * Builds the handler for TTL and its variants, which reply -2 for a missing key and -1 for a key with no expiry.
 *
 * @param show converts the expiry time to the reply
 */
function time(show: (at: number, now: number) => number) {
  return (call: RedisCall): RedisReply => {
    const { keys } = call;
    const key = arg(call, 1);
    if (keys.read(key) === null) return int(-2);
    const at = keys.expireAt(key);
    return int(at === null ? -1 : show(at, keys.now));
  };
}

const msToSeconds = (ms: number): number => Math.floor((ms + 500) / 1_000);
const remainingMs = (at: number, now: number): number => Math.max(0, at - now);

function persist(call: RedisCall): RedisReply {
  const { keys } = call;
  const key = arg(call, 1);
  if (keys.peek(key) === null || keys.expireAt(key) === null) return int(0);
  keys.setExpiry(key, null);
  keys.onKeyChange("g", "persist", key);
  return int(1);
}

function rename(call: RedisCall, onlyNew: boolean): RedisReply {
  const { keys } = call;
  const [from, to] = [arg(call, 1), arg(call, 2)];
  const value = keys.mustExist(from);
  if (from === to) return onlyNew ? int(0) : OK;
  if (onlyNew && keys.peek(to) !== null) return int(0);
  const at = keys.expireAt(from);
  const old = keys.peek(to);
  keys.put(to, value, at);
  keys.delete(from);
  keys.dirty += 1;
  keys.notify("g", "rename_from", from);
  keys.notify("g", "rename_to", to);
  keys.notifyOverwrite(to, old, value);
  return onlyNew ? int(1) : OK;
}

function copy(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const [from, to] = [arg(call, 1), arg(call, 2)];
  let replace = false;
  let db = keys.selected;
  for (let i = 3; i < args.length; i += 1) {
    const word = lower(arg(call, i));
    if (word === "replace") replace = true;
    else if (word === "db" && i + 1 < args.length) db = readDb(arg(call, (i += 1)));
    else throw new RedisCommandError(SYNTAX);
  }
  if (from === to && db === keys.selected)
    throw new RedisCommandError("ERR source and destination objects are the same");
  const value = keys.read(from);
  if (value === null) return int(0);
  const at = keys.expireAt(from);
  const home = keys.selected;
  keys.selected = db;
  const old = keys.peek(to);
  const done = replace || old === null;
  if (done) {
    keys.put(to, copyOf(value, 0), at);
    keys.dirty += 1;
    keys.notify("g", "copy_to", to);
    keys.notifyOverwrite(to, old, value);
  }
  keys.selected = home;
  return int(done);
}

function move(call: RedisCall): RedisReply {
  const { keys } = call;
  const [key, db] = [arg(call, 1), readDb(arg(call, 2))];
  const home = keys.selected;
  if (db === home) throw new RedisCommandError("ERR source and destination objects are the same");
  const value = keys.peek(key);
  if (value === null) return int(0);
  const at = keys.expireAt(key);
  keys.selected = db;
  const isFree = keys.peek(key) === null;
  if (isFree) keys.put(key, value, at);
  keys.selected = home;
  if (!isFree) return int(0);
  keys.delete(key);
  keys.dirty += 1;
  keys.notify("g", "move_from", key);
  keys.selected = db;
  keys.notify("g", "move_to", key);
  keys.selected = home;
  return int(1);
}

function swapDb(call: RedisCall): RedisReply {
  const [first, second] = [
    integer(arg(call, 1), "ERR invalid first DB index"),
    integer(arg(call, 2), "ERR invalid second DB index"),
  ];
  call.keys.swap(readDb(String(first)), readDb(String(second)));
  call.keys.dirty += 1;
  return OK;
}

export function readDb(text: string): number {
  const db = integer(text);
  if (db < 0 || db > 15) throw new RedisCommandError("ERR DB index is out of range");
  return db;
}

/** Sorts names by hash, so that a cursor scan visits every key that exists throughout the scan. */
function inHashOrder(names: readonly string[]): { readonly name: string; readonly hash: number }[] {
  return names
    .map((name) => ({ name, hash: (mixString(1, name) >>> 0) + 1 }))
    .sort((a, b) => a.hash - b.hash || (a.name < b.name ? -1 : 1));
}

interface ScanOptions {
  readonly match: string | null;
  readonly count: number;
  readonly type: string | null;
  readonly withValues: boolean;
}

function scanOptions(call: RedisCall, from: number): ScanOptions {
  const { args, keys } = call;
  const name = lower(arg(call, 0));
  let withValues = true;
  let [match, type]: [string | null, string | null] = [null, null];
  let count = 10;
  for (let i = from; i < args.length; i += 1) {
    const word = lower(args[i] as string);
    if (word === "novalues" && keys.rules.scanWithoutValues) {
      if (name !== "hscan") throw new RedisCommandError("ERR NOVALUES option can only be used in HSCAN");
      withValues = false;
      continue;
    }
    i += 1;
    const next = args[i];
    if (next === undefined) throw new RedisCommandError(SYNTAX);
    if (word === "match") match = next;
    else if (word === "count") {
      count = integer(next);
      if (count < 1) throw new RedisCommandError(SYNTAX);
    } else if (word === "type" && name === "scan") type = lower(next);
    else throw new RedisCommandError(SYNTAX);
  }
  return { match, count, type, withValues };
}

/** One scan step: returns `count` names from the cursor on, plus any that share the last name's hash. */
function scanStep(
  names: readonly string[],
  cursor: string,
  count: number,
): { readonly next: string; readonly names: string[] } {
  const ordered = inHashOrder(names).filter(({ hash }) => hash >= Number(cursor));
  const end = ordered[Math.max(count, 1)]?.hash;
  const taken = ordered.filter(({ hash }, i) => i < count || hash === ordered[count - 1]?.hash);
  const following = ordered[taken.length]?.hash;
  return {
    next: end === undefined || following === undefined ? "0" : String(following),
    names: taken.map(({ name }) => name),
  };
}

function cursorOf(text: string): string {
  if (!/^-?\d{1,20}$/.test(text)) throw new RedisCommandError("ERR invalid cursor");
  // A negative cursor wraps to an unsigned value greater than every hash.
  return text.startsWith("-") ? "Infinity" : text;
}

function scan(call: RedisCall): RedisReply {
  const { keys } = call;
  const cursor = cursorOf(arg(call, 1));
  const { match, count, type } = scanOptions(call, 2);
  const { next, names } = scanStep(keys.allKeys(), cursor, count);
  const found = names.filter(
    (name) =>
      (match === null || globMatches(match, name)) &&
      (type === null || keys.peek(name)?.type === type) &&
      keys.peek(name) !== null,
  );
  return array([bulk(next), bulks(found)]);
}

/** HSCAN, SSCAN and ZSCAN. A small collection is returned in one reply, as Redis does for listpacks and intsets. */
export function scanWithin(call: RedisCall, all: readonly (readonly [string, ...string[]])[]): RedisReply {
  const cursor = cursorOf(arg(call, 2));
  if (all.length === 0) return array([bulk("0"), array([])]);
  const { match, count, withValues } = scanOptions(call, 3);
  const byName = new Map(all.map((row) => [row[0], row]));
  const { next, names } =
    all.length <= 128 ? { next: "0", names: [...byName.keys()] } : scanStep([...byName.keys()], cursor, count);
  const found = names.filter((name) => match === null || globMatches(match, name));
  return array([bulk(next), bulks(withValues ? found.flatMap((name) => byName.get(name) ?? []) : found)]);
}

function encodingOf(value: RedisValue, packs: boolean): string {
  const isSmall = (texts: Iterable<string>, count: number): boolean =>
    count <= 128 && [...texts].every(({ length }) => length <= 64);
  switch (value.type) {
    case "string":
      return /^(0|-?[1-9]\d{0,18})$/.test(value.text) ? "int" : value.text.length <= 44 ? "embstr" : "raw";
    case "hash":
      return isSmall([...value.fields].flat(), value.fields.size) ? "listpack" : "hashtable";
    case "list":
      return packs && isSmallList(value.items) ? "listpack" : "quicklist";
    case "set":
      return [...value.members].every((one) => /^(0|-?[1-9]\d{0,18})$/.test(one)) && value.members.size <= 512
        ? "intset"
        : packs && isSmall(value.members, value.members.size)
          ? "listpack"
          : "hashtable";
    case "zset":
      return isSmall(value.scores.keys(), value.scores.size) ? "listpack" : "skiplist";
  }
}

const NO_FREQUENCY =
  "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.";

function object(call: RedisCall): RedisReply {
  const what = lower(arg(call, 1));
  const value = call.keys.peek(arg(call, 2));
  if (value === null) return NIL;
  if (what === "encoding") return bulk(encodingOf(value, call.keys.rules.smallCollectionsPacked));
  if (what === "freq") throw new RedisCommandError(NO_FREQUENCY);
  return int(what === "refcount" ? 1 : 0);
}

function flush(all: boolean) {
  return ({ keys, args }: RedisCall): RedisReply => {
    const mode = args[1] === undefined ? "sync" : lower(args[1]);
    if (args.length > 2 || (mode !== "sync" && mode !== "async")) throw new RedisCommandError(SYNTAX);
    keys.flush(all);
    keys.dirty += 1;
    return OK;
  };
}

function randomKey({ keys, rng }: RedisCall): RedisReply {
  const names = keys.visibleKeys();
  return names.length === 0 ? NIL : bulk(names[rng.below(names.length)]);
}

export const keyCommands: readonly RedisCommandSpec[] = [
  command("del", -2, "write", del),
  command("unlink", -2, "write", del),
  command("exists", -2, "", exists),
  command("touch", -2, "", exists),
  command("expire", -3, "write", expire("s")),
  command("pexpire", -3, "write", expire("ms")),
  command("expireat", -3, "write", expire("at-s")),
  command("pexpireat", -3, "write", expire("at-ms")),
  command("persist", 2, "write", persist),
  command(
    "ttl",
    2,
    "",
    time((at, now) => msToSeconds(remainingMs(at, now))),
  ),
  command("pttl", 2, "", time(remainingMs)),
  command("expiretime", 2, "", time(msToSeconds)),
  command(
    "pexpiretime",
    2,
    "",
    time((at) => at),
  ),
  command("type", 2, "", (call) => status(call.keys.peek(arg(call, 1))?.type ?? "none")),
  command("keys", 2, "", (call) => bulks(call.keys.visibleKeys().filter((key) => globMatches(arg(call, 1), key)))),
  command("scan", -2, "", scan),
  command("rename", 3, "write", (call) => rename(call, false)),
  command("renamenx", 3, "write", (call) => rename(call, true)),
  command("move", 3, "write", move),
  command("swapdb", 3, "write", swapDb),
  command("copy", -3, "write", copy),
  command("randomkey", 1, "", randomKey),
  command("dbsize", 1, "", ({ keys }) => int(keys.size)),
  command("flushall", -1, "write", flush(true)),
  command("flushdb", -1, "write", flush(false)),
];

export const objectSubcommands: readonly RedisCommandSpec[] = [
  command("encoding", 3, "", object),
  command("refcount", 3, "", object),
  command("freq", 3, "", object),
  command("idletime", 3, "", object),
];

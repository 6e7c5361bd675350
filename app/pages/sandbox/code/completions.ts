/** Completes imports, `lockstep/lab` and the libraries' usual methods. It goes by names, because the page has no type checker. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { PACKAGES } from "../../../../engine/api/lock-labs.ts";

/** Each entry is a name, followed by its parameters or its type. */
const entries = (text: string): Completion[] =>
  text.split("|").map((entry) => {
    const [, label = "", detail = ""] = /(\w+)(.*)/s.exec(entry.trim()) ?? [];
    return { label, detail, type: detail.startsWith("(") ? "function" : "variable" };
  });

const EXPORTS: Readonly<Record<string, readonly Completion[]>> = {
  "lockstep/lab": entries("critical(section, signal?) | counter | sleep(ms) | work() | me: string | servers: string[]"),
  "lockstep/driver": entries("load(imports?) | local(name) | logger | unknown(description) | upstash(redis)"),
  etcd3: entries("Etcd3 | EtcdLeaseInvalidError | EtcdLockFailedError"),
  pg: entries("Client | Pool | DatabaseError"),
  redis: entries("createClient(options?) | defineScript(script) | WatchError"),
  redlock: entries("ExecutionError | ResourceLockedError"),
  "redis-semaphore": entries("Mutex | Semaphore | RedlockMutex | RedlockSemaphore | LostLockError | TimeoutError"),
  "node:crypto": entries("randomUUID() | randomBytes(size) | randomInt(min, max) | createHash(algorithm)"),
  "node:events": entries("EventEmitter | once(emitter, name)"),
  "node:timers/promises": entries("setTimeout(ms, value?, options?)"),
};
const IMPORTABLE = [...new Set([...Object.keys(EXPORTS), ...PACKAGES])];

const GLOBALS = entries(
  "AbortController | AbortSignal | performance | setTimeout(fn, ms) | clearTimeout(timer) | setInterval(fn, ms) | clearInterval(timer) | console",
);

const MEMBERS: Readonly<Record<string, readonly Completion[]>> = {
  counter: entries("read(token?) | write(value, token?)"),
  AbortSignal: entries("timeout(ms) | any(signals)"),
  signal: entries("aborted | reason | throwIfAborted()"),
  performance: entries("now()"),
  console: entries("log(...values)"),
};

const METHODS: Readonly<Record<string, readonly Completion[]>> = {
  etcd3:
    entries(`put(key) | get(key) | getAll() | delete() | if(key, column, comparison, value) | then(...operations) | else(...operations) | commit()
    | lease(ttl, options?) | grant() | revoke() | keepaliveOnce() | lock(key) | election(name) | ttl(seconds) | acquire() | release() | watch() | watcher()
    | key(key) | prefix(prefix) | value(value) | sort(target, order) | exec() | header | revision | succeeded`),
  pg: entries("connect() | query(text, values?) | release(destroy?) | end() | rows | rowCount"),
  redlock: entries("acquire(resources, ms) | using(resources, ms, routine) | extend(ms) | release() | expiration"),
  "redis-semaphore": entries("acquire() | tryAcquire() | release() | isAcquired | identifier"),
  redis:
    entries(`connect() | set(key, value, { NX, PX }) | get(key) | del(key) | incr(key) | pExpire(key, ms) | eval(script, { keys, arguments })
    | wait(replicas, ms) | multi() | exec() | watch(key) | close()`),
  ioredis:
    entries(`set(key, value, "PX", ms, "NX") | get(key) | del(key) | incr(key) | pexpire(key, ms) | eval(script, keyCount, ...args)
    | wait(replicas, ms) | multi() | exec() | watch(key) | defineCommand(name, options) | quit()`),
};

export function completeProgram(context: CompletionContext): CompletionResult | null {
  const { doc } = context.state;
  const [line, source] = [doc.lineAt(context.pos), doc.toString()];
  const before = line.text.slice(0, context.pos - line.from);
  const module = /\b(?:from|import) ["']([^"']*)$/.exec(before)?.[1];
  if (module !== undefined)
    return { from: context.pos - module.length, options: IMPORTABLE.map((label) => ({ label })) };
  const [, owner, word = ""] = /(?:(\w*)\)?\.)?(\w*)$/.exec(before) ?? [];
  const imported = IMPORTABLE.filter((name) => source.includes(`"${name}"`) || source.includes(`'${name}'`));
  const offer = (options: readonly Completion[]): CompletionResult => ({
    from: context.pos - word.length,
    options,
    validFor: /^\w*$/,
  });
  if (/\/\/|^[^"]*(?:"[^"]*"[^"]*)*"[^"]*$/.test(before)) return null;
  if (owner !== undefined)
    return offer(
      Object.hasOwn(MEMBERS, owner) ? (MEMBERS[owner] ?? []) : imported.flatMap((name) => METHODS[name] ?? []),
    );
  if (word === "" && !context.explicit) return null;
  if (/^import\b/.test(before))
    return offer(imported.flatMap((name) => (line.text.includes(name) ? (EXPORTS[name] ?? []) : [])));
  return offer([...GLOBALS, ...imported.flatMap((name) => EXPORTS[name] ?? [])]);
}

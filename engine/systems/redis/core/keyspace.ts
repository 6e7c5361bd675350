/**
 * The keyspace: 16 databases, expiry by wall clock, and change notifications.
 *
 * An expired key is hidden at once, and deleted by the first command that touches it or by the active expiry cycle, a
 * periodic background sweep. Only then is `expired` published (Redis recordings 06 to 08). A replica deletes nothing
 * until the primary does, and the primary's commands still see expired keys. WATCH, notifications and replication
 * attach through `KeyspaceHooks`.
 */
import type { RedisRules } from "./releases.ts";
import { NO_SUCH_KEY, RedisCommandError, WRONG_TYPE } from "./reply.ts";
import { type Collection, copyOf, emptyValue, type RedisValue, sizeOf, type ValueType } from "./values.ts";

/** The class letters of `notify-keyspace-events`. */
export type NotifyClass = "g" | "$" | "l" | "s" | "h" | "z" | "x" | "e" | "t" | "d" | "n" | "m" | "o" | "c";

export interface KeyspaceHooks {
  /** A key's value or expiry changed, which WATCH must notice. */
  onKeyTouch(db: number, key: string): void;
  /** Client-side caches of the key are invalid; null means all keys. */
  invalidated(key: string | null, hasExpired: boolean): void;
  notify(kind: NotifyClass, event: string, key: string, db: number): void;
  /** A key expired, and its deletion must be propagated. */
  expired(db: number, key: string): void;
}

interface Entry {
  readonly value: RedisValue;
  /** The expiry as wall time in ms, or null if the key never expires. */
  readonly expireAt: number | null;
}

export interface KeyspaceCheckpoint {
  readonly epoch: number;
  readonly databases: readonly (readonly [number, ReadonlyMap<string, Entry>])[];
}

export class Keyspace {
  /** The behaviour flags of the server's release. */
  readonly rules: RedisRules;
  readonly #hooks: KeyspaceHooks;
  #databases = new Map<number, Map<string, Entry>>();
  #epoch = 0;
  #volatile = 0;
  /** The current command's wall time in ms. It is frozen during a script. */
  now = 0;
  /** The current command's database. */
  selected = 0;
  /** Counts changes. A command that increases it is propagated. */
  dirty = 0;
  /** How expired keys are treated: a primary removes them, a replica hides them, and replicated commands see them. */
  expiry: "remove" | "hide" | "ignore" = "remove";

  constructor(rules: RedisRules, hooks: KeyspaceHooks) {
    this.rules = rules;
    this.#hooks = hooks;
  }

  checkpoint(): KeyspaceCheckpoint {
    this.#epoch += 1;
    return { epoch: this.#epoch, databases: [...this.#databases].map(([db, keys]) => [db, new Map(keys)]) };
  }

  restore({ epoch, databases }: KeyspaceCheckpoint): void {
    // A checkpoint may be restored more than once. Starting a new epoch makes its collections copy-on-write.
    this.#epoch = epoch + 1;
    this.#databases = new Map(databases.map(([db, keys]) => [db, new Map(keys)]));
    this.#volatile = 0;
    for (const keys of this.#databases.values())
      for (const { expireAt } of keys.values()) if (expireAt !== null) this.#volatile += 1;
  }

  // ── reading ──

  /** The value, or null if the key is missing or expired. A miss sends `keymiss`. */
  read(key: string): RedisValue | null {
    const value = this.peek(key);
    if (value === null) this.notify("m", "keymiss", key);
    return value;
  }

  /** Like `read`, without `keymiss`. For commands that are about to write. */
  peek(key: string): RedisValue | null {
    this.#expireIfNeeded(key);
    const entry = this.#keys().get(key);
    return entry === undefined || (this.expiry !== "ignore" && isExpired(entry, this.now)) ? null : entry.value;
  }

  /** @throws RedisCommandError WRONGTYPE if the key holds another type */
  readAs<T extends ValueType>(key: string, type: T): Extract<RedisValue, { type: T }> | null {
    return expectType(this.read(key), type);
  }

  peekAs<T extends ValueType>(key: string, type: T): Extract<RedisValue, { type: T }> | null {
    return expectType(this.peek(key), type);
  }

  expireAt(key: string): number | null {
    return this.#keys().get(key)?.expireAt ?? null;
  }

  /** Includes expired keys that have not been removed yet. */
  get size(): number {
    return this.#keys().size;
  }

  /** The unexpired keys. This does not remove expired ones. */
  visibleKeys(): string[] {
    return [...this.#keys()].filter(([, entry]) => !isExpired(entry, this.now)).map(([key]) => key);
  }

  /** Includes expired keys. */
  allKeys(): string[] {
    return [...this.#keys().keys()];
  }

  /** Whether the key has expired but has not been removed yet. */
  isExpired(db: number, key: string): boolean {
    const entry = this.#databases.get(db)?.get(key);
    return entry !== undefined && isExpired(entry, this.now);
  }

  exists(db: number, key: string): boolean {
    return this.#databases.get(db)?.has(key) ?? false;
  }

  // ── writing ──

  /** Returns a mutable value, creating it if needed. The caller must then call `onKeyChange`. */
  edit<T extends Exclude<ValueType, "string">>(key: string, type: T): Extract<RedisValue, { type: T }> {
    const old = this.peekAs(key, type);
    if (old === null) {
      const made = emptyValue(type, this.#epoch);
      this.#put(key, { value: made, expireAt: null });
      this.notify("n", "new", key);
      return made;
    }
    if ((old as Collection).epoch === this.#epoch) return old;
    const copy = copyOf(old, this.#epoch) as Extract<RedisValue, { type: T }>;
    this.#put(key, { value: copy, expireAt: this.expireAt(key) });
    return copy;
  }

  /** Deletes the key if its collection is empty, and returns whether it did. */
  dropIfEmpty(key: string): boolean {
    const entry = this.#keys().get(key);
    if (entry === undefined || sizeOf(entry.value) > 0) return false;
    this.#remove(key);
    this.notify("g", "del", key);
    return true;
  }

  /** Sets a key's value and expiry, replacing any existing value. */
  put(key: string, value: RedisValue, expireAt: number | null): void {
    const isNew = this.peek(key) === null;
    this.#put(key, { value, expireAt });
    if (isNew) this.notify("n", "new", key);
    this.onKeyTouch(key);
  }

  /** Like `put`, but also sends `overwritten` and `type_changed`. For values that do not derive from the old one. */
  replace(key: string, value: RedisValue, expireAt: number | null = null): void {
    this.notifyOverwrite(key, this.peek(key), value);
    this.put(key, value, expireAt);
  }

  notifyOverwrite(key: string, old: RedisValue | null, value: RedisValue): void {
    if (old === null) return;
    this.notify("o", "overwritten", key);
    if (old.type !== value.type) this.notify("c", "type_changed", key);
  }

  putText(key: string, text: string, expireAt: number | null = null): void {
    this.put(key, { type: "string", text }, expireAt);
  }

  setExpiry(key: string, expireAt: number | null): void {
    const entry = this.#keys().get(key);
    if (entry !== undefined) this.#put(key, { value: entry.value, expireAt });
  }

  /** Deletes a key without a notification. Returns false if the key is missing or expired. */
  delete(key: string): boolean {
    return this.peek(key) !== null && this.drop(key);
  }

  /** Like `delete`, without checking expiry. */
  drop(key: string): boolean {
    if (!this.#keys().has(key)) return false;
    this.#remove(key);
    this.onKeyTouch(key);
    return true;
  }

  /** @returns the number of keys removed */
  flush(all: boolean): number {
    let removed = 0;
    for (const [db, keys] of this.#databases) {
      if (!all && db !== this.selected) continue;
      removed += keys.size;
      for (const [key, { expireAt }] of keys) {
        if (expireAt !== null) this.#volatile -= 1;
        this.#hooks.onKeyTouch(db, key);
      }
      keys.clear();
    }
    this.#hooks.invalidated(null, false);
    return removed;
  }

  /** Swaps the contents of two databases. */
  swap(a: number, b: number): void {
    const [first, second] = [this.#databases.get(a) ?? new Map(), this.#databases.get(b) ?? new Map()];
    this.#databases.set(a, second);
    this.#databases.set(b, first);
    for (const key of new Set([...first.keys(), ...second.keys()]))
      for (const db of [a, b]) this.#hooks.onKeyTouch(db, key);
  }

  /** Records a change: increments `dirty`, signals WATCH and sends the notification. */
  onKeyChange(kind: NotifyClass, event: string, key: string): void {
    this.dirty += 1;
    this.onKeyTouch(key);
    this.notify(kind, event, key);
  }

  onKeyTouch(key: string): void {
    this.#hooks.onKeyTouch(this.selected, key);
    this.#hooks.invalidated(key, false);
  }

  notify(kind: NotifyClass, event: string, key: string): void {
    this.#hooks.notify(kind, event, key, this.selected);
  }

  /** @throws RedisCommandError ERR no such key */
  mustExist(key: string): RedisValue {
    const value = this.peek(key);
    if (value === null) throw new RedisCommandError(NO_SUCH_KEY);
    return value;
  }

  // ── expiry ──

  /** Whether any key has an expiry, so that the active expiry cycle is needed. */
  get hasVolatile(): boolean {
    return this.#volatile > 0;
  }

  /**
   * The active expiry cycle: removes all expired keys, oldest first. Redis samples 20 keys at a time until few are
   * expired, so with many keys some linger for a cycle or two there.
   */
  expireAll(): void {
    const over: { readonly db: number; readonly key: string; readonly at: number }[] = [];
    for (const [db, keys] of this.#databases)
      for (const [key, entry] of keys)
        if (entry.expireAt !== null && isExpired(entry, this.now)) over.push({ db, key, at: entry.expireAt });
    over.sort((a, b) => a.at - b.at);
    for (const { db, key } of over) this.#expire(db, key);
  }

  /** Yields every key with its value and expiry, for a full resync or an AOF rewrite. */
  *entries(): Generator<{ readonly db: number; readonly key: string } & Entry> {
    for (const [db, keys] of this.#databases) for (const [key, entry] of keys) yield { db, key, ...entry };
  }

  #expireIfNeeded(key: string): void {
    if (this.expiry !== "remove") return;
    const entry = this.#keys().get(key);
    if (entry !== undefined && isExpired(entry, this.now)) this.#expire(this.selected, key);
  }

  #expire(db: number, key: string): void {
    const selected = this.selected;
    this.selected = db;
    this.#remove(key);
    this.#hooks.expired(db, key);
    this.notify("x", "expired", key);
    this.#hooks.onKeyTouch(db, key);
    this.#hooks.invalidated(key, true);
    this.selected = selected;
  }

  #keys(): Map<string, Entry> {
    let keys = this.#databases.get(this.selected);
    if (keys === undefined) this.#databases.set(this.selected, (keys = new Map()));
    return keys;
  }

  #put(key: string, entry: Entry): void {
    const keys = this.#keys();
    const before = keys.get(key)?.expireAt ?? null;
    this.#volatile += (entry.expireAt === null ? 0 : 1) - (before === null ? 0 : 1);
    keys.set(key, entry);
  }

  #remove(key: string): void {
    const keys = this.#keys();
    if ((keys.get(key)?.expireAt ?? null) !== null) this.#volatile -= 1;
    keys.delete(key);
  }
}

/** As in Redis, a key expires strictly after its expiry time. */
function isExpired({ expireAt }: Entry, now: number): boolean {
  return expireAt !== null && now > expireAt;
}

function expectType<T extends ValueType>(value: RedisValue | null, type: T): Extract<RedisValue, { type: T }> | null {
  if (value !== null && value.type !== type) throw new RedisCommandError(WRONG_TYPE);
  return value as Extract<RedisValue, { type: T }> | null;
}

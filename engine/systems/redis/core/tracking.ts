/**
 * Key tracking for client-side caching. In RESP2 an invalidation is a message to another, subscribed connection
 * (REDIRECT); without one nothing is sent.
 */
import { lower } from "./bytes.ts";
import type { Push } from "./protocol.ts";
import { type RedisSession, subscriptions, type TrackingFlag } from "./session.ts";

/** Maps each key to the IDs of the clients that have read it since it last changed, across all databases. */
export type Readers = ReadonlyMap<string, readonly number[]>;

export class Tracking {
  readonly #sessions: ReadonlyMap<unknown, RedisSession>;
  readonly #push: (session: RedisSession, message: Push) => void;
  #readers = new Map<string, readonly number[]>();
  /**
   * Keys changed by the current command, and whether the client changed them itself, not through a script or expiry.
   */
  readonly #changed = new Map<string, boolean>();
  #currentClient: RedisSession | null = null;

  constructor(sessions: ReadonlyMap<unknown, RedisSession>, push: (session: RedisSession, message: Push) => void) {
    this.#sessions = sessions;
    this.#push = push;
  }

  checkpoint(): Readers {
    return new Map(this.#readers);
  }
  restore(readers: Readers): void {
    this.#readers = new Map(readers);
  }

  begin(currentClient: RedisSession): void {
    this.#currentClient = currentClient;
  }

  /**
   * Records the keys that a read-only command read, whether or not it succeeded.
   *
   * @param instead keys to record in place of the command's own
   */
  read(session: RedisSession, args: readonly string[], instead: readonly string[] | null): void {
    if (session.tracking === null || has(session, "bcast") || has(session, "caching-no")) return;
    if (has(session, "optin") && !has(session, "caching-yes")) return;
    for (const key of instead ?? keysRead(args))
      this.#readers.set(key, [...new Set(this.#readers.get(key)).add(session.number)]);
  }

  /** @param key null invalidates all keys */
  invalidate(key: string | null, isByAsker: boolean): void {
    if (key === null) {
      this.#readers.clear();
      for (const session of this.#sessions.values()) this.#sendInvalidation(session, null);
      return;
    }
    this.#changed.set(key, isByAsker);
    for (const number of this.#readers.get(key) ?? []) {
      const reader = this.#sessionByClientId(number);
      if (reader?.tracking == null || has(reader, "bcast")) continue;
      if (reader !== this.#currentClient || !has(reader, "noloop")) this.#sendInvalidation(reader, [key]);
    }
    this.#readers.delete(key);
  }

  /** Ends the current command, and sends each broadcast-mode client one invalidation per matching prefix. */
  end(): void {
    const currentClient = this.#currentClient;
    this.#currentClient = null;
    if (this.#changed.size === 0) return;
    for (const session of this.#sessions.values())
      for (const prefix of session.tracking?.prefixes ?? []) {
        const sparesOwn = session === currentClient && has(session, "noloop");
        const keys = [...this.#changed].flatMap(([key, isOwn]) =>
          key.startsWith(prefix) && !(sparesOwn && isOwn) ? [key] : [],
        );
        if (keys.length > 0) this.#sendInvalidation(session, keys.sort());
      }
    this.#changed.clear();
  }

  #sendInvalidation(session: RedisSession, keys: readonly string[] | null): void {
    const { tracking } = session;
    if (tracking === null || tracking.redirect === 0) return;
    const listener = this.#sessionByClientId(tracking.redirect);
    if (listener === undefined) addFlag(session, "broken_redirect");
    else if (subscriptions(listener) > 0) this.#push(listener, ["message", "__redis__:invalidate", keys]);
  }

  #sessionByClientId(number: number): RedisSession | undefined {
    return [...this.#sessions.values()].find((one) => one.number === number);
  }
}

export function has({ tracking }: RedisSession, flag: TrackingFlag): boolean {
  return tracking?.flags.includes(flag) ?? false;
}

export function addFlag(session: RedisSession, flag: TrackingFlag): void {
  if (!has(session, flag)) session.tracking &&= { ...session.tracking, flags: [...session.tracking.flags, flag] };
}

/** Clears the CLIENT CACHING flag, which applies only to the next command or transaction. */
export function endCaching(session: RedisSession, [name = ""]: readonly string[]): void {
  const { tracking } = session;
  if (tracking === null || session.queue !== null || lower(name) === "client") return;
  session.tracking = { ...tracking, flags: tracking.flags.filter((flag) => !flag.startsWith("caching")) };
}

function keysRead([word = "", ...args]: readonly string[]): readonly string[] {
  const name = lower(word);
  if (["keys", "scan"].includes(name)) return [];
  if (["mget", "exists", "touch", "sinter", "sunion", "sdiff"].includes(name)) return args;
  if (["sintercard", "zunion", "zinter", "zdiff", "zintercard"].includes(name)) {
    const count = Number(args[0]);
    return count > 0 && count < args.length ? args.slice(1, 1 + count) : [];
  }
  return name === "object" ? args.slice(1) : args.slice(0, 1);
}

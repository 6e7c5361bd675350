/** Collapses the calls of a run into a bounded list of distinct calls, which are the sites of the search. */
import type { Call } from "../../../../bin/etcd.mjs";
import type { CallSelector } from "../../../gateway/faults/call-trigger.ts";
import { matchesCall } from "../../../verify/client-call.ts";
import type { WorkerKind } from "./workers.ts";
import { clientPattern, KeyPatterns } from "./patterns.ts";

/** Further names count as one client. */
const CLIENTS_MAX = 16;

/** A call, with what came of it. `lock` is the state of its worker, and not of its whole process. */
export interface TracedCall extends Call {
  /** The process's name, followed by the worker's number if that is known. */
  readonly worker: string;
  /** Set if the process has several workers. */
  readonly workers?: WorkerKind | undefined;
  readonly lease: string | null;
  /** The first key that the call changed. `ttl` is that of the key's lease. */
  effect?: { readonly key: string; readonly isDelete: boolean; readonly ttl: number | null };
  /** Whether the worker had a leased key between this call and its next one. */
  keepsKey?: boolean;
  /** The stretch after this call in which the worker had a lock or a leased key, and neither called etcd nor waited. */
  quiet?: readonly [from: number, to: number];
}

/** The call's lock state, unless it is only that of a process with several workers. */
export function certainLock({
  lock,
  client,
  worker,
  workers,
}: Pick<Call, "lock" | "client"> & Partial<TracedCall>): Call["lock"] {
  return workers !== undefined && worker === client ? null : lock;
}

/** The calls that have the same client, method, key pattern and lock state. A fault is injected at the first. */
export interface Site extends Pick<Call, "client" | "method" | "key" | "isWrite" | "lock" | "time"> {
  readonly count: number;
  /** The first call's position among the calls of its method, counted with and without its client and its key. */
  readonly nth: Readonly<Record<"exact" | "anyKey" | "anyClient" | "any", number>>;
  /**
   * No other client made this call earlier. The trigger then says "the holder", "a waiter" or "a client" instead of a
   * name, so that it still fires if another client wins the race for the lock.
   */
  readonly isFirst: boolean;
  /** The first of these calls. What came of it is known if the list is that of a run's account. */
  readonly first: Call & Partial<TracedCall>;
}

type Group = Omit<Site, "count" | "isFirst"> & { count: number };
type Matchable = Pick<Call, "client" | "method" | "key" | "lock"> & Partial<Pick<Site, "first">>;

/** The parts of a site that are different in every run, and that its trigger must therefore leave out. */
export interface Varying {
  readonly client: boolean;
  readonly key: boolean;
}

export class CallList {
  total = 0;
  readonly clients = new Set<string>();
  readonly keys = new Set<string>();
  /** The TTLs that each client requested, in seconds, at most one for each power of two. */
  readonly #ttls = new Map<string, Map<number, number>>();
  readonly #patterns = new Map<string, KeyPatterns>();
  readonly #groups = new Map<string, Group>();

  /** In the order of their first calls. */
  get sites(): Site[] {
    const seen = new Set<string>();
    return Array.from(this.#groups.values(), (group) => {
      const id = JSON.stringify([group.method, group.key, group.lock, group.isWrite]);
      const isFirst = !seen.has(id);
      seen.add(id);
      return { ...group, isFirst };
    });
  }

  /** @param client default: every client */
  ttls(client?: string): number[] {
    return [...this.#ttls].flatMap(([name, ttls]) => (name === (client ?? name) ? [...ttls.values()] : []));
  }

  add(call: Site["first"]): void {
    const { method, isWrite, lock, time, ttl } = call;
    const client = this.#clientOf(call.client);
    const key = call.key === null ? null : this.#keyOf(`${client}\n${method}`, call.key);
    this.total += 1;
    entryOf(this.#groups, JSON.stringify([client, method, key, lock, isWrite]), () => {
      const nth = this.#positionsOf({ client, method, key, lock, first: call });
      return { client, method, key, isWrite, lock, time, count: 0, nth, first: call };
    }).count += 1;
    if (ttl === null) return;
    const [ttls, magnitude] = [entryOf(this.#ttls, client, () => new Map<number, number>()), Math.clz32(ttl)];
    ttls.set(magnitude, Math.max(ttl, ttls.get(magnitude) ?? 0));
  }

  #clientOf(name: string): string {
    const pattern = clientPattern(name);
    if (this.clients.size < CLIENTS_MAX) this.clients.add(pattern);
    return this.clients.has(pattern) ? pattern : "*";
  }

  #keyOf(caller: string, key: string): string {
    const pattern = entryOf(this.#patterns, caller, () => new KeyPatterns()).of(key);
    this.keys.add(pattern);
    return pattern;
  }

  /** A pattern also matches the keys of narrower patterns, and a trigger counts those calls too. */
  #positionsOf(call: Matchable): Site["nth"] {
    const groups = [...this.#groups.values()];
    const position = (client: boolean, key: boolean): number => {
      const selector = patternOf(call, { client, key });
      return groups.reduce((sum, group) => sum + (isSelected(selector, group) ? group.count : 0), 1);
    };
    return {
      exact: position(false, false),
      anyKey: position(false, true),
      anyClient: position(true, false),
      any: position(true, true),
    };
  }
}

/** Without a key and a role, only the name tells the call apart from those of other clients. */
export function selectorOf(site: Site, { key, ...varying }: Varying): CallSelector {
  const client = varying.client || (site.isFirst && (!key || roleOf(site) !== undefined)) || site.client === "*";
  const { exact, anyKey, anyClient, any } = site.nth;
  return { ...patternOf(site, { client, key }), nth: client ? (key ? any : anyClient) : key ? anyKey : exact };
}

/** Whether the selector's trigger counts the call. */
export function isSelected({ client, lock, method, key }: Omit<CallSelector, "nth">, call: Matchable): boolean {
  return matchesCall({ client, method, ...(lock && { lock }), ...(typeof key === "string" && { key }) }, call);
}

function patternOf(call: Matchable, varying: Varying): Omit<CallSelector, "nth"> {
  const caller = varying.client ? { client: "*", lock: roleOf(call) } : { client: call.client };
  return { ...caller, method: call.method, key: varying.key ? null : call.key };
}

/** A trigger knows only the state of a whole process, so it names no role for one of several workers. */
function roleOf({ lock, first }: Pick<Matchable, "lock" | "first">): CallSelector["lock"] {
  return (lock === "holds" || lock === "waits") && first?.workers === undefined ? lock : undefined;
}

/**
 * Learns the names that look like ordinary words but are random, such as the key /tmp/xKqzr. Such a name is missing
 * from a later run, which has a new name instead.
 */
export class VaryingNames {
  readonly #clean: CallList;
  readonly #varying = { clients: new Set<string>(), keys: new Set<string>() };

  constructor(clean: CallList) {
    this.#clean = clean;
  }

  /** @param rerun the calls of a run in which no fault was injected */
  learn(rerun: CallList): void {
    for (const part of ["clients", "keys"] as const) {
      const [before, after] = [this.#clean[part], rerun[part]];
      if ([...after].every((name) => before.has(name))) continue;
      for (const name of before) if (!after.has(name)) this.#varying[part].add(name);
    }
  }

  of({ client, key }: Site): Varying {
    return { client: this.#varying.clients.has(client), key: key !== null && this.#varying.keys.has(key) };
  }
}

function entryOf<Key, Value>(map: Map<Key, Value>, key: Key, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

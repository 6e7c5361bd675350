/** The external client behind each connection, and the intents of its calls until they are answered. */
import type { ProcessId } from "../../../bus/command.ts";
import { clientOf } from "../../contract/oracle.ts";
import type { Bytes } from "../core/api/bytes.ts";
import type { CallId } from "../core/events.ts";
import type { MvccChange } from "../core/mvcc/history.ts";
import { contains } from "../core/mvcc/span.ts";
import type { Intent } from "./intent.ts";

/**
 * One operating system process. Several can use a slot, one after the other. For one worker of a process, a line break
 * and the end of the worker's name follow.
 */
export type ClientId = `${ProcessId} ${string}`;

/** What to add to the process's name for the worker that made a call. Empty if that is unknown. */
export type WorkerOf = (connection: number, call: number) => string;

export interface PendingCall {
  readonly client: ClientId;
  readonly intents: readonly Intent[];
}

export interface CallsState {
  readonly clients: Map<number, ClientId>;
  readonly pending: Map<string, PendingCall>;
  /** Only the calls that the Lock and Election services carry out. */
  readonly services: Map<string, PendingCall>;
}

/**
 * The limit on tracked calls and connections. They are evicted by age, not on close, because a call can be applied
 * after its connection has closed.
 */
const ENTRIES_MAX = 20_000;

export class ExternalCalls {
  readonly #state: CallsState;
  readonly #workerOf: WorkerOf | undefined;

  constructor(state?: CallsState, workerOf?: WorkerOf) {
    this.#state = copyOf(state);
    this.#workerOf = workerOf;
  }

  workerAt(process: ClientId, connection: number, call: number): ClientId {
    const worker = this.#workerOf?.(connection, call) ?? "";
    return worker === "" ? process : `${process}\n${worker}`;
  }

  onOpen(connection: number, client: ClientId): void {
    setBounded(this.#state.clients, connection, client);
  }

  clientAt(connection: number): ClientId | undefined {
    return this.#state.clients.get(connection);
  }

  /** The page's console is a client too, but has no connection through the gateway. */
  clientOf(call: CallId): ClientId {
    const slot = clientOf(call);
    const [connection = 0, number = 0] = suffixOf(call).split("#").map(Number);
    const client = this.clientAt(connection);
    return client !== undefined && slotOf(client) === slot ? this.workerAt(client, connection, number) : `${slot} `;
  }

  onRequest(connection: number, call: number, pending: PendingCall): void {
    const { clients, services } = this.#state;
    setBounded(clients, connection, processOf(pending.client));
    if (pending.intents.length === 0) return;
    setBounded(this.#state.pending, `${connection}#${call}`, pending);
    if (pending.intents.some((intent) => intent.is === "join" || "byService" in intent))
      setBounded(services, `${connection}#${call}`, pending);
  }

  onResponse(connection: number, call: number): readonly Intent[] {
    const { pending, services } = this.#state;
    const id = `${connection}#${call}`;
    const intents = pending.get(id)?.intents ?? [];
    pending.delete(id);
    services.delete(id);
    return intents;
  }

  /**
   * Removes the call's intent to acquire this key, and returns whether there was one. An intent that remains when the
   * response arrives means that the attempt was refused.
   */
  takeAcquire(call: CallId, key: Bytes): boolean {
    const pending = this.#state.pending.get(suffixOf(call));
    if (pending === undefined) return false;
    const intents = pending.intents.filter((intent) => intent.is !== "acquire" || intent.key !== key);
    this.#state.pending.set(suffixOf(call), { ...pending, intents });
    return intents.length < pending.intents.length;
  }

  /**
   * Finds the oldest pending Lock or Election call that could have caused the change, and returns its client. Each call
   * is matched to at most one change.
   */
  takeServiceClient({ tombstone, kv: { key } }: MvccChange): ClientId | null {
    const explains = (intent: Intent): boolean =>
      "span" in intent && intent.is === (tombstone ? "delete" : "join") && contains(intent.span, key);
    const [id, call] = [...this.#state.services].find(([, { intents }]) => intents.some(explains)) ?? [];
    if (id !== undefined) this.#state.services.delete(id);
    return call?.client ?? null;
  }

  state(): CallsState {
    return copyOf(this.#state);
  }
}

export function processOf(client: ClientId): ClientId {
  const end = client.indexOf("\n");
  return end < 0 ? client : (client.slice(0, end) as ClientId);
}

export function slotOf(client: ClientId): ProcessId {
  return client.slice(0, client.indexOf(" ")) as ProcessId;
}

/** Sets an entry and makes it the newest. Evicts the oldest entry if the map then has more than `max`. */
export function setBounded<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, max = ENTRIES_MAX): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > max) map.delete(map.keys().next().value as Key);
}

/** "p1/1/7#3" is call 3 of the gateway's connection 7. */
function suffixOf(call: CallId): string {
  return call.slice(call.lastIndexOf("/") + 1);
}

function copyOf(state: CallsState | undefined): CallsState {
  return { clients: new Map(state?.clients), pending: new Map(state?.pending), services: new Map(state?.services) };
}

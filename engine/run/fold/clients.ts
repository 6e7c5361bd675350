/** Reduces trace events to the view of each client: its current step, and the outcome and fate of its requests. */
import type { Micros } from "../../base/units.ts";
import type { ReplicaEvent, RequestKey } from "../../replica/events.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import type { ClientView, MemberView, RegisterCall } from "../../trace/view.ts";
import type { Logs } from "./logs.ts";
import { type Notes, reasonParams } from "./notes.ts";

export type ClientDraft = { -readonly [K in keyof ClientView]: ClientView[K] } & {
  changed: boolean;
  /** Whether `requests` is part of a published view, and so must be copied before it changes. */
  isShared: boolean;
};

/** The client request that produced a log entry. */
interface Owner {
  readonly client: ProcessId;
  readonly request: number;
}

export interface ClientsState {
  readonly clients: readonly ClientView[];
  readonly owners: readonly (readonly [RequestKey, Owner])[];
}

const REQUESTS_SHOWN = 20;
const OWNERS_KEPT = 1_000;

export class Clients {
  readonly #clients: ClientDraft[];
  readonly #owners: Map<RequestKey, Owner>;
  readonly #notes: Notes;
  readonly #limit: number;
  /** The writes whose entries are neither committed nor lost. It is usually empty, which keeps commits cheap. */
  #undecided: readonly RegisterCall[];

  constructor(notes: Notes, { clients, owners }: ClientsState, isComplete = false) {
    this.#notes = notes;
    this.#limit = isComplete ? Number.POSITIVE_INFINITY : REQUESTS_SHOWN;
    this.#clients = clients.map((client) => ({ ...client, changed: false, isShared: true }));
    this.#owners = new Map(owners);
    this.#undecided = clients
      .flatMap(({ requests }) => requests)
      .filter(({ entry, fate }) => entry && fate === "undecided");
  }

  /**
   * Returns the client's mutable view and marks it changed, or null if `id` is not a client. There are few clients, so
   * a linear search beats a map.
   */
  draft(id: ProcessId): ClientDraft | null {
    for (const client of this.#clients) {
      if (client.id !== id) continue;
      client.changed = true;
      return client;
    }
    return null;
  }

  spawn(id: ProcessId): void {
    this.#clients.push({ ...newClient(id), changed: true, isShared: true });
  }

  add(traced: TraceEvent, client: ClientDraft, event: AnyEvent): void {
    const finish = (request: number, change: Partial<RegisterCall>): unknown =>
      this.#update({ client: client.id, request }, { ...change, answeredAt: traced.at });
    switch (event.type) {
      case "client-step":
        client.step = event.step;
        client.member = event.member;
        return;
      case "write-asked":
      case "read-asked":
        return this.#onRequest(traced, client, event);
      case "request-sent":
        return void this.#update({ client: client.id, request: event.request }, { member: event.member });
      case "write-done":
        finish(event.request, { outcome: "done" });
        return this.#notes.add(traced, "write-done", { value: event.value });
      case "read-done":
        finish(event.request, { outcome: "done", value: event.value });
        return this.#notes.add(traced, "read-done", { value: event.value, member: event.member });
      case "write-refused":
      case "write-unknown":
      case "read-refused":
      case "read-unknown":
        finish(event.request, { outcome: event.type.endsWith("refused") ? "refused" : "unknown", why: event.why.rule });
        return this.#notes.add(traced, event.type, {
          ...("value" in event && { value: event.value }),
          ...reasonParams(event.why),
        });
      default:
    }
  }

  #onRequest(traced: TraceEvent, client: ClientDraft, event: AnyEvent & { type: "write-asked" | "read-asked" }): void {
    const { request, member } = event;
    const value = event.type === "write-asked" ? event.value : null;
    const requests = ownRequests(client);
    // A request that is not concurrent waits in the client until the earlier ones have ended.
    const isQueued = !("concurrent" in event) && client.step !== "idle";
    const earlier = isQueued ? requests.findLast(({ outcome }) => outcome === "pending") : undefined;
    requests.push({
      client: client.id,
      request,
      does: value === null ? "read" : "write",
      ...(event.type === "read-asked" && event.serializable && { serializable: true }),
      member,
      value,
      askedAt: traced.at,
      answeredAt: null,
      outcome: "pending",
      why: null,
      entry: null,
      fate: "undecided",
    });
    if (requests.length > this.#limit) requests.shift();
    this.#notes.add(traced, event.type, {
      value,
      member,
      behind: earlier === undefined ? null : (earlier.value ?? ""),
    });
  }

  /** Resets the view after the client crashed. It will never learn the outcomes of its pending requests. */
  onCrash(client: ClientDraft, at: Micros): void {
    for (const call of client.requests)
      if (call.outcome === "pending") this.#update(call, { outcome: "unknown", answeredAt: at });
    client.step = "idle";
    client.member = null;
  }

  /** Remembers which client request the entry with this key belongs to. */
  onRequestReceived({ client, request, key }: ReplicaEvent & { type: "request-received" }): void {
    this.#owners.set(key, { client: client as ProcessId, request });
    if (this.#owners.size > OWNERS_KEPT) this.#owners.delete(this.#owners.keys().next().value as RequestKey);
  }

  /** Called when a request's entry is appended to a log. The first append determines its position. */
  onEntryAppended(key: RequestKey, term: number, index: number): void {
    const owner = this.#owners.get(key);
    if (owner === undefined) return;
    this.#owners.delete(key);
    const write = this.#update(owner, { entry: { term, index } });
    if (write !== undefined) this.#undecided = [...this.#undecided, write];
  }

  /**
   * Decides the fate of writes while the log still has their index, because a snapshot does not say which entries it
   * covers. An entry is also lost once one of a later term is committed before it.
   */
  onCommit({ id, commit }: MemberView, logs: Logs): void {
    if (this.#undecided.length === 0) return;
    this.#undecided = this.#undecided.filter((write) => {
      const { term, index } = write.entry ?? { term: 0, index: 0 };
      const committed = logs.cellAt(id, Math.min(index, commit))?.term;
      if (committed === undefined || (commit < index && committed <= term)) return true;
      this.#update(write, { fate: committed === term ? "committed" : "lost" });
      return false;
    });
  }

  /** @returns undefined if the view no longer has the request */
  #update({ client: id, request }: Owner, change: Partial<RegisterCall>): RegisterCall | undefined {
    const client = this.draft(id);
    const at = client?.requests.findLastIndex((one) => one.request === request) ?? -1;
    if (client === null || at < 0) return undefined;
    return (ownRequests(client)[at] = { ...(client.requests[at] as RegisterCall), ...change });
  }

  all(): ClientView[] {
    return this.#clients.map(viewOf);
  }

  takeChanges(): ClientView[] {
    const changed = this.#clients.filter((client) => client.changed).map(viewOf);
    for (const client of this.#clients) client.changed = false;
    return changed;
  }

  state(): ClientsState {
    return { clients: this.all(), owners: [...this.#owners] };
  }
}

function viewOf(client: ClientDraft): ClientView {
  const { id, liveness, step, member, requests } = client;
  client.isShared = true;
  return { id, liveness, step, member, requests };
}

function ownRequests(client: ClientDraft): RegisterCall[] {
  if (client.isShared) client.requests = [...client.requests];
  client.isShared = false;
  return client.requests as RegisterCall[];
}

export function newClient(id: ProcessId): ClientView {
  return { id, liveness: "running", step: "idle", member: null, requests: [] };
}

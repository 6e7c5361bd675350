/** Reduces trace events to the view of each client: its current step and the outcomes of its requests. */
import type { ReplicaEvent, RequestKey } from "../../replica/events.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { AnyEvent, TraceEvent } from "../../sim/events.ts";
import type { ClientView } from "../../trace/view.ts";
import { type Notes, reasonParams } from "./notes.ts";

export type ClientDraft = { -readonly [K in keyof ClientView]: ClientView[K] } & {
  changed: boolean;
  /** Lists that have not been published in a view yet, and so can be mutated in place. */
  unpublished: { writes: boolean; reads: boolean };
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
  readonly #owners = new Map<RequestKey, Owner>();
  readonly #notes: Notes;

  constructor(notes: Notes, state: ClientsState) {
    this.#notes = notes;
    this.#clients = state.clients.map((client) => ({
      ...client,
      changed: false,
      unpublished: { writes: false, reads: false },
    }));
    for (const [key, owner] of state.owners) this.#owners.set(key, owner);
  }

  /**
   * Returns the client's mutable view and marks it changed, or null if `id` is not a client. There are few clients, so
   * a linear search beats a map.
   */
  draft(id: ProcessId): ClientDraft | null {
    const client = this.#find(id);
    if (client !== null) client.changed = true;
    return client;
  }

  #find(id: ProcessId): ClientDraft | null {
    for (const client of this.#clients) if (client.id === id) return client;
    return null;
  }

  add(traced: TraceEvent, client: ClientDraft, event: AnyEvent): void {
    switch (event.type) {
      case "client-step":
        client.step = event.step;
        client.member = event.member;
        return;
      case "write-asked": {
        const { request, value, member } = event;
        const asked = {
          request,
          value,
          member,
          askedAt: traced.at,
          outcome: "pending",
          why: null,
          entry: null,
        } as const;
        addRequest(client, "writes", asked);
        return this.#notes.add(traced, "write-asked", { value, member });
      }
      case "read-asked": {
        const { request, serializable, member } = event;
        const asked = {
          request,
          serializable,
          member,
          askedAt: traced.at,
          outcome: "pending",
          value: null,
          why: null,
        } as const;
        addRequest(client, "reads", asked);
        return this.#notes.add(traced, "read-asked", { member, serializable: String(serializable) });
      }
      case "request-sent":
        updateRequest(client, "reads", event.request, { member: event.member });
        return updateRequest(client, "writes", event.request, { member: event.member });
      case "write-done":
        updateRequest(client, "writes", event.request, { outcome: "done" });
        return this.#notes.add(traced, "write-done", { value: event.value });
      case "read-done":
        updateRequest(client, "reads", event.request, { outcome: "done", value: event.value });
        return this.#notes.add(traced, "read-done", { value: event.value, member: event.member });
      case "write-refused":
      case "write-unknown": {
        const outcome = event.type === "write-refused" ? "refused" : "unknown";
        updateRequest(client, "writes", event.request, { outcome, why: event.why.rule });
        return this.#notes.add(traced, event.type, { value: event.value, ...reasonParams(event.why) });
      }
      case "read-refused":
      case "read-unknown": {
        const outcome = event.type === "read-refused" ? "refused" : "unknown";
        updateRequest(client, "reads", event.request, { outcome, why: event.why.rule });
        return this.#notes.add(traced, event.type, reasonParams(event.why));
      }
      default:
    }
  }

  /** Resets the view after the client crashed. */
  onCrash(client: ClientDraft): void {
    client.step = "idle";
    client.member = null;
  }

  /** Remembers which client request the entry with this key belongs to. */
  onRequestReceived({ client, request, key }: ReplicaEvent & { type: "request-received" }): void {
    this.#owners.set(key, { client: client as ProcessId, request });
    if (this.#owners.size > OWNERS_KEPT) deleteOldest(this.#owners);
  }

  /** Called when a request's entry is appended to a log. */
  onEntryAppended(key: RequestKey, term: number, index: number): void {
    const owner = this.#owners.get(key);
    const client = owner === undefined ? null : this.#find(owner.client);
    const write = client?.writes.find(({ request }) => request === owner?.request);
    if (owner !== undefined) this.#owners.delete(key); // the first append determines the position
    if (client === null || write === undefined || write.entry !== null) return;
    updateRequest(client, "writes", write.request, { entry: { term, index } });
    client.changed = true;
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

/** Publishes the draft. Its lists must be copied before the next change. */
function viewOf(client: ClientDraft): ClientView {
  const { id, liveness, step, member, writes, reads, unpublished } = client;
  unpublished.writes = false;
  unpublished.reads = false;
  return { id, liveness, step, member, writes, reads };
}

type Requests = "writes" | "reads";
type RequestOf<Kind extends Requests> = ClientView[Kind][number];

function mutableRequests<Kind extends Requests>(client: ClientDraft, kind: Kind): RequestOf<Kind>[] {
  const list = client.unpublished[kind] ? client[kind] : [...client[kind]];
  client.unpublished[kind] = true;
  client[kind] = list as ClientDraft[Kind];
  return list as RequestOf<Kind>[];
}

/** Appends a request and evicts the oldest beyond `REQUESTS_SHOWN`. */
function addRequest<Kind extends Requests>(client: ClientDraft, kind: Kind, request: RequestOf<Kind>): void {
  const list = mutableRequests(client, kind);
  list.push(request);
  if (list.length > REQUESTS_SHOWN) list.shift();
}

function updateRequest<Kind extends Requests>(
  client: ClientDraft,
  kind: Kind,
  request: number,
  change: Partial<RequestOf<Kind>>,
): void {
  const at = client[kind].findLastIndex((one) => one.request === request);
  if (at < 0) return;
  const list = mutableRequests(client, kind);
  list[at] = Object.assign({ ...(list[at] as RequestOf<Kind>) }, change);
}

export function newClient(id: ProcessId): ClientView {
  return { id, liveness: "running", step: "idle", member: null, writes: [], reads: [] };
}

function deleteOldest(owners: Map<RequestKey, Owner>): void {
  for (const key of owners.keys()) {
    owners.delete(key);
    return;
  }
}

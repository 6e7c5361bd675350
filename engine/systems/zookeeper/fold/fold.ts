/** Folds ZooKeeper's events into its view, and joins them into the chains of writes, expiries and elections. */
import type { Micros } from "../../../base/units.ts";
import type { Message } from "../../../raft/types.ts";
import { decodeEnvelope, requestKey } from "../../../replica/envelope.ts";
import type { EntryShown } from "../../../replica/events.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import type { WriteRequest } from "../../../trace/lab-view.ts";
import type { Cause } from "../../../trace/leg.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { UseReader } from "../../contract/stack/connections.ts";
import { addNoOp, closeSettled, forgetTruncated } from "../../contract/stack/entry-chains.ts";
import { type EntryPlace, EntryStages, NO_STAGES, type StagesState } from "../../contract/stack/entry-stages.ts";
import { NO_SHARED_STATE, type SharedState, StackFold, type Tables } from "../../contract/stack/fold.ts";
import type { Sending } from "../../contract/stack/legs.ts";
import { type OpenChain, WOKEN_FOR } from "../../contract/stack/open-chains.ts";
import { addRaftLegs } from "../../contract/stack/raft-legs.ts";
import { entryId } from "../../contract/stack/view.ts";
import { isWrite, type ToClient, type ToServer, type ZkCall } from "../core/api.ts";
import type { ZooKeeperApplied } from "../core/events.ts";
import { callLabel } from "../core/label.ts";
import { parseLockNode } from "../core/recipes.ts";
import type { LibraryView, ZooKeeperEntry, ZooKeeperView } from "../view.ts";
import { Requests, type Asked } from "./requests.ts";
import { decodeCommand, labelOf } from "../core/command.ts";

interface Owned {
  readonly id: string;
  readonly owner: string;
}

interface State extends SharedState {
  readonly stages: StagesState<ZooKeeperEntry>;
  readonly libraries: readonly LibraryView[];
  readonly requests: readonly Asked[];
  readonly sessions: readonly (Owned & { readonly owner: ProcessId })[];
  readonly watched: readonly (readonly [ProcessId, string | null])[];
  readonly ephemerals: readonly Owned[];
}

const START: State = {
  ...NO_SHARED_STATE,
  stages: NO_STAGES,
  libraries: [],
  requests: [],
  sessions: [],
  ephemerals: [],
  watched: [],
};

const SESSIONS_KEPT = 256;

type Action = Extract<Cause, { is: "write" }>["action"];

const useIn: UseReader = (data, isFromClient) => {
  const packet = data as ToServer;
  if (!isFromClient) return null;
  return { is: packet.type === "request" && packet.call.call === "closeSession" ? "goodbye" : "request" };
};

export class ZooKeeperFold extends StackFold<ZooKeeperView> {
  readonly #stages: EntryStages<ZooKeeperEntry>;
  readonly #libraries: TrackedMap<ProcessId, LibraryView>;
  readonly #requests: Requests;
  /** The znode that each client waits for, or `*` for all. */
  readonly #watched: Map<ProcessId, string | null>;
  /** Each session's client, and each ephemeral znode's session. */
  readonly #sessions: TrackedMap<string, State["sessions"][number]>;
  readonly #ephemerals: TrackedMap<string, Owned>;
  /** A member reports an entry's effects and sends its watch events just before it reports the entry, in the same round. */
  readonly #effects: ZooKeeperApplied[] = [];
  readonly #watchEvents: (readonly [Sending, type: string])[] = [];
  /** The entries that the current event has brought, each with its request. */
  readonly #proposed: (readonly [ZooKeeperEntry, Asked | undefined])[] = [];
  #at: Micros = 0;

  constructor(saved: unknown) {
    const state = (saved as State | undefined) ?? START;
    super(state, useIn);
    this.#stages = new EntryStages(state.stages, (shown, place) => this.#describe(shown, place));
    this.#libraries = new TrackedMap(state.libraries);
    this.#watched = new Map(state.watched);
    this.#requests = new Requests(state.requests);
    this.#sessions = new TrackedMap(state.sessions);
    this.#ephemerals = new TrackedMap(state.ephemerals);
  }

  override state(): State {
    return {
      ...super.state(),
      stages: this.#stages.state(),
      libraries: this.#libraries.all(),
      requests: this.#requests.all,
      sessions: this.#sessions.all(),
      ephemerals: this.#ephemerals.all(),
      watched: [...this.#watched],
    };
  }

  stageOf(entry: string): string | undefined {
    return this.#stages.kept.get(entry)?.stage;
  }

  protected tables(): Tables {
    return { entries: this.#stages.kept, libraries: this.#libraries };
  }

  protected onEvent(at: Micros, process: ProcessId, event: AnyEvent): void {
    this.#at = at;
    this.#stages.add(process, event);
    for (const [entry, asked] of this.#proposed.splice(0)) this.#onProposed(at, process, entry, asked);
    switch (event.type) {
      case "sent":
        return this.#onSend({ at, from: process, sent: event });
      case "delivered":
        return this.#requests.onDeliver(event.message, at);
      case "zk-client-connected":
        return this.#sessions.put({ id: event.session, owner: event.client });
      case "entries-truncated":
        return forgetTruncated(this.chains, process, event.from);
      case "commit-advanced":
        return closeSettled(this.chains, at, this.#stages.kept);
      case "session-opened":
      case "znode-created":
      case "znode-deleted":
        return void this.#effects.push(event);
      case "command-applied":
        return this.#onApplied(at, process, event.index);
      default:
        return this.#onClientEvent(at, process, event);
    }
  }

  #onClientEvent(at: Micros, client: ProcessId, event: AnyEvent): void {
    const known = this.#libraries.get(client);
    if (event.type === "zk-connected")
      this.#libraries.put({ id: client, disconnectedAt: null, pingedAt: 0, ...known, connectedAt: at });
    if (event.type === "lock-watches") this.#watched.set(client, event.identity);
    if (event.type === "crashed") this.#watched.delete(client);
    if (known === undefined) return;
    if (event.type === "zk-expired") this.#libraries.put({ ...known, expiredAt: at });
    if ((event.type === "zk-disconnected" || event.type === "crashed") && known.connectedAt !== null)
      this.#libraries.put({ ...known, connectedAt: null, disconnectedAt: at });
    if (event.type === "lock-believes" && !event.holds && known.disconnectedAt === at)
      this.chains.beat("halt", at, client, this.chains.open({ cause: { is: "halt" }, startedAt: at, subject: client }));
  }

  #onSend(sending: Sending): void {
    const { segment, body } = sending.sent;
    if (segment === null) return this.#onRaftMessage(sending, body as Message);
    if (segment.part !== "data") return;
    const packet = segment.data as ToServer | ToClient | WriteRequest;
    const call = `${segment.connection}#${"xid" in packet ? packet.xid : 0}`;
    switch (packet.type) {
      case "resource-write":
        return this.chains.update(sending, packet);
      case "ping": {
        const known = this.#libraries.get(sending.from);
        return known && this.#libraries.put({ ...known, pingedAt: sending.at });
      }
      case "connect":
        return this.#onWrite(
          sending,
          call,
          "grant",
          packet.session === null ? "open" : `renew ${packet.session.session}`,
        );
      case "request":
        return this.#onRequest(sending, call, packet.call);
      case "event":
        return void this.#watchEvents.push([sending, packet.event.type]);
      case "reply": {
        // The events that a client has missed come just before the answer to its `setWatches`, and belong to no entry.
        if (packet.xid < 0) this.#watchEvents.length = 0;
        const reader = this.chains.all.findLast(({ reads }) => reads?.includes(call));
        return reader && this.chains.send("answer", sending, reader);
      }
      default:
    }
  }

  #onRequest(sending: Sending, call: string, asked: ZkCall): void {
    if (asked.call === "closeSession") return this.#onWrite(sending, call, "revoke", "close");
    if (isWrite(asked))
      return this.#onWrite(sending, call, asked.call === "delete" ? "delete" : "put", callLabel(asked));
    const woken = this.legs().findLast(
      ({ kind, to, end }) => kind === "notify" && to === sending.from && sending.at - (end ?? 0) <= WOKEN_FOR,
    );
    const chain = this.chains.all.find(({ id }) => id === woken?.chain);
    if (chain !== undefined && asked.call === "getChildren")
      this.chains.send(
        "read",
        sending,
        this.chains.amend(chain, { reads: [...(chain.reads ?? []), call] }),
        asked.call,
      );
  }

  #onWrite(sending: Sending, call: string, action: Action, label: string): void {
    const { at, from, sent } = sending;
    // A client that finds no leader connects again and again, which would push every other chain out.
    for (const chain of this.chains.all)
      if (chain.subject === from && chain.cause.is === "write" && chain.cause.action === "grant" && !chain.pendingAt)
        this.chains.remove(chain);
    const isRejoin = action === "put" && this.chains.hasJustReleased(from, at);
    const chain = this.chains.open({
      cause: { is: "write", action, call, ...(isRejoin && { isRejoin }) },
      startedAt: at,
      subject: from,
    });
    this.chains.send("ask", sending, chain, label);
    this.#requests.onSend({ client: from, member: sent.to, label, chain: chain.id, message: sent.message });
  }

  #onRaftMessage(sending: Sending, message: Message): void {
    if (message.type !== "ForwardProposal") return addRaftLegs(this.chains, sending, message);
    for (const { type, data } of message.entries) {
      if (type !== "normal" || data.length === 0) continue;
      const envelope = decodeEnvelope(data);
      const asked = this.#requests.of(requestKey(envelope), labelOf(envelope.command.as(decodeCommand)), sending.at);
      const chain = this.chains.all.find(({ id }) => id === asked?.chain);
      if (chain !== undefined) this.chains.send("forward", sending, chain);
    }
  }

  #describe({ request, label }: EntryShown, place: EntryPlace): ZooKeeperEntry {
    const asked = request === null ? undefined : this.#requests.of(request, label, this.#at);
    const [verb = "", operand = ""] = label.split(" ");
    const earlier =
      asked || request === null
        ? undefined
        : this.#stages.kept.all().findLast((one) => one.label === label && one.term === place.term);
    const session = this.#ephemerals.get(operand)?.owner ?? operand;
    const client = asked?.client ?? earlier?.client ?? null;
    const ended =
      verb === "close" || verb === "expire" ? this.#ephemerals.all().filter(({ owner }) => owner === session) : [];
    const entry: ZooKeeperEntry = {
      ...place,
      label,
      client,
      owner: this.#sessions.get(session)?.owner ?? client,
      keys: operand.startsWith("/") ? [operand] : ended.map(({ id }) => id),
      isWatched: false,
      ...(earlier && verb !== "clean" && { isRepeat: true }),
    };
    this.#requests.forget(request);
    this.#proposed.push([entry, asked]);
    return entry;
  }

  #onProposed(at: Micros, member: ProcessId, entry: ZooKeeperEntry, asked: Asked | undefined): void {
    const { id, term, index, label, isRepeat } = entry;
    const pending = { entry: { term, index }, pendingAt: member };
    const chain = this.chains.all.find((one) => one.id === asked?.chain);
    if (chain !== undefined) {
      this.chains.amend(chain, pending);
      this.tracker.setEntry(chain.id, id);
    } else if (label.startsWith("expire ") && !isRepeat) {
      const cause = { is: "expiry", lease: label.slice("expire ".length) } as const;
      this.chains.beat("propose", at, member, this.chains.open({ cause, startedAt: at, subject: member, ...pending }));
    } else if (label === "") addNoOp(this.chains, at, member, entry);
    closeSettled(this.chains, at, this.#stages.kept);
  }

  #onApplied(at: Micros, member: ProcessId, index: number): void {
    const effects = this.#effects.splice(0);
    const watchEvents = this.#watchEvents.splice(0);
    const unapplied = this.#stages.unapplied(member, index);
    if (unapplied !== undefined) this.#onFirstApplied(at, member, unapplied, effects);
    if (watchEvents.length === 0) return;
    const entry = this.#stages.kept.all().findLast((one) => one.index === index && one.stage !== "lost");
    if (entry === undefined) return;
    this.#stages.kept.put({ ...entry, stage: "told", isWatched: true });
    const chain = this.#chainOf(entry);
    if (chain !== undefined)
      for (const [sending, type] of watchEvents) this.chains.send("notify", sending, chain, type);
  }

  #onFirstApplied(at: Micros, member: ProcessId, entry: ZooKeeperEntry, effects: readonly ZooKeeperApplied[]): void {
    for (const effect of effects) {
      if (effect.type === "session-opened" && entry.client)
        this.#sessions.put({ id: effect.session, owner: entry.client });
      if (effect.type === "znode-created" && effect.owner)
        this.#ephemerals.put({ id: effect.path, owner: effect.owner });
      if (effect.type === "znode-deleted") this.#ephemerals.remove(effect.path);
    }
    this.#sessions.limit(SESSIONS_KEPT);
    const keys = effects.flatMap((effect) => ("path" in effect ? effect.path : []));
    const hasFailed = keys.length === 0 && /^(?:create|delete)/.test(entry.label);
    const watched = [...this.#watched.values()];
    const isWatched = keys.some((path) => watched.includes(path) || watched.includes("*"));
    this.#stages.close(hasFailed ? { ...entry, hasFailed } : { ...entry, keys, isWatched });
    const chain = this.#chainOf(entry);
    if (chain === undefined) return;
    const deleted = effects.flatMap((effect) => (effect.type === "znode-deleted" ? effect.path : []));
    this.chains.amend(chain, { pendingAt: undefined, applied: { at, revision: entry.index, deleted } });
    if (keys.some((path) => parseLockNode(path) !== null)) this.chains.beat("apply", at, member, chain);
  }

  #chainOf({ id }: ZooKeeperEntry): OpenChain | undefined {
    return this.chains.all.find(({ cause, entry }) => cause.is !== "catch-up" && entry && entryId(entry) === id);
  }
}

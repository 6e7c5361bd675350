/** Messages in flight: sends datagrams and TCP segments over links, and applies cuts, holds and drops to them. */
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { type LinkEnds, linkKey, type MessageId, type ProcessId } from "./command.ts";
import { type ConnectionsState, type SegmentTransport, TcpConnections } from "./connections.ts";
import type { SimCore } from "./core.ts";
import type { LossReason, TcpSegment } from "./events.ts";
import type { Network, NetworkLink, NetworkState } from "./network.ts";
import type { ConnectionId } from "./process.ts";
import {
  byTimeThenSeq,
  type PeerRoute,
  type Pending,
  type PendingState,
  savePending,
  type SimProcess,
} from "./sim-process.ts";

export type MessageState = "travelling" | "held" | "data-on-connection" | "on-connection" | "gone";

export interface TrafficState {
  readonly messages: number;
  readonly held: readonly PendingState[];
  readonly connections: ConnectionsState;
  readonly network: NetworkState;
}

export class Traffic implements SegmentTransport {
  readonly network: Network;
  readonly connections: TcpConnections = new TcpConnections(this);
  readonly held = new Map<MessageId, Pending>();
  readonly deliver: SegmentTransport["deliver"];
  /** The id of the last message sent. */
  messages: MessageId = 0;
  readonly #core: SimCore;

  constructor(core: SimCore, network: Network, deliver: SegmentTransport["deliver"]) {
    this.#core = core;
    this.network = network;
    this.deliver = deliver;
  }

  state(): TrafficState {
    const held = [...this.held.values()].map(savePending);
    return { messages: this.messages, held, connections: this.connections.state(), network: this.network.state() };
  }

  restore({ messages, held, connections }: TrafficState, load: (event: PendingState) => Pending): void {
    this.messages = messages;
    for (const event of held) this.held.set(event.id, load(event));
    this.connections.restore(connections, load);
  }

  send(from: SimProcess, id: ProcessId, body: unknown): void {
    const route = from.routes.get(id) ?? this.#findRoute(from, id);
    // A message to an unknown address is silently dropped.
    if (route === undefined) return;
    const { to, link } = route;
    const arrivesAt = link.arrival(this.#core.now);
    const lost = link.cut ? "cut" : link.rng.withProbability(link.quality.lossPerMillion) ? "loss" : null;
    const first = this.datagram(from, to, body, arrivesAt, lost, null);
    if (lost === null && link.rng.withProbability(link.quality.duplicatePerMillion)) {
      this.datagram(from, to, body, link.arrival(this.#core.now), null, first);
    }
  }

  datagram(
    from: SimProcess,
    to: SimProcess,
    body: unknown,
    arrivesAt: Micros,
    lost: LossReason | null,
    copyOf: MessageId | null,
  ): MessageId {
    this.messages += 1;
    const message = this.messages;
    let cause = 0;
    if (this.#core.isTracing) {
      cause = this.#core.emit(from, {
        type: "sent",
        message,
        to: to.id,
        arrivesAt,
        lost,
        copyOf,
        body,
        segment: null,
      });
    }
    if (lost === null) this.#core.push("datagram", to, from, message, body, cause, arrivesAt);
    return message;
  }

  #findRoute(from: SimProcess, id: ProcessId): PeerRoute | undefined {
    const to = this.#core.processes.get(id);
    if (to === undefined) return undefined;
    const route = { to, link: this.network.link(from.id, id) };
    from.routes.set(id, route);
    return route;
  }

  // ── fault injection ──

  cut(links: readonly LinkEnds[]): void {
    const cut = links.filter((link) => !this.network.isCut(link));
    if (cut.length === 0) return;
    this.#core.emit(null, { type: "cut", links: cut });
    const keys = new Set(cut.map(linkKey));
    for (const { from, to } of cut) this.network.link(from, to).cut = true;
    const caught = this.#core.queue.data
      .filter((event) => isInFlight(event) && event.from !== null && keys.has(`${event.from.id}>${event.target.id}`))
      .sort(byTimeThenSeq);
    for (const event of caught) {
      event.live = false;
      if (event.kind === "datagram") this.#core.emit(event.from, { type: "lost", message: event.id, why: "cut" });
      else this.#core.emit(event.from, { type: "stalled", message: event.id });
    }
    this.connections.stall(caught.filter((event) => event.kind === "segment"));
  }

  heal(links: readonly LinkEnds[]): void {
    const healed = links.filter((link) => this.network.isCut(link));
    if (healed.length === 0) return;
    this.#core.emit(null, { type: "mended", links: healed });
    for (const { from, to } of healed) {
      const link = this.network.link(from, to);
      link.cut = false;
      this.connections.onHeal(link);
    }
  }

  drop(id: MessageId, swallow: boolean): void {
    const event = this.message(id);
    this.held.delete(id);
    event.live = false;
    this.#core.emit(event.from, { type: "lost", message: id, why: "dropped" });
    if (event.kind === "segment") this.connections.onDrop(event, swallow);
  }

  dropDatagrams(): void {
    const messages = [...this.#core.queue.data.filter(isInFlight), ...this.held.values()].sort((a, b) => a.id - b.id);
    for (const { kind, id } of messages) if (kind === "datagram") this.drop(id, false);
  }

  message(id: MessageId): Pending {
    return present(this.held.get(id) ?? this.#find(id), "checked: it travels or is held");
  }

  messageState(id: MessageId): MessageState {
    if (this.held.has(id)) return "held";
    const event = this.#find(id);
    if (event !== undefined) {
      if (event.kind !== "segment") return "travelling";
      return (event.body as TcpSegment).part === "data" ? "data-on-connection" : "on-connection";
    }
    return this.connections.isWaiting(id) ? "on-connection" : "gone";
  }

  #find(message: MessageId): Pending | undefined {
    return this.#core.queue.data.find((event) => isInFlight(event) && event.id === message);
  }

  // ── SegmentTransport, for `TcpConnections` ──

  get now(): Micros {
    return this.#core.now;
  }

  processOf(id: ProcessId): SimProcess {
    return this.#core.processOf(id);
  }

  link(from: SimProcess, to: SimProcess): NetworkLink {
    const route = from.routes.get(to.id) ?? this.#findRoute(from, to.id);
    return present(route, "a process of this simulation").link;
  }

  segment(
    from: SimProcess,
    to: SimProcess,
    segment: TcpSegment,
    arrivesAt: Micros | null,
    copyOf: MessageId | null,
  ): Pending {
    this.messages += 1;
    const message = this.messages;
    const cause = this.#core.emit(from, {
      type: "sent",
      message,
      to: to.id,
      arrivesAt,
      lost: null,
      copyOf,
      body: null,
      segment,
    });
    if (arrivesAt !== null) return this.#core.push("segment", to, from, message, segment, cause, arrivesAt);
    return this.#core.pending("segment", to, from, message, segment, cause, this.#core.now);
  }

  inFlight(from: SimProcess, to: SimProcess, connection: ConnectionId): readonly Pending[] {
    return this.#core.queue.data
      .filter((event) => event.live && event.kind === "segment" && event.from === from && event.target === to)
      .filter(({ body }) => (body as TcpSegment).connection === connection)
      .sort(byTimeThenSeq);
  }

  stop(part: Pending): void {
    part.live = false;
    this.#core.emit(part.from, { type: "stalled", message: part.id });
  }

  release(part: Pending, arrivesAt: Micros): void {
    this.#core.emit(part.from, { type: "released", message: part.id, arrivesAt });
    this.#core.push(part.kind, part.target, part.from, part.id, part.body, part.cause, arrivesAt);
  }

  takenByKernel({ target: proc, cause, id, from }: Pending): void {
    this.#core.cause = this.#core.emitWithCause(proc, cause, {
      type: "delivered",
      message: id,
      from: (from as SimProcess).id,
    });
  }

  ignore(event: Pending, why: LossReason): void {
    this.#core.emitWithCause(event.target, event.cause, { type: "lost", message: event.id, why });
  }
}

/** Whether the event is a message in flight. One that was buffered at a paused process has already arrived. */
function isInFlight({ live, kind, from }: Pending): boolean {
  return live && from !== null && kind !== "thawed";
}

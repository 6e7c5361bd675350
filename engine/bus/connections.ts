/**
 * Simulated TCP connections: ordered, with no loss or duplication while both ends are alive.
 *
 * Segments on a cut link stall and are resent when the link heals. A segment that a command holds or drops leaves a
 * gap, and later segments wait until it is filled. A dropped segment is retransmitted after a timeout. A process that
 * dies resets its connections, but the peer finds out only when the reset reaches it. Until then the connection is
 * half-open, with no time limit (real TCP gives up after about 15 minutes). Opening takes one round trip, and the
 * kernel of a paused process still accepts connections. A machine without power answers nothing, and resets its old
 * connections when it is back.
 */
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import type { MessageId, ProcessId } from "./command.ts";
import type { LossReason, SegmentPart, TcpSegment } from "./events.ts";
import { type NetworkLink, RETRANSMIT_AFTER } from "./network.ts";
import type { ConnectionId, ProcessInput } from "./process.ts";
import { isUp, type Pending, type PendingState, savePending, type SimProcess } from "./sim-process.ts";

/** The network operations that `TcpConnections` is built on. */
export interface SegmentTransport {
  readonly now: Micros;
  link(from: SimProcess, to: SimProcess): NetworkLink;
  processOf(id: ProcessId): SimProcess;
  /** Sends a segment, or stalls it if `arrivesAt` is null. `copyOf` marks a retransmission. */
  segment(
    from: SimProcess,
    to: SimProcess,
    part: TcpSegment,
    arrivesAt: Micros | null,
    copyOf: MessageId | null,
  ): Pending;
  /** The segments in flight in one direction, in order. */
  inFlight(from: SimProcess, to: SimProcess, connection: ConnectionId): readonly Pending[];
  /** Stalls a segment that is in flight. */
  stop(part: Pending): void;
  /** Puts a stalled segment back in flight. */
  release(part: Pending, arrivesAt: Micros): void;
  deliver(proc: SimProcess, input: ProcessInput, event: Pending): void;
  /** Records the arrival of a segment that the process never sees. */
  takenByKernel(event: Pending): void;
  /** Records the arrival of a segment that has no receiver. */
  ignore(event: Pending, why: LossReason): void;
}

interface HalfConnection {
  readonly from: SimProcess;
  readonly to: SimProcess;
  lastArrival: Micros;
  /** Segments waiting for the link to heal or for an earlier gap to be filled, in order. */
  stalled: Pending[];
  /** Sequence numbers of held segments. */
  gaps: readonly number[];
  /** Number of segments sent. */
  sent: number;
  /** Whether the receiving end still accepts segments. */
  open: boolean;
}

interface Connection {
  readonly id: ConnectionId;
  readonly toServer: HalfConnection;
  readonly toClient: HalfConnection;
}

interface HalfState {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly lastArrival: Micros;
  readonly stalled: readonly PendingState[];
  readonly gaps: readonly number[];
  readonly sent: number;
  readonly open: boolean;
}

export interface ConnectionsState {
  readonly connections: readonly {
    readonly id: ConnectionId;
    readonly toServer: HalfState;
    readonly toClient: HalfState;
  }[];
  readonly silent: readonly ProcessId[];
}

export class TcpConnections {
  readonly #transport: SegmentTransport;
  readonly #connections = new Map<ConnectionId, Connection>();
  /** The machines without power. */
  #silent = new Set<ProcessId>();

  constructor(transport: SegmentTransport) {
    this.#transport = transport;
  }

  open(id: ConnectionId, client: SimProcess, server: SimProcess): void {
    const half = (from: SimProcess, to: SimProcess): HalfConnection => ({
      from,
      to,
      lastArrival: this.#transport.now,
      stalled: [],
      gaps: [],
      sent: 0,
      open: true,
    });
    const connection = { id, toServer: half(client, server), toClient: half(server, client) };
    this.#connections.set(id, connection);
    this.#send(connection.toServer, id, { part: "open" });
  }

  /** Sends data from `from`. Does nothing if the connection is closed or reset. */
  transmit(id: ConnectionId, from: SimProcess, data: unknown): void {
    const half = this.#halfFrom(id, from);
    if (half?.open) this.#send(half, id, { part: "data", data });
  }

  probe(id: ConnectionId, from: SimProcess): void {
    const half = this.#halfFrom(id, from);
    if (half?.open) this.#send(half, id, { part: "keep-alive" });
  }

  close(id: ConnectionId, from: SimProcess): void {
    const half = this.#halfFrom(id, from);
    if (half?.open) this.#end(id, from, "close");
  }

  /** Resets all connections of a process that died. */
  resetAllOf(proc: SimProcess): void {
    if (this.#silent.has(proc.id)) return;
    for (const { id, toServer, toClient } of this.#connections.values()) {
      if (toServer.from === proc || toClient.from === proc) this.#end(id, proc, "reset");
    }
  }

  /** The machine loses its power, so its kernel no longer answers or resets anything. */
  silence(proc: SimProcess): void {
    this.#silent.add(proc.id);
  }

  /** A real kernel would reset each old connection when the peer next retransmits. Here it does so at once. */
  onBoot(proc: SimProcess): void {
    if (this.#silent.delete(proc.id)) this.resetAllOf(proc);
  }

  /** Resets this segment's connection from the network, as a proxy or a NAT can. Each end receives a reset. */
  resetAt(part: Pending): void {
    const connection = this.#connections.get((part.body as TcpSegment).connection);
    if (connection === undefined) return;
    for (const half of [connection.toServer, connection.toClient])
      if (half.open) this.#send(half, connection.id, { part: "reset" });
  }

  onArrival(event: Pending): void {
    if (this.#silent.has(event.target.id)) return this.#transport.ignore(event, "receiver-down");
    const segment = event.body as TcpSegment;
    const connection = this.#connections.get(segment.connection);
    const half =
      connection === undefined
        ? null
        : event.target === connection.toServer.to
          ? connection.toServer
          : connection.toClient;
    if (connection === undefined || half === null || !half.open) return this.#transport.ignore(event, "closed");
    switch (segment.part) {
      case "open":
        if (!isUp(half.to)) {
          this.#transport.ignore(event, "receiver-down");
          return this.#end(segment.connection, half.to, "refuse");
        }
        this.#send(connection.toClient, segment.connection, { part: "accept" });
        return this.#transport.deliver(
          half.to,
          { type: "accepted", connection: segment.connection, from: half.from.id },
          event,
        );
      case "keep-alive":
        this.#transport.takenByKernel(event);
        return this.#send(
          half === connection.toServer ? connection.toClient : connection.toServer,
          segment.connection,
          { part: "ack" },
        );
      case "ack":
      case "accept":
        return this.#transport.deliver(half.to, { type: "connected", connection: segment.connection }, event);
      case "data":
        return this.#transport.deliver(
          half.to,
          { type: "received", connection: segment.connection, data: segment.data },
          event,
        );
      case "refuse":
      case "reset":
      case "close":
        half.open = false;
        if (!connection.toServer.open && !connection.toClient.open) this.#connections.delete(segment.connection);
        return this.#transport.deliver(
          half.to,
          { type: "closed", connection: segment.connection, reset: segment.part !== "close" },
          event,
        );
    }
  }

  /** Stalls the segments that were in flight when a link was cut, keeping sequence order. */
  stall(parts: readonly Pending[]): void {
    for (const part of parts) {
      const half = this.#halfFrom((part.body as TcpSegment).connection, part.from as SimProcess);
      if (half !== null) putInOrder(half.stalled, part);
    }
  }

  /** A command held this segment, so later segments must wait for it. */
  onHold(part: Pending): void {
    const { connection, seq } = part.body as TcpSegment;
    const half = this.#halfFrom(connection, part.from as SimProcess);
    if (half === null) return;
    half.gaps = [...half.gaps, seq];
    for (const each of this.#inFlightAfter(half, connection, seq)) {
      this.#transport.stop(each);
      putInOrder(half.stalled, each);
    }
  }

  /** A command released this segment. It and those behind it continue, up to the next gap. */
  onRelease(part: Pending): void {
    const { connection, seq } = part.body as TcpSegment;
    const half = this.#halfFrom(connection, part.from as SimProcess);
    if (half === null) return this.#transport.release(part, this.#transport.now + 1);
    half.gaps = half.gaps.filter((gap) => gap !== seq);
    putInOrder(half.stalled, part);
    this.#releaseStalled(half);
  }

  /**
   * A command dropped this segment. It is retransmitted after a timeout, and later segments arrive after it.
   *
   * @param swallowed a proxy acknowledged the segment, so it is not retransmitted
   */
  onDrop(part: Pending, swallowed: boolean): void {
    const segment = part.body as TcpSegment;
    const half = this.#halfFrom(segment.connection, part.from as SimProcess);
    if (half === null) return;
    const link = this.#transport.link(half.from, half.to);
    half.gaps = half.gaps.filter((gap) => gap !== segment.seq);
    if (swallowed) return this.#releaseStalled(half);
    const behind = this.#inFlightAfter(half, segment.connection, segment.seq);
    const waits = link.cut || this.#isBehindGap(half, segment.seq);
    const arrivesAt = waits ? null : this.#arrival(half, link, RETRANSMIT_AFTER);
    const again = this.#transport.segment(half.from, half.to, segment, arrivesAt, part.id);
    if (waits) putInOrder(half.stalled, again);
    for (const each of behind) {
      this.#transport.stop(each);
      putInOrder(half.stalled, each);
    }
    this.#releaseStalled(half);
  }

  /** Resends, in order, the segments that were waiting for this link to heal. */
  onHeal(link: NetworkLink): void {
    for (const { toServer, toClient } of this.#connections.values()) {
      for (const half of [toServer, toClient]) {
        if (half.from.id === link.from && half.to.id === link.to) this.#releaseStalled(half);
      }
    }
  }

  isWaiting(id: MessageId): boolean {
    for (const { toServer, toClient } of this.#connections.values()) {
      if (toServer.stalled.some((part) => part.id === id) || toClient.stalled.some((part) => part.id === id))
        return true;
    }
    return false;
  }

  state(): ConnectionsState {
    const save = (half: HalfConnection): HalfState => ({
      ...half,
      from: half.from.id,
      to: half.to.id,
      stalled: half.stalled.map(savePending),
    });
    return {
      connections: [...this.#connections.values()].map(({ id, toServer, toClient }) => ({
        id,
        toServer: save(toServer),
        toClient: save(toClient),
      })),
      silent: [...this.#silent],
    };
  }

  restore(state: ConnectionsState, load: (event: PendingState) => Pending): void {
    const half = (saved: HalfState): HalfConnection => ({
      ...saved,
      from: this.#transport.processOf(saved.from),
      to: this.#transport.processOf(saved.to),
      stalled: saved.stalled.map(load),
    });
    this.#silent = new Set(state.silent);
    for (const { id, toServer, toClient } of state.connections) {
      this.#connections.set(id, { id, toServer: half(toServer), toClient: half(toClient) });
    }
  }

  /** Closes this end in both directions and notifies the peer. */
  #end(id: ConnectionId, proc: SimProcess, part: "close" | "refuse" | "reset"): void {
    const connection = present(this.#connections.get(id), "the connection that ends");
    const [outward, inward] =
      connection.toServer.from === proc
        ? [connection.toServer, connection.toClient]
        : [connection.toClient, connection.toServer];
    inward.open = false;
    if (outward.open) this.#send(outward, id, { part });
    else this.#connections.delete(id);
  }

  #send(half: HalfConnection, connection: ConnectionId, part: SegmentPart): void {
    const link = this.#transport.link(half.from, half.to);
    const waits = link.cut || half.stalled.length > 0 || half.gaps.length > 0;
    half.sent += 1;
    const seq = half.sent;
    // Avoid object spread: extending a copy costs a microsecond, and every request and response passes through here.
    const segment: TcpSegment =
      part.part === "data" ? { part: "data", connection, seq, data: part.data } : { part: part.part, connection, seq };
    const sent = this.#transport.segment(half.from, half.to, segment, waits ? null : this.#arrival(half, link), null);
    if (waits) half.stalled.push(sent);
  }

  /** Releases stalled segments up to the first gap. */
  #releaseStalled(half: HalfConnection): void {
    const link = this.#transport.link(half.from, half.to);
    if (link.cut) return;
    const going = half.stalled.filter(({ body }) => !this.#isBehindGap(half, (body as TcpSegment).seq));
    half.stalled = half.stalled.slice(going.length);
    for (const part of going) this.#transport.release(part, this.#arrival(half, link));
  }

  /** Whether an earlier segment is held. */
  #isBehindGap({ gaps }: HalfConnection, seq: number): boolean {
    return gaps.some((gap) => gap < seq);
  }

  #inFlightAfter({ from, to }: HalfConnection, connection: ConnectionId, seq: number): readonly Pending[] {
    return this.#transport.inFlight(from, to, connection).filter(({ body }) => (body as TcpSegment).seq > seq);
  }

  #arrival(half: HalfConnection, link: NetworkLink, delay: Micros = 0): Micros {
    const again = link.rng.withProbability(link.quality.lossPerMillion) ? RETRANSMIT_AFTER : 0;
    half.lastArrival = Math.max(half.lastArrival + 1, this.#transport.now + delay + link.latency() + again);
    return half.lastArrival;
  }

  #halfFrom(id: ConnectionId, from: SimProcess): HalfConnection | null {
    const connection = this.#connections.get(id);
    if (connection === undefined) return null;
    return connection.toServer.from === from
      ? connection.toServer
      : connection.toClient.from === from
        ? connection.toClient
        : null;
  }
}

function putInOrder(parts: Pending[], part: Pending): void {
  const { seq } = part.body as TcpSegment;
  const at = parts.findIndex(({ body }) => (body as TcpSegment).seq > seq);
  parts.splice(at < 0 ? parts.length : at, 0, part);
}

/**
 * A Redis client connection for simulated processes.
 *
 * The owner passes in every input and schedules its wake-ups. It sends each command once, times out by awake time, and
 * reconnects automatically. A command that was sent but not answered has an unknown outcome: it is reported as lost and
 * never resent.
 */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId, Out, ProcessInput } from "../../../bus/process.ts";
import { bytesToText, textToBytes } from "./bytes.ts";
import type { ClientCommand, RedisServerMessage } from "./protocol.ts";
import type { RedisReply } from "./reply.ts";

/** A call's ID on one `RedisConn`, which its reply or failure repeats. IDs start at 1. */
export type RedisTicket = number;

export interface RedisConnConfig {
  /** Used in connection IDs, to distinguish the clients of one process. */
  readonly name: string;
  /** The timeout for a reply and for a connection attempt. */
  readonly timeout: Micros;
  /** The delay before reconnecting. */
  readonly reconnectAfter: Micros;
}

/** Connection events. Strings are text, not byte strings. */
export type ConnEvent =
  | { readonly type: "connected"; readonly server: ProcessId }
  /** The connection was refused, reset or closed, or timed out. The client reconnects automatically. */
  | { readonly type: "disconnected"; readonly server: ProcessId; readonly why: "refused" | "closed" | "timeout" }
  | { readonly type: "reply"; readonly ticket: RedisTicket; readonly reply: RedisReply }
  /** The call will get no reply. If `sent` is set, the server may still have executed it. */
  | {
      readonly type: "lost";
      readonly ticket: RedisTicket;
      readonly sent: boolean;
      readonly why: "timeout" | "disconnected";
    }
  /** `["message", channel, text]` or `["pmessage", pattern, channel, text]`. */
  | { readonly type: "push"; readonly message: readonly string[] };

interface Call {
  readonly ticket: RedisTicket;
  readonly args: readonly string[];
  readonly sent: boolean;
  /** In awake time. Null means no timeout, as for a blocking pop or WAIT. */
  readonly deadline: Micros | null;
}

export interface RedisConnCheckpoint {
  readonly server: ProcessId;
  readonly connection: ConnectionId | null;
  readonly open: boolean;
  readonly connections: number;
  readonly tickets: RedisTicket;
  readonly calls: readonly Call[];
  /** The time of the connect timeout or of the next reconnection attempt. */
  readonly dueAt: Micros | null;
}

export class RedisConn {
  readonly #config: RedisConnConfig;
  readonly #out: Out;
  #state: RedisConnCheckpoint;

  /** @param config `name` must include the process's incarnation, so that it differs after each restart */
  constructor(config: RedisConnConfig, server: ProcessId, out: Out) {
    this.#config = config;
    this.#out = out;
    this.#state = { server, connection: null, open: false, connections: 0, tickets: 0, calls: [], dueAt: null };
  }

  get server(): ProcessId {
    return this.#state.server;
  }
  get isOpen(): boolean {
    return this.#state.open;
  }

  /** Connects, unless already connected or connecting. */
  open(now: Micros): void {
    if (this.#state.connection === null) this.#connect(now);
  }

  /** Switches to another server. Unanswered calls are reported as lost. */
  moveTo(server: ProcessId, now: Micros): ConnEvent[] {
    const events = this.close();
    this.#state = { ...this.#state, server };
    this.#connect(now);
    return events;
  }

  /** Closes the connection and stops reconnecting until `open` is called. */
  close(): ConnEvent[] {
    const { connection } = this.#state;
    if (connection !== null) this.#out.close(connection);
    const events = this.#dropCalls();
    this.#state = { ...this.#state, connection: null, open: false, dueAt: null };
    return events;
  }

  /**
   * Sends a command, or queues it until the connection is established.
   *
   * @param timeout overrides the configured timeout; null disables it
   */
  call(args: readonly string[], now: Micros, timeout: Micros | null = this.#config.timeout): RedisTicket {
    const ticket = this.#state.tickets + 1;
    const deadline = timeout === null ? null : now + timeout;
    const call: Call = { ticket, args: args.map(textToBytes), sent: this.#state.open, deadline };
    this.#state = { ...this.#state, tickets: ticket, calls: [...this.#state.calls, call] };
    if (this.#state.open) this.#transmit(call);
    else this.open(now);
    return ticket;
  }

  /** Returns the awake time at which the owner must next call `on`, or null if no timer is pending. */
  nextDue(): Micros | null {
    let { dueAt: due } = this.#state;
    for (const { deadline } of this.#state.calls)
      if (deadline !== null && (due === null || deadline < due)) due = deadline;
    return due;
  }

  /** Handles a process input. Inputs for other connections are ignored. */
  on(input: ProcessInput, now: Micros): ConnEvent[] {
    const { connection, server } = this.#state;
    switch (input.type) {
      case "connected":
        return input.connection === connection ? this.#onOpen() : [];
      case "received":
        return input.connection === connection ? this.#onMessage(input.data as RedisServerMessage) : [];
      case "closed": {
        if (input.connection !== connection) return [];
        const why = this.#state.open ? "closed" : "refused";
        return [...this.#onConnectionLost(now), { type: "disconnected", server, why }];
      }
      case "wake":
        return this.#timeOut(now);
      case "boot":
      case "message":
      case "synced":
      case "accepted":
      case "asked":
        return [];
    }
  }

  checkpoint(): RedisConnCheckpoint {
    return this.#state;
  }
  restore(checkpoint: RedisConnCheckpoint): void {
    this.#state = checkpoint;
  }

  #connect(now: Micros): void {
    const connections = this.#state.connections + 1;
    const connection = `${this.#config.name}/${connections}`;
    this.#state = { ...this.#state, connections, connection, open: false, dueAt: now + this.#config.timeout };
    this.#out.open(connection, this.#state.server);
  }

  #onOpen(): ConnEvent[] {
    const { calls, server } = this.#state;
    this.#state = { ...this.#state, open: true, dueAt: null, calls: calls.map((call) => ({ ...call, sent: true })) };
    for (const call of this.#state.calls) this.#transmit(call);
    return [{ type: "connected", server }];
  }

  #transmit({ ticket, args }: Call): void {
    const { connection } = this.#state;
    if (connection === null) return;
    this.#out.transmit(connection, { type: "cmd", n: ticket, args } satisfies ClientCommand);
  }

  #onMessage(message: RedisServerMessage): ConnEvent[] {
    if (message.type === "push")
      return [{ type: "push", message: message.message.flatMap((word) => word ?? []).map(bytesToText) }];
    const { calls } = this.#state;
    const call = calls.find(({ ticket }) => ticket === message.n);
    if (call === undefined) return [];
    this.#state = { ...this.#state, calls: calls.filter((one) => one !== call) };
    return [{ type: "reply", ticket: call.ticket, reply: asText(message.reply) }];
  }

  #dropCalls(): ConnEvent[] {
    const { calls } = this.#state;
    this.#state = { ...this.#state, calls: [] };
    return calls.map(({ ticket, sent }) => ({ type: "lost", ticket, sent, why: "disconnected" }));
  }

  /** Handles a broken connection. Sent calls are lost, and unsent calls wait for the next connection. */
  #onConnectionLost(now: Micros): ConnEvent[] {
    const { calls } = this.#state;
    const lost = calls.filter(({ sent }) => sent);
    this.#state = {
      ...this.#state,
      connection: null,
      open: false,
      dueAt: now + this.#config.reconnectAfter,
      calls: calls.filter(({ sent }) => !sent),
    };
    return lost.map(({ ticket }) => ({ type: "lost", ticket, sent: true, why: "disconnected" }));
  }

  /** A timeout closes the connection, so that a late reply cannot be matched to another command. */
  #timeOut(now: Micros): ConnEvent[] {
    const next = this.nextDue();
    if (next === null || now < next) return [];
    const { calls, dueAt, connection, server } = this.#state;
    const late = calls.filter(({ deadline }) => deadline !== null && now >= deadline);
    this.#state = { ...this.#state, calls: calls.filter((call) => !late.includes(call)) };
    const events: ConnEvent[] = late.map(({ ticket, sent }) => ({ type: "lost", ticket, sent, why: "timeout" }));
    const isDue = dueAt !== null && now >= dueAt;
    if (connection === null) {
      if (isDue) this.#connect(now);
    } else if (isDue || late.some(({ sent }) => sent)) {
      this.#out.close(connection);
      events.push(...this.#onConnectionLost(now), { type: "disconnected", server, why: "timeout" });
    }
    return events;
  }
}

function asText(reply: RedisReply): RedisReply {
  if (reply.type === "array") return { ...reply, items: reply.items.map(asText) };
  return reply.type === "bulk" ? { type: "bulk", value: bytesToText(reply.value) } : reply;
}

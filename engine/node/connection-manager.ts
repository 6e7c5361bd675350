/**
 * Manages all external connections to one simulation: assigns each process a client slot, applies backpressure, and
 * limits buffered memory.
 */
import type { Socket } from "node:net";
import { setImmediate } from "node:timers";
import type { GatewayInput, GatewayOutput } from "../gateway/protocol.ts";
import type { ProcessId } from "../bus/command.ts";
import { GRPC_OVERHEAD_BYTES } from "../bus/commands/outside.ts";
import { MAX_REQUEST_BYTES } from "../systems/etcd/core/api/check.ts";
import { type EtcdRelease, NEWEST } from "../systems/etcd/core/releases.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { ClientConnection, type ConnectionHost } from "./client-connection.ts";
import { type ClientProcess, isRunning, UNKNOWN } from "./client-identity.ts";
import { Lineages } from "./lineages.ts";

/** Above this total, the connection that buffers the most is closed. */
const BUFFERED_BYTES_MAX = 256 * 1024 * 1024;
/** The limit on unprocessed input, and the overhead charged per message: about 1,000 small ones, or a few large. */
const [PENDING_BYTES_MAX, MESSAGE_OVERHEAD_BYTES] = [4 * 1024 * 1024, 4_096];

interface ConnectionEntry {
  readonly peer: ClientConnection;
  readonly socket: Socket;
  readonly client: ProcessId;
  readonly program: ClientProcess;
  buffered: number;
}

export class ConnectionManager {
  readonly #send: (message: readonly GatewayInput[]) => void;
  readonly #messageBytesMax: number;
  readonly #lineages = new Lineages();
  readonly #instances = new Map<string, number>();
  readonly #entries = new Map<number, ConnectionEntry>();
  /** The last process in each slot, least recently used first. */
  readonly #slots = new Map<ProcessId, ClientProcess | null>(SLOTS.map((slot) => [slot, null]));
  readonly #unsent: GatewayInput[] = [];
  readonly #pendingSizes: number[] = [];
  readonly #waiting: (() => void)[] = [];
  #pendingBytes = 0;
  #buffered = 0;
  #count = 0;
  #faulted: readonly ProcessId[] = [];
  #release: EtcdRelease = NEWEST;

  constructor(send: (message: readonly GatewayInput[]) => void, maxRequestBytes = MAX_REQUEST_BYTES) {
    this.#messageBytesMax = maxRequestBytes + GRPC_OVERHEAD_BYTES;
    this.#send = send;
  }

  connect(socket: Socket, to: ProcessId, program: ClientProcess, onOpen: (peer: ClientConnection) => void): void {
    this.#count += 1;
    const [connection, client] = [this.#count, this.#slotOf(program)];
    const host: ConnectionHost = {
      release: this.#release,
      messageBytesMax: this.#messageBytesMax,
      submit: (input) => this.#entries.has(connection) && this.#submit({ type: "outside", client, input }),
      trackBuffered: (bytes) => this.#trackBuffered(connection, bytes),
      isBackpressured: () => this.#pendingBytes > PENDING_BYTES_MAX,
      onceDrained: (resume) => this.#waiting.push(resume),
      drop: () => this.#drop(connection),
    };
    this.#entries.set(connection, {
      peer: new ClientConnection(connection, host, onOpen),
      socket,
      client,
      program,
      buffered: 0,
    });
    socket.on("close", host.drop);
    const instance = this.#instanceOf(program);
    host.submit({ do: "open", connection, to, name: program.name, instance, ...this.#lineages.of(program.pid) });
  }

  receive(all: readonly GatewayOutput[]): void {
    for (const output of all) {
      if (output.is === "release") this.#release = output.release;
      else if (output.is === "faulted") this.#faulted = output.slots;
      else if (output.is === "taken") this.#onProcessed(output.count);
      else this.#entries.get(output.connection)?.peer.receive(output);
    }
  }

  disconnectAll(): void {
    for (const connection of this.#entries.keys()) this.#drop(connection);
  }

  /**
   * The process at the other end of each of the slot's open connections. A client that opens one for each request has
   * none while it works, so the slot's last process counts while it runs. That is a new object each time, because its
   * pid may have been reused and must be checked again.
   */
  processesAt(slot: ProcessId): ClientProcess[] {
    const open = [...this.#entries.values()].flatMap(({ client, program }) => (client === slot ? [program] : []));
    const last = this.#slots.get(slot);
    return open.length === 0 && last && last.pid !== process.pid && isRunning(last) ? [{ ...last }] : open;
  }

  /** Whether a fault on this slot may hit more than one process. */
  isShared(slot: ProcessId): boolean {
    const programs = this.processesAt(slot);
    return programs.some(({ pid }) => pid === UNKNOWN.pid || pid !== programs[0]?.pid);
  }

  /** A process keeps its slot. A new one prefers that of an ended process of the same name, unless a fault is on it. */
  #slotOf(program: ClientProcess): ProcessId {
    const slots = [...this.#slots];
    const [own] = slots.find(([, other]) => other?.pid === program.pid && other.name === program.name) ?? [];
    const slot = own ?? this.#freeSlot(program);
    this.#slots.delete(slot);
    this.#slots.set(slot, program);
    return slot;
  }

  #freeSlot({ name }: ClientProcess): ProcessId {
    const busy = new Set(Array.from(this.#entries.values(), ({ client }) => client));
    const free = [...this.#slots].filter(([slot]) => !busy.has(slot));
    const clean = free.filter(([slot]) => !this.#faulted.includes(slot));
    // A process that is still running may only be reconnecting.
    const ended = clean.filter(([, other]) => other === null || !isRunning(other));
    const [slot] = ended.find(([, other]) => other?.name === name) ?? ended[0] ?? clean[0] ?? free[0] ?? [];
    return slot ?? (SLOTS.at(-1) as ProcessId);
  }

  #instanceOf({ pid, name }: ClientProcess): number {
    const instance = this.#instances.get(`${pid} ${name}`) ?? this.#instances.size + 1;
    this.#instances.set(`${pid} ${name}`, instance);
    return instance;
  }

  #submit(message: GatewayInput): void {
    const bytes = MESSAGE_OVERHEAD_BYTES + ("bytes" in message.input ? (message.input.bytes?.length ?? 0) : 0);
    this.#pendingSizes.push(bytes);
    this.#pendingBytes += bytes;
    if (this.#unsent.push(message) === 1) setImmediate(() => this.#send(this.#unsent.splice(0)));
  }

  /** Resumes waiting readers in FIFO order, so that a flooding client goes to the back of the queue. */
  #onProcessed(count: number): void {
    for (const bytes of this.#pendingSizes.splice(0, count)) this.#pendingBytes -= bytes;
    while (this.#pendingBytes <= PENDING_BYTES_MAX && this.#waiting.length > 0) this.#waiting.shift()?.();
  }

  #trackBuffered(connection: number, bytes: number): void {
    const entry = this.#entries.get(connection);
    if (entry === undefined) return;
    entry.buffered += bytes;
    this.#buffered += bytes;
    if (this.#buffered > BUFFERED_BYTES_MAX)
      this.#drop([...this.#entries].reduce((most, one) => (one[1].buffered > most[1].buffered ? one : most))[0]);
  }

  /** Closes without GOAWAY, as a crashed member would. Data already written is flushed first. */
  #drop(connection: number): void {
    const entry = this.#entries.get(connection);
    if (entry === undefined) return;
    this.#entries.delete(connection);
    this.#buffered -= entry.buffered;
    this.#submit({ type: "outside", client: entry.client, input: { do: "close", connection } });
    entry.socket.uncork();
    entry.socket.destroy();
  }
}

/**
 * Manages all external connections to one simulation: assigns each process a client slot, applies backpressure, and
 * limits buffered memory.
 */
import type { Socket } from "node:net";
import { setImmediate } from "node:timers";
import { NEWEST, type Release } from "../systems/etcd/core/releases.ts";
import type { ServerMessage, ClientMessage } from "../gateway/protocol.ts";
import type { ProcessId } from "../sim/command.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { type Exchange, Line } from "./client-connection.ts";
import { isRunning, type Program, UNKNOWN } from "./client-identity.ts";

/** Above this total, the connection that buffers the most is closed. */
const HELD_BYTES_MAX = 256 * 1024 * 1024;
/** The limit on unprocessed input, and the overhead charged per message: about 1,000 small ones, or a few large. */
const [UNTAKEN_BYTES_MAX, SAID_BYTES] = [4 * 1024 * 1024, 4_096];

interface Plug {
  readonly line: Line;
  readonly socket: Socket;
  readonly client: ProcessId;
  readonly program: Program;
  held: number;
}

export class Switchboard {
  readonly #send: (said: readonly ClientMessage[]) => void;
  readonly #instances = new Map<string, number>();
  readonly #plugs = new Map<number, Plug>();
  /** The last process in each slot, least recently used first. */
  readonly #seats = new Map<ProcessId, Program | null>(SLOTS.map((seat) => [seat, null]));
  readonly #unsent: ClientMessage[] = [];
  readonly #untaken: number[] = [];
  readonly #waiting: (() => void)[] = [];
  #untakenBytes = 0;
  #held = 0;
  #count = 0;
  #faulted: readonly ProcessId[] = [];
  #release: Release = NEWEST;

  constructor(send: (said: readonly ClientMessage[]) => void) {
    this.#send = send;
  }

  connect(socket: Socket, to: ProcessId, program: Program, onOpen: (line: Line) => void): void {
    this.#count += 1;
    const [connection, client] = [this.#count, this.#seatOf(program)];
    const exchange: Exchange = {
      release: this.#release,
      say: (input) => this.#plugs.has(connection) && this.#say({ type: "outside", client, input }),
      hold: (bytes) => this.#hold(connection, bytes),
      isCrowded: () => this.#untakenBytes > UNTAKEN_BYTES_MAX,
      whenFree: (goOn) => this.#waiting.push(goOn),
      drop: () => this.#drop(connection),
    };
    this.#plugs.set(connection, { line: new Line(connection, exchange, onOpen), socket, client, program, held: 0 });
    socket.on("close", exchange.drop);
    exchange.say({ do: "open", connection, to, name: program.name, instance: this.#instanceOf(program) });
  }

  hear(all: readonly ServerMessage[]): void {
    for (const heard of all) {
      if (heard.is === "release") this.#release = heard.release;
      else if (heard.is === "faulted") this.#faulted = heard.slots;
      else if (heard.is === "taken") this.#taken(heard.count);
      else this.#plugs.get(heard.connection)?.line.hear(heard);
    }
  }

  hangUp(): void {
    for (const connection of this.#plugs.keys()) this.#drop(connection);
  }

  /** Whether a fault on this slot may hit more than one process. */
  isShared(seat: ProcessId): boolean {
    const programs = [...this.#plugs.values()].flatMap(({ client, program }) => (client === seat ? [program] : []));
    return programs.some(({ pid }) => pid === UNKNOWN.pid || pid !== programs[0]?.pid);
  }

  /** A process keeps its slot. A new one prefers that of an ended process of the same name, unless a fault is on it. */
  #seatOf(program: Program): ProcessId {
    const seats = [...this.#seats];
    const [own] = seats.find(([, other]) => other?.pid === program.pid && other.name === program.name) ?? [];
    const seat = own ?? this.#freeSeat(program);
    this.#seats.delete(seat);
    this.#seats.set(seat, program);
    return seat;
  }

  #freeSeat({ name }: Program): ProcessId {
    const busy = new Set(Array.from(this.#plugs.values(), ({ client }) => client));
    const free = [...this.#seats].filter(([seat]) => !busy.has(seat));
    const clean = free.filter(([seat]) => !this.#faulted.includes(seat));
    // A process that is still running may only be reconnecting.
    const ended = clean.filter(([, other]) => other === null || !isRunning(other));
    const [seat] = ended.find(([, other]) => other?.name === name) ?? ended[0] ?? clean[0] ?? free[0] ?? [];
    return seat ?? (SLOTS.at(-1) as ProcessId);
  }

  #instanceOf({ pid, name }: Program): number {
    const instance = this.#instances.get(`${pid} ${name}`) ?? this.#instances.size + 1;
    this.#instances.set(`${pid} ${name}`, instance);
    return instance;
  }

  #say(said: ClientMessage): void {
    const bytes = SAID_BYTES + ("bytes" in said.input ? (said.input.bytes?.length ?? 0) : 0);
    this.#untaken.push(bytes);
    this.#untakenBytes += bytes;
    if (this.#unsent.push(said) === 1) setImmediate(() => this.#send(this.#unsent.splice(0)));
  }

  /** Resumes waiting readers in FIFO order, so that a flooding client goes to the back of the queue. */
  #taken(count: number): void {
    for (const bytes of this.#untaken.splice(0, count)) this.#untakenBytes -= bytes;
    while (this.#untakenBytes <= UNTAKEN_BYTES_MAX && this.#waiting.length > 0) this.#waiting.shift()?.();
  }

  #hold(connection: number, bytes: number): void {
    const plug = this.#plugs.get(connection);
    if (plug === undefined) return;
    plug.held += bytes;
    this.#held += bytes;
    if (this.#held > HELD_BYTES_MAX)
      this.#drop([...this.#plugs].reduce((most, one) => (one[1].held > most[1].held ? one : most))[0]);
  }

  /** Closes without GOAWAY, as a crashed member would. Data already written is flushed first. */
  #drop(connection: number): void {
    const plug = this.#plugs.get(connection);
    if (plug === undefined) return;
    this.#plugs.delete(connection);
    this.#held -= plug.held;
    this.#say({ type: "outside", client: plug.client, input: { do: "close", connection } });
    plug.socket.uncork();
    plug.socket.destroy();
  }
}

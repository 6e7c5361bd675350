/**
 * A replicated register, whose value each write replaces. It is the smallest `Service` that demonstrates replication.
 */
import { present } from "../base/assert.ts";
import { ByteReader, ByteWriter, utf8Decode, utf8Encode } from "../base/bytes.ts";
import type { Reason } from "../raft/events.ts";
import type { ProcessId } from "../bus/command.ts";
import type { ConnectionId } from "../bus/process.ts";
import { LogCommand } from "./command.ts";
import type { RegisterMessage, Response } from "./protocol.ts";
import type { AppliedEntry, Service, ServiceHost, ServiceTicket } from "./service.ts";

export type RegisterRequest =
  | { readonly type: "write"; readonly value: string }
  /** `serializable`: read the member's local value, which may be stale. */
  | { readonly type: "read"; readonly serializable: boolean };

/** The register's value after the write, or at the read; null before the first write. */
export interface RegisterAnswer {
  readonly value: string | null;
}

/** A client's request, by its connection and number. */
interface RequestRef {
  readonly connection: ConnectionId;
  readonly request: number;
}

/** An unanswered request and the ticket of its proposal or read. */
interface Waiting extends RequestRef {
  readonly ticket: ServiceTicket;
  /** The value that it writes, or null for a read. */
  readonly value: string | null;
}

interface RegisterCheckpoint {
  readonly value: string | null;
  readonly waiting: readonly Waiting[];
  readonly clients: readonly (readonly [ConnectionId, ProcessId])[];
}

/** A scratch buffer, empty between calls. */
const out = new ByteWriter();

export class Register implements Service {
  #host: ServiceHost | null = null;
  /** The last write stays encoded until something reads it, which on a follower may be never. */
  #stored: LogCommand | string | null = null;
  /** Usually has at most one item. An array beats a map here, because an emptied map frees its memory. */
  #waiting: Waiting[] = [];
  readonly #clients = new Map<ConnectionId, ProcessId>();

  start(host: ServiceHost): void {
    this.#host = host;
  }

  onAccept(connection: ConnectionId, from: ProcessId): void {
    this.#clients.set(connection, from);
  }

  onData(connection: ConnectionId, data: unknown): void {
    const { request, body } = data as RegisterMessage;
    const asked = body as RegisterRequest;
    if (asked.type === "write") return this.#write(connection, request, asked.value);
    if (asked.serializable) return this.#answerRead({ connection, request }, "serializable");
    const ticket = this.#requireHost().readIndex();
    if (ticket === null) return this.#refuse({ connection, request }, { rule: "no-leader" });
    this.#waiting.push({ ticket, connection, request, value: null });
  }

  onClose(connection: ConnectionId): void {
    this.#clients.delete(connection);
    for (const waiting of this.#waiting)
      if (waiting.connection === connection) this.#requireHost().forget(waiting.ticket);
    this.#waiting = this.#waiting.filter((waiting) => waiting.connection !== connection);
  }

  onMessage(): void {}

  apply(command: LogCommand, { entry, ticket }: AppliedEntry): void {
    this.#stored = command;
    const waiting = ticket === null ? undefined : this.#take(ticket);
    if (waiting === undefined) return;
    const { connection, request, value } = waiting;
    this.#requireHost().emit?.({
      type: "request-answered",
      client: this.#clientOf(connection),
      request,
      index: entry.index,
    });
    this.#respond(connection, { type: "answer", request, answer: { value } });
  }

  onConfApplied(): void {}

  onReadable(ticket: ServiceTicket): void {
    const waiting = this.#take(ticket);
    if (waiting !== undefined) this.#answerRead(waiting, "linearizable");
  }

  onDropped(ticket: ServiceTicket, why: Reason): void {
    const waiting = this.#take(ticket);
    if (waiting !== undefined) this.#refuse(waiting, why);
  }

  onRoleChange(): void {}

  onWake(): void {}

  label(command: LogCommand): string {
    return command.as(valueOf);
  }

  summary(): string | null {
    return this.#value;
  }

  snapshot(): Uint8Array {
    return this.#value === null ? new Uint8Array() : utf8Encode(this.#value);
  }

  restore(snapshot: Uint8Array): void {
    this.#stored = snapshot.length === 0 ? null : utf8Decode(snapshot);
  }

  checkpoint(): RegisterCheckpoint {
    return { value: this.#value, waiting: [...this.#waiting], clients: [...this.#clients] };
  }

  resume(checkpoint: unknown): void {
    const { value, waiting, clients } = checkpoint as RegisterCheckpoint;
    this.#stored = value;
    this.#waiting = [...waiting];
    for (const [connection, client] of clients) this.#clients.set(connection, client);
  }

  get #value(): string | null {
    return this.#stored instanceof LogCommand ? this.#stored.as(valueOf) : this.#stored;
  }

  #requireHost(): ServiceHost {
    return present(this.#host, "a service is started before it is asked");
  }

  #write(connection: ConnectionId, request: number, value: string): void {
    const host = this.#requireHost();
    // The encoding replaces a lone surrogate, and the answer has the value as it is stored. This call also
    // flattens a concatenated string, which is then much faster to encode.
    const stored = value.toWellFormed();
    out.text(stored);
    const ticket = host.propose(out.takeView());
    this.#waiting.push({ ticket, connection, request, value: stored });
    const client = this.#clientOf(connection);
    host.emit?.({ type: "request-received", client, request, key: host.keyOf(ticket), label: value });
  }

  #answerRead({ connection, request }: RequestRef, mode: "linearizable" | "serializable"): void {
    const host = this.#requireHost();
    const client = this.#clientOf(connection);
    host.emit?.({ type: "read-answered", client, request, index: host.applied.index, mode });
    this.#respond(connection, { type: "answer", request, answer: { value: this.#value } });
  }

  #refuse({ connection, request }: RequestRef, why: Reason): void {
    this.#requireHost().emit?.({ type: "request-refused", client: this.#clientOf(connection), request, why });
    this.#respond(connection, { type: "refused", request, why });
  }

  #take(ticket: ServiceTicket): Waiting | undefined {
    const at = this.#waiting.findIndex((waiting) => waiting.ticket === ticket);
    return at < 0 ? undefined : this.#waiting.splice(at, 1)[0];
  }

  #clientOf(connection: ConnectionId): ProcessId | "" {
    return this.#clients.get(connection) ?? "";
  }

  #respond(connection: ConnectionId, response: Response): void {
    this.#requireHost().transmit(connection, response);
  }
}

function valueOf(command: Uint8Array): string {
  return new ByteReader(command).text();
}

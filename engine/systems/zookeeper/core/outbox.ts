/** A member's proposals that have not been applied yet, numbered and kept for re-proposal (see `command.ts`). */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId } from "../../../bus/process.ts";
import { type ZkCommand, encodeCommand } from "./command.ts";

interface Sent {
  readonly number: number;
  readonly bytes: Uint8Array;
  /** The connection that waits for the result. */
  readonly connection: ConnectionId | null;
}

export interface OutboxState {
  readonly incarnation: number;
  readonly era: number;
  readonly number: number;
  readonly sent: readonly Sent[];
  readonly movedAt: Micros;
}

export class Outbox {
  #incarnation = 0;
  #era = 0;
  #number = 0;
  #sent: Sent[] = [];
  /** The awake time of the last progress: the first proposal, a re-proposal, or an applied command. */
  #movedAt: Micros = 0;

  boot(incarnation: number): void {
    this.#incarnation = incarnation;
  }

  /** Starts a new sequence. Earlier proposals may still be applied, but are no longer tracked. */
  newPipe(): void {
    this.#era += 1;
    this.#number = 0;
    this.#sent = [];
  }

  /** The next command's key in trace events. */
  nextKey(member: ProcessId): string {
    return `${member}/${this.#incarnation}/${this.#era}/${this.#number + 1}`;
  }

  /** @returns the encoded command to propose */
  add(command: Pick<ZkCommand, "member" | "time" | "body">, connection: ConnectionId | null, now: Micros): Uint8Array {
    this.#number += 1;
    const bytes = encodeCommand({ incarnation: this.#incarnation, era: this.#era, number: this.#number, ...command });
    if (this.#sent.length === 0) this.#movedAt = now;
    this.#sent.push({ number: this.#number, bytes, connection });
    return bytes;
  }

  /** Handles an applied command. If it is this member's next one, returns the connection that waits for it. */
  onApplied({ member, incarnation, era, number }: ZkCommand, self: ProcessId, now: Micros): ConnectionId | null {
    if (member !== self || incarnation !== this.#incarnation || era !== this.#era) return null;
    const first = this.#sent[0];
    if (first?.number !== number) return null;
    this.#sent.shift();
    this.#movedAt = now;
    return first.connection;
  }

  retryAt(after: Micros): Micros {
    return this.#sent.length === 0 ? Number.POSITIVE_INFINITY : this.#movedAt + after;
  }

  /** The commands to propose again, if none has been applied for `after`. */
  takeRetries(now: Micros, after: Micros): readonly Uint8Array[] {
    if (now < this.retryAt(after)) return [];
    this.#movedAt = now;
    return this.#sent.map(({ bytes }) => bytes);
  }

  state(): OutboxState {
    return {
      incarnation: this.#incarnation,
      era: this.#era,
      number: this.#number,
      sent: [...this.#sent],
      movedAt: this.#movedAt,
    };
  }

  load({ incarnation, era, number, sent, movedAt }: OutboxState): void {
    this.#incarnation = incarnation;
    this.#era = era;
    this.#number = number;
    this.#sent = [...sent];
    this.#movedAt = movedAt;
  }
}

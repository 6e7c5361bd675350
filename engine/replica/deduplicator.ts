/**
 * Remembers applied proposals, so that a duplicate is applied only once. Real members forward proposals over a stream,
 * but here they are datagrams, which the network may duplicate. This state is replicated.
 */
import type { ByteReader, ByteWriter } from "../base/bytes.ts";
import type { Origin } from "./envelope.ts";

/** Tickets tracked per member, for its latest incarnation only. Anything older counts as a duplicate. */
const WINDOW = 4_096;

interface TicketWindow {
  incarnation: number;
  max: number;
  /** A ring with one bit for each ticket above `max - WINDOW`. */
  readonly bits: Uint32Array;
}

export type DeduplicatorCheckpoint = readonly (readonly [string, number, number, readonly number[]])[];

export class Deduplicator {
  readonly #windows = new Map<string, TicketWindow>();

  /** Records a proposal. @returns false if it is a duplicate */
  add({ origin, incarnation, serial }: Origin): boolean {
    let window = this.#windows.get(origin);
    if (window === undefined || incarnation > window.incarnation) {
      window = { incarnation, max: 0, bits: new Uint32Array(WINDOW / 32) };
      this.#windows.set(origin, window);
    }
    if (
      incarnation < window.incarnation ||
      serial <= window.max - WINDOW ||
      (serial <= window.max && has(window, serial))
    )
      return false;
    markSeen(window, serial);
    return true;
  }

  snapshot(out: ByteWriter): void {
    const saved = this.checkpoint();
    out.varint(saved.length);
    for (const [id, incarnation, max, tickets] of saved) {
      out.text(id);
      out.varint(incarnation);
      out.varint(max);
      out.varint(tickets.length);
      for (const ticket of tickets) out.varint(max - ticket);
    }
  }

  restore(reader: ByteReader): void {
    const times = <T>(make: () => T): T[] => Array.from({ length: reader.varint() }, make);
    this.resume(
      times(() => {
        const id = reader.text();
        const incarnation = reader.varint();
        const max = reader.varint();
        return [id, incarnation, max, times(() => max - reader.varint())] as const;
      }),
    );
  }

  checkpoint(): DeduplicatorCheckpoint {
    return [...this.#windows]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([id, window]) => [id, window.incarnation, window.max, seenOf(window)] as const);
  }

  resume(saved: DeduplicatorCheckpoint): void {
    this.#windows.clear();
    for (const [id, incarnation, max, tickets] of saved) {
      const window = { incarnation, max, bits: new Uint32Array(WINDOW / 32) };
      for (const ticket of tickets) set(window, ticket);
      this.#windows.set(id, window);
    }
  }
}

function has({ bits }: TicketWindow, ticket: number): boolean {
  const at = ticket % WINDOW;
  return ((bits[at >>> 5] as number) & (1 << (at & 31))) !== 0;
}

function set({ bits }: TicketWindow, ticket: number): void {
  const at = ticket % WINDOW;
  bits[at >>> 5] = (bits[at >>> 5] as number) | (1 << (at & 31));
}

/** Sets a ticket's bit. A new maximum slides the window, which clears the bits that it passes. */
function markSeen(window: TicketWindow, ticket: number): void {
  const { bits, max } = window;
  if (ticket - max >= WINDOW) bits.fill(0);
  else
    for (let passed = max + 1; passed < ticket; passed += 1) {
      const at = passed % WINDOW;
      bits[at >>> 5] = (bits[at >>> 5] as number) & ~(1 << (at & 31));
    }
  if (ticket > max) window.max = ticket;
  set(window, ticket);
}

/** The tickets seen within the window, in order. */
function seenOf(window: TicketWindow): number[] {
  const tickets: number[] = [];
  for (let ticket = Math.max(1, window.max - WINDOW + 1); ticket <= window.max; ticket += 1)
    if (has(window, ticket)) tickets.push(ticket);
  return tickets;
}

/**
 * A running hash of the trace, used to check that two runs produced identical events.
 *
 * It is 64 bits, in two 32-bit lanes, over each event's values in field order. Field names are not hashed, because the
 * event type determines them. Stack traces are skipped, because they differ between browsers, and so is the label of a
 * membership change, which released runs lack. Not cryptographic.
 */
import type { Micros } from "../base/units.ts";
import type { TraceEvent, SimulatorEvent } from "../bus/events.ts";

/** The two lanes and the time of the last event. */
export type TraceHashState = readonly [number, number, Micros];

/**
 * The lane being mixed. It is a module-level array because passing 32-bit numbers between functions boxes them on the
 * heap, which accounts for half the cost of hashing in Chromium.
 */
const lane = new Int32Array(1);

export class TraceHash {
  /** The two lanes, then a cached hash of the last event's process and incarnation, which often repeat. */
  readonly #words: Int32Array;
  #process: string | null = null;
  #incarnation = 0;
  /** The time of the last event. Events of one round share it, so it is mixed in once. */
  #at: Micros;

  constructor([a, b, at]: TraceHashState = [0x243f6a88, 0x13198a2e, -1]) {
    this.#words = Int32Array.of(a, b, 0);
    this.#at = at;
  }

  add({ id, cause, at, process, incarnation, event }: TraceEvent<object>): void {
    const words = this.#words;
    if (process !== this.#process || incarnation !== this.#incarnation) {
      this.#process = process;
      this.#incarnation = incarnation;
      words[2] = process === null ? incarnation : wordOf(process) ^ Math.imul(incarnation, 0x85ebca6b);
    }
    lane[0] = (words[0] as number) ^ (words[2] as number);
    // The id is implied by the position in the trace, so only the distance to the cause is hashed.
    if (at === this.#at) mix((id - cause) | 0);
    else {
      mix(~(id - cause));
      mixNumber(at);
      this.#at = at;
    }
    mixEvent(event as FrequentEvent, process);
    const a = lane[0];
    words[0] = a;
    lane[0] = words[1] as number;
    mix(a);
    words[1] = lane[0];
  }

  state(): TraceHashState {
    const [a = 0, b = 0] = this.#words;
    return [a, b, this.#at];
  }

  /** Sixteen hexadecimal digits. */
  digits(): string {
    return hexOf(this.#words[0] as number) + hexOf(this.#words[1] as number);
  }
}

/** A run reads its hash at every command, and `toString(16)` is slow for numbers beyond V8's small integers. */
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
const hexOf = (word: number): string =>
  `${HEX[word >>> 24]}${HEX[(word >>> 16) & 255]}${HEX[(word >>> 8) & 255]}${HEX[word & 255]}`;

/**
 * Mixes in one 32-bit word. Over a long chain, a multiply (which spreads bits upward) and a rotate (which brings the
 * top bits down) are enough.
 */
function mixInto(hash: number, word: number): number {
  const h = Math.imul(hash ^ word, 0x9e3779b1);
  return (h << 13) | (h >>> 19);
}

function mix(word: number): void {
  lane[0] = mixInto(lane[0] as number, word);
}

/** Tags the type of the next word without a mixing step. Most words are small and the tag is large. */
function tagType(of: number): void {
  lane[0] = (lane[0] as number) ^ Math.imul(of, 0xc2b2ae35);
}

const HIGH = 2 ** -32;

/** Mixes in an integer: one word if it fits in 32 bits, otherwise its low and high words. */
function mixNumber(value: number): void {
  const low = value | 0;
  if (low === value) return mix(low);
  tagType(5);
  mix(low);
  mix(Math.floor(value * HIGH));
}

/** Mixes in two integers. If both fit in 32 bits, the two multiplications run in parallel and cost as much as one. */
function mixNumbers(first: number, second: number): void {
  const [a, b] = [first | 0, second | 0];
  if (a === first && b === second) {
    lane[0] = mixInto((lane[0] as number) ^ Math.imul(b, 0x85ebca6b), a);
    return;
  }
  tagType(6);
  mixNumber(first);
  mixNumber(second);
}

function mixText(text: string): void {
  mix(wordOf(text));
}

/** A cache of recent strings and their hashes, indexed by length modulo 8. */
const texts: string[] = Array.from({ length: 8 }, () => "");
const words = new Int32Array(texts.length);

/** Hashes a string. Process ids (two or three characters) are packed into a word; other strings mix two at a time. */
function wordOf(text: string): number {
  const { length } = text;
  if (length === 2 || length === 3) {
    const last = length === 3 ? text.charCodeAt(2) : 0;
    return text.charCodeAt(0) | (text.charCodeAt(1) << 10) | (last << 20) | (length << 30);
  }
  // Strings repeat: all members report the same entry label, and file names rarely change.
  const place = length & 7;
  if (length > 0 && text === texts[place]) return words[place] as number;
  const even = length & ~1;
  let h = mixInto(5, length);
  for (let i = 0; i < even; i += 2) h = mixInto(h, text.charCodeAt(i) | (text.charCodeAt(i + 1) << 16));
  if (even < length) h = mixInto(h, text.charCodeAt(even));
  texts[place] = text;
  words[place] = h;
  return h;
}

/** A cheap hash for a small fixed set of names that differ in length or first character. */
function wordOfName(name: string): number {
  return name.length | (name.charCodeAt(0) << 8);
}

interface Id {
  readonly term: number;
  readonly index: number;
}

/** Events emitted on every write. The shapes are copied from `replica/events.ts`, which is in a higher layer. */
type FrequentEvent =
  | SimulatorEvent
  | { readonly type: "timer-set"; readonly timer: string; readonly firesIn: number }
  | {
      readonly type: "persist-begun";
      readonly hardState: { readonly term: number; readonly vote: string | null; readonly commit: number } | null;
      readonly entries: { readonly first: Id; readonly last: Id } | null;
      readonly snapshot: Id | null;
    }
  | { readonly type: "match-advanced"; readonly peer: string; readonly match: number; readonly next: number }
  | {
      readonly type: "stable-advanced" | "commit-advanced" | "applied";
      readonly from: number;
      readonly to: number;
    }
  | {
      readonly type: "command-applied";
      readonly index: number;
      readonly label: string;
      readonly summary: string | null;
    }
  | { readonly type: "entries-shown"; readonly entries: readonly EntryShown[] };

interface EntryShown extends Id {
  readonly type: string;
  readonly label: string;
  readonly request: string | null;
}

/** Hashes the most frequent events with specialized code, three times as fast as the generic field walk. */
function mixEvent(event: FrequentEvent, process: string | null): void {
  switch (event.type) {
    case "delivered":
      tagType(8);
      mixNumber(event.message);
      return mixText(event.from);
    case "sent": {
      const { message, to, arrivesAt, lost, copyOf, body, segment } = event;
      tagType(9);
      mixNumber(message);
      mixText(to);
      mixNumber(arrivesAt ?? -1);
      if (lost !== null || copyOf !== null) {
        tagType(3);
        mixTextOrNull(lost);
        mixNumber(copyOf ?? -1);
      }
      if (segment !== null) mixFields(segment);
      return body === null ? mix(4) : mixBody(body as FrequentBody, process, to);
    }
    case "timer-set":
      tagType(14);
      return mixNumbers(wordOfName(event.timer), event.firesIn);
    case "wrote":
      tagType(10);
      mixNumber(event.bytes);
      return mixText(event.file);
    case "persist-begun": {
      const { hardState, entries, snapshot } = event;
      tagType(15);
      // A presence mask, so that the values of one optional field cannot be mistaken for those of another.
      mix((hardState === null ? 0 : 1) | (entries === null ? 0 : 2) | (snapshot === null ? 0 : 4));
      if (hardState !== null) {
        mixNumbers(hardState.term, hardState.commit);
        mixTextOrNull(hardState.vote);
      }
      if (entries !== null) {
        mixId(entries.first);
        mixId(entries.last);
      }
      if (snapshot !== null) mixId(snapshot);
      return;
    }
    case "sync-began":
      tagType(11);
      return mixNumbers(event.token, event.endsAt);
    case "synced":
      tagType(12);
      return mixNumber(event.token);
    case "entries-shown":
      tagType(16);
      mix(event.entries.length);
      for (const entry of event.entries) {
        mixId(entry);
        mix(wordOfName(entry.type));
        mixText(entry.label);
        mixTextOrNull(entry.request);
      }
      return;
    case "match-advanced":
      tagType(17);
      mixNumbers(event.match, event.next);
      return mixText(event.peer);
    case "stable-advanced":
    case "commit-advanced":
    case "applied": {
      const { type, from, to } = event;
      tagType((type.charCodeAt(1) << 8) | type.length);
      return mixNumbers(from, to);
    }
    case "command-applied":
      tagType(22);
      mixNumber(event.index);
      mixText(event.label);
      return mixTextOrNull(event.summary);
    case "woke":
      return mix(13);
    default:
      return mixFields(event);
  }
}

interface Envelope {
  readonly from: string;
  readonly to: string;
  readonly term: number;
}

/** The Raft messages sent on every write. The shapes are copied from `raft/types.ts`. */
type FrequentBody = Envelope &
  (
    | {
        readonly type: "AppendEntries";
        readonly prev: Id;
        readonly entries: readonly (Id & {
          readonly type: string;
          readonly data: Uint8Array;
          readonly refused?: true;
        })[];
        readonly leaderCommit: number;
      }
    | { readonly type: "AppendEntriesReply"; readonly rejected: boolean; readonly index: number; readonly hint: Id }
    | { readonly type: "Heartbeat"; readonly leaderCommit: number; readonly context: string | null }
    | { readonly type: "HeartbeatReply"; readonly context: string | null }
  );

/** `from` and `to` almost always equal the actual sender and receiver, and are hashed only when they differ. */
function mixEnvelope({ from, to, term }: Envelope, sender: string | null, receiver: string): void {
  if (from !== sender || to !== receiver) {
    tagType(28);
    mixText(from);
    mixText(to);
  }
  mixNumber(term);
}

function mixBody(body: FrequentBody, sender: string | null, receiver: string): void {
  switch (body.type) {
    case "AppendEntries":
      tagType(23);
      mixEnvelope(body, sender, receiver);
      mixId(body.prev);
      mixNumbers(body.leaderCommit, body.entries.length);
      for (const entry of body.entries) {
        mixId(entry);
        mixNumbers(wordOfName(entry.type), entry.refused === true ? 1 : 2);
        mixNumbers(entry.data.length, hashOfBytes(entry.data));
      }
      return;
    case "AppendEntriesReply":
      tagType(body.rejected ? 27 : 24);
      mixEnvelope(body, sender, receiver);
      mixNumber(body.index);
      return mixId(body.hint);
    case "Heartbeat":
      tagType(29);
      mixEnvelope(body, sender, receiver);
      mixNumber(body.leaderCommit);
      return mixTextOrNull(body.context);
    case "HeartbeatReply":
      tagType(30);
      mixEnvelope(body, sender, receiver);
      return mixTextOrNull(body.context);
    default:
      return mixValue(body);
  }
}

function mixId({ term, index }: Id): void {
  mixNumbers(term, index);
}

function mixTextOrNull(text: string | null): void {
  if (text === null) mix(4);
  else mixText(text);
}

function mixFields(value: object): void {
  const record = value as Record<string, unknown>;
  for (const key in record) {
    const field = record[key];
    // Numbers and strings are handled inline, because a call per field accounts for half the cost of hashing.
    if (typeof field === "number") mixNumber(field);
    else if (typeof field !== "string") mixValue(field);
    else if (key !== "stack" && key !== "changeLabel") mixText(field);
  }
  mix(7);
}

function mixValue(value: unknown): void {
  switch (typeof value) {
    case "number":
      return mixNumber(value);
    case "string":
      return mixText(value);
    case "boolean":
      return mix(value ? 1 : 2);
    case "object":
      break;
    default:
      return mix(3);
  }
  if (value === null) return mix(4);
  if (value instanceof Uint8Array) return mixNumbers(value.length, hashOfBytes(value));
  if (!Array.isArray(value)) return mixFields(value);
  mix(value.length);
  for (const item of value) mixValue(item);
}

let bytesBefore: Uint8Array = new Uint8Array();
let hashBefore = 0;

/** Caches the last result, since a leader sends the same array to every follower. Event data is immutable. */
function hashOfBytes(bytes: Uint8Array): number {
  if (bytes === bytesBefore) return hashBefore;
  let h = 6;
  for (let i = 0; i < bytes.length; i += 1) h = Math.imul(h ^ (bytes[i] as number), 0x01000193);
  bytesBefore = bytes;
  hashBefore = h;
  return h;
}

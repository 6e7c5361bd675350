/** The encoding of a log entry's data: a command, plus the id of the proposal so that its proposer can respond. */
import { ByteReader, ByteWriter } from "../base/bytes.ts";
import { type ConfOperation, decodeConfChange } from "../raft/conf-change.ts";
import type { LogEntry, NodeId } from "../raft/types.ts";
import { LogCommand } from "./command.ts";
import type { EntryShown, RequestKey } from "./events.ts";

/** Uniquely identifies a proposal. */
export interface Origin {
  readonly origin: NodeId;
  readonly incarnation: number;
  /** Numbers the requests of one incarnation of one member. */
  readonly serial: number;
}

export interface Envelope extends Origin {
  readonly command: LogCommand;
}

/** A scratch buffer, empty between calls. */
const out = new ByteWriter();

export function writeEnvelope(to: ByteWriter, { origin, incarnation, serial }: Origin, command: Uint8Array): void {
  to.text(origin);
  to.varint(incarnation);
  to.varint(serial);
  to.raw(command);
}

export function encodeEnvelope(origin: Origin, command: Uint8Array): Uint8Array {
  writeEnvelope(out, origin, command);
  return out.take();
}

export function decodeEnvelope(data: Uint8Array): Envelope {
  const reader = new ByteReader(data);
  const origin = reader.text() as NodeId;
  const incarnation = reader.varint();
  const serial = reader.varint();
  return { origin, incarnation, serial, command: new LogCommand(data, reader.at) };
}

interface CacheEntry {
  readonly data: Uint8Array;
  readonly envelope: Envelope;
  /** The cached display form of the last entry with these bytes. */
  shown: EntryShown | null;
}

/** Cache size: as large as one batch, so that the last member to apply an entry still finds it. */
const CACHE_SIZE = 512;
/** Only a few large entries are cached. That still lets the members' stores share one copy of a large value. */
const LARGE_ENTRY_BYTES = 16_384;
const LONG_CACHE_SIZE = 8;
const longCache = Array.from({ length: LONG_CACHE_SIZE }, (): CacheEntry | null => null);
const cache = Array.from({ length: CACHE_SIZE }, (): CacheEntry | null => null);

/**
 * Decodes an entry's envelope. Results are cached, because members in one thread share the bytes, and each decodes them
 * on append and again on apply.
 */
export function envelopeOf(entry: LogEntry): Envelope {
  return cacheEntryFor(entry).envelope;
}

function cacheEntryFor({ index, data }: LogEntry): CacheEntry {
  const slots = data.length <= LARGE_ENTRY_BYTES ? cache : longCache;
  const known = slots[index % slots.length];
  if (known?.data === data) return known;
  const read = { data, envelope: decodeEnvelope(data), shown: null };
  slots[index % slots.length] = read;
  return read;
}

/** The display form of an entry. Members that share the entry's bytes get the same object. */
export function shownOf(entry: LogEntry, label: (command: LogCommand) => string): EntryShown {
  const { term, index, type, data } = entry;
  if (type !== "normal") return { term, index, type, label: "", request: null, changeLabel: changeLabel(entry) };
  if (data.length === 0) return { term, index, type, label: "", request: null };
  const known = cacheEntryFor(entry);
  const { shown, envelope } = known;
  if (shown?.index === index && shown.term === term) return shown;
  known.shown = { term, index, type, label: label(envelope.command), request: requestKey(envelope) };
  return known.shown;
}

const OPERATION_LABELS: Readonly<Record<ConfOperation, string>> = {
  "add-voter": "add voter",
  "add-learner": "add learner",
  remove: "remove",
  update: "update",
};

function changeLabel({ type, data }: LogEntry): string {
  const { steps } = decodeConfChange(type, data);
  return steps.map(({ operation, id }) => `${OPERATION_LABELS[operation]} ${id}`).join(", ") || "leave joint";
}

/** The key that identifies a request in the trace. */
export function requestKey({ origin, incarnation, serial }: Origin): RequestKey {
  return `${origin}/${incarnation}/${serial}`;
}

/**
 * The subset of Protocol Buffers that etcd needs. A message is declared once as a table of fields, which yields its
 * TypeScript type, its binary encoding (for the log and HashKV) and its JSON mapping (for the gateway).
 *
 * In memory every field is present: an omitted scalar has its zero value, as in proto3, and an absent message or oneof
 * member is null. Bytes are byte strings, an int64 used in arithmetic is a safe integer, and IDs are decimal strings.
 * (protobuf.dev/programming-guides/encoding)
 *
 * A library would hold every 64-bit integer as a BigInt, need generated code, and add 20 kB to each member.
 */
import { ByteReader, type ByteWriter, MalformedBytes } from "../../../../base/bytes.ts";
import { NestedWriter } from "../../../../base/nested-writer.ts";
import { type Bytes, fromArray } from "./bytes.ts";

interface Kinds {
  bytes: Bytes;
  string: string;
  bool: boolean;
  /** A safe integer; signed. */
  int: number;
  /** At most 32 bits. JSON encodes it as a number, not a string. */
  uint32: number;
  /** A decimal string; signed. */
  int64: string;
  /** A decimal string. */
  uint64: string;
}

export interface ProtoField<T = unknown> {
  readonly number: number;
  readonly kind: keyof Kinds | "enum" | "message";
  /** An enum's value names, indexed by number. */
  readonly names: readonly string[] | null;
  readonly message: (() => Descriptor) | null;
  readonly repeated: boolean;
  /** Null when absent, instead of zero. */
  readonly nullable: boolean;
  /** Part of the message's oneof: the last member decoded clears the others. */
  readonly isChoice: boolean;
  /** The name in the .proto file, if it is not the key in snake_case. */
  readonly protoName: string | null;
  /** A phantom field that carries the type. */
  readonly is?: T;
}

export interface Descriptor<T = unknown> {
  readonly name: string;
  readonly fields: Readonly<Record<string, ProtoField>>;
  /** A phantom field that carries the type. */
  readonly is?: T;
}

export type Of<D> = D extends Descriptor<infer T> ? T : never;

type Valued<F> = { readonly [K in keyof F]: F[K] extends ProtoField<infer T> ? T : never };

/** A recursive message needs an explicit type: `const TxnRequest: Descriptor<TxnRequest> = message(…)`. */
export function message<F extends Readonly<Record<string, ProtoField>>>(
  name: string,
  fields: F,
): Descriptor<Valued<F>> {
  return { name, fields };
}

const field = (number: number, kind: ProtoField["kind"], more: Partial<ProtoField> = {}): ProtoField<never> =>
  ({
    number,
    kind,
    names: null,
    message: null,
    repeated: false,
    nullable: false,
    isChoice: false,
    protoName: null,
    ...more,
  }) as ProtoField<never>;

export const bytes = (n: number): ProtoField<Bytes> => field(n, "bytes");
export const string = (n: number): ProtoField<string> => field(n, "string");
export const bool = (n: number): ProtoField<boolean> => field(n, "bool");
export const int = (n: number): ProtoField<number> => field(n, "int");
export const uint32 = (n: number): ProtoField<number> => field(n, "uint32");
export const int64 = <T extends string>(n: number): ProtoField<T> => field(n, "int64");
export const uint64 = <T extends string>(n: number): ProtoField<T> => field(n, "uint64");
export const oneOf = <const N extends readonly string[]>(n: number, names: N): ProtoField<N[number]> =>
  field(n, "enum", { names });
/** A nested message, null when absent. The thunk allows recursive definitions. */
export const sub = <T>(n: number, of: () => Descriptor<T>): ProtoField<T | null> =>
  field(n, "message", { message: of, nullable: true });
export const many = <T>(of: ProtoField<T>): ProtoField<readonly Exclude<T, null>[]> =>
  ({ ...of, repeated: true, nullable: false }) as ProtoField<never>;
/** A member of a oneof; null unless it is the chosen member. */
export const maybe = <T>(of: ProtoField<T>): ProtoField<T | null> => ({ ...of, nullable: true, isChoice: true });
export const named = <T>(name: string, of: ProtoField<T>): ProtoField<T> => ({ ...of, protoName: name });

export function protoName(key: string, { protoName: given }: ProtoField): string {
  return given ?? key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Creates a message. Omitted fields get their zero values. */
export function create<T>(of: Descriptor<T>, given: Partial<T> | null = null): T {
  const made = codingOf(of).make();
  for (const key in given) made[key] = given[key];
  return made as T;
}

/**
 * Returns a factory of zero-valued messages. JavaScript engines copy an object quickly only if it has a fixed shape,
 * which a large object built key by key loses, so the template goes through JSON. A spread is also fast only if it sees
 * few shapes, so message types are distributed over the identical functions in `COPIES`.
 */
function zeroMessageFactory(of: Descriptor): () => Record<string, unknown> {
  const made = JSON.parse(
    JSON.stringify(Object.fromEntries(Object.entries(of.fields).map(([key, f]) => [key, zeroOf(f)]))),
  ) as Record<string, unknown>;
  for (const [key, f] of Object.entries(of.fields)) if (f.repeated) made[key] = NONE;
  makers += 1;
  const copy = COPIES[makers % COPIES.length] as (zero: Record<string, unknown>) => Record<string, unknown>;
  return () => copy(made);
}

let makers = 0;

/** Identical on purpose: each function has its own inline cache. */
const COPIES: readonly ((zero: Record<string, unknown>) => Record<string, unknown>)[] = [
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
  (zero) => ({ ...zero }),
];

export function zeroOf(f: ProtoField): unknown {
  if (f.repeated) return NONE;
  if (f.nullable) return null;
  switch (f.kind) {
    case "bytes":
    case "string":
      return "";
    case "bool":
      return false;
    case "int":
    case "uint32":
      return 0;
    case "int64":
    case "uint64":
      return "0";
    case "enum":
      return f.names?.[0];
    case "message":
      return null;
  }
}

const NONE: readonly never[] = Object.freeze([]);

// ── binary ──

const VARINT = 0;
const FIXED_64 = 1;
const LENGTH_DELIMITED = 2;
const GROUP = 3;
const FIXED_32 = 5;

/** A field with its precomputed encoding details. */
interface FieldCoding {
  readonly key: string;
  readonly field: ProtoField;
  readonly kind: ProtoField["kind"];
  /** The field number and wire type. */
  readonly tag: number;
  readonly zero: unknown;
  /** Repeated numeric fields use packed encoding. */
  readonly packed: boolean;
  readonly message: Descriptor | null;
}

interface Coding {
  /** Sorted by field number, the order in which Go encodes them. */
  readonly fields: readonly FieldCoding[];
  readonly byNumber: ReadonlyMap<number, FieldCoding>;
  readonly byKey: ReadonlyMap<string, FieldCoding>;
  /** Creates a message with all fields zero. */
  readonly make: () => Record<string, unknown>;
}

const codings = new WeakMap<Descriptor, Coding>();

function codingOf(of: Descriptor): Coding {
  const known = codings.get(of);
  if (known !== undefined) return known;
  const fields = Object.entries(of.fields)
    .map(([key, field]) => fieldCodingOf(key, field))
    .sort(byNumber);
  const made = {
    fields,
    byKey: new Map(fields.map((coded) => [coded.key, coded])),
    byNumber: new Map(fields.map((coded) => [coded.field.number, coded])),
    make: zeroMessageFactory(of),
  };
  codings.set(of, made);
  return made;
}

function byNumber(a: FieldCoding, b: FieldCoding): number {
  return a.field.number - b.field.number;
}

function fieldCodingOf(key: string, given: ProtoField): FieldCoding {
  const { kind, number, nullable, repeated } = given;
  const isDelimited = kind === "bytes" || kind === "string" || kind === "message";
  const packed = repeated && !isDelimited;
  return {
    key,
    field: given,
    kind,
    tag: number * 8 + (isDelimited || packed ? LENGTH_DELIMITED : VARINT),
    zero: nullable ? null : zeroOf(given),
    packed,
    message: given.message?.() ?? null,
  };
}

/** Shared, because encodings never overlap. */
const OUT = new NestedWriter(1_024);

/** Encodes a message, omitting zero-valued fields. */
export function encode<T>(of: Descriptor<T>, value: T): Uint8Array {
  OUT.clear();
  write(codingOf(of).fields, value as Values, OUT);
  return OUT.take();
}

/**
 * Encodes only the given fields, which is faster for a message with many rarely set ones. The result is a view that is
 * valid until the next encoding.
 */
export function encodeGiven<T>(of: Descriptor<T>, given: Partial<T>): Uint8Array {
  const { byKey } = codingOf(of);
  const fields: FieldCoding[] = [];
  for (const key in given) {
    const coded = byKey.get(key);
    if (coded !== undefined) fields.push(coded);
  }
  OUT.clear();
  write(fields.sort(byNumber), given, OUT);
  return OUT.takeView();
}

/** Appends the bytes of a message to a writer. */
export function encodeFields<T>(of: Descriptor<T>, value: T, out: NestedWriter): void {
  write(codingOf(of).fields, value as Values, out);
}

/** Like `encodeFields`, with a length prefix. */
export function encodeInto<T>(of: Descriptor<T>, value: T, out: NestedWriter): void {
  const start = out.openLength();
  encodeFields(of, value, out);
  out.closeLength(start);
}

type Values = Readonly<Record<string, unknown>>;

function write(fields: readonly FieldCoding[], value: Values, out: NestedWriter): void {
  for (const coded of fields) {
    const item = value[coded.key];
    if (item === coded.zero) continue;
    if (!coded.field.repeated) writeOne(coded, item, out);
    else if (!coded.packed) for (const one of item as readonly unknown[]) writeOne(coded, one, out);
    else if ((item as readonly unknown[]).length > 0) {
      out.varint(coded.tag);
      const start = out.openLength();
      for (const one of item as readonly unknown[]) writeScalar(coded, one, out);
      out.closeLength(start);
    }
  }
}

function writeOne(coded: FieldCoding, value: unknown, out: NestedWriter): void {
  out.varint(coded.tag);
  switch (coded.kind) {
    case "bytes":
      return out.byteString(value as Bytes);
    case "string":
      return out.text(value as string);
    case "message": {
      const start = out.openLength();
      write(codingOf(coded.message as Descriptor).fields, value as Values, out);
      return out.closeLength(start);
    }
    default:
      writeScalar(coded, value, out);
  }
}

function writeScalar({ kind, field: { names } }: FieldCoding, value: unknown, out: ByteWriter): void {
  switch (kind) {
    case "bool":
      return out.u8(value === true ? 1 : 0);
    case "enum":
      return out.varint((names as readonly string[]).indexOf(value as string));
    case "uint32":
      return out.varint(value as number);
    case "int":
      if ((value as number) >= 0) return out.varint(value as number);
      return writeBig(BigInt(value as number), out);
    default:
      if ((value as string).length < SAFE_DIGITS && !(value as string).startsWith("-"))
        return out.varint(Number(value));
      return writeBig(BigInt(value as string), out);
  }
}

/** A decimal number with fewer digits than this is a safe integer. */
const SAFE_DIGITS = 16;

/** Writes a 64-bit varint. A negative value takes ten bytes (two's complement). */
function writeBig(value: bigint, out: ByteWriter): void {
  const whole = BigInt.asUintN(64, value);
  const low = Number(whole & 0xfffffffn);
  const middle = Number((whole >> 28n) & 0xfffffffn);
  const high = Number(whole >> 56n);
  let rest = low;
  for (let i = 0; i < 4; i += 1) {
    if (middle === 0 && high === 0 && rest < 128) return out.u8(rest);
    out.u8((rest & 127) | 128);
    rest >>>= 7;
  }
  rest = middle;
  for (let i = 0; i < 4; i += 1) {
    if (high === 0 && rest < 128) return out.u8(rest);
    out.u8((rest & 127) | 128);
    rest >>>= 7;
  }
  out.varint(high);
}

/** Accepts any input and throws only `MalformedBytes`. Unknown fields and unexpected wire types are skipped. */
export function decode<T>(of: Descriptor<T>, data: Uint8Array): T {
  return read(of, new ByteReader(data), data.length) as T;
}

/** Decodes a length-prefixed message written by `encodeInto`. */
export function decodeFrom<T>(of: Descriptor<T>, reader: ByteReader): T {
  const length = reader.varint();
  return read(of, reader, reader.at + length) as T;
}

/**
 * The nesting limit, deeper than any transaction that etcd accepts. It keeps results independent of the JavaScript
 * engine's stack size.
 */
const DEPTH_MAX = 300;

function read(of: Descriptor, reader: ByteReader, end: number, depth = 0): object {
  if (depth > DEPTH_MAX) throw new MalformedBytes(`${of.name} is nested too deeply`);
  const coding = codingOf(of);
  const value = coding.make();
  while (reader.at < end) {
    const tag = reader.varint();
    const coded = coding.byNumber.get(Math.floor(tag / 8));
    if (coded === undefined || (tag !== coded.tag && !(coded.packed && (tag & 7) === VARINT))) skip(tag, reader, depth);
    else if (!coded.field.repeated) {
      if (coded.field.isChoice) for (const other of coding.fields) if (other.field.isChoice) value[other.key] = null;
      value[coded.key] = readOne(coded, reader, depth);
    } else {
      // The empty list is shared, so the first item allocates a new one.
      const items = value[coded.key] === NONE ? [] : (value[coded.key] as unknown[]);
      value[coded.key] = items;
      if (!coded.packed || tag !== coded.tag) items.push(readOne(coded, reader, depth));
      else for (const last = reader.varint() + reader.at; reader.at < last;) items.push(readOne(coded, reader, depth));
    }
  }
  if (reader.at !== end) throw new MalformedBytes(`${of.name} is longer than it says`);
  return value;
}

function readOne({ kind, field: f, message: of }: FieldCoding, reader: ByteReader, depth: number): unknown {
  if (kind === "bytes") return fromArray(reader.bytes());
  if (kind === "string") return reader.text();
  return of === null ? scalar(f, readBig(reader)) : read(of, reader, reader.varint() + reader.at, depth + 1);
}

function skip(tag: number, reader: ByteReader, depth: number): void {
  const layout = tag & 7;
  if (tag < 8 || tag >= 2 ** 32 || depth > DEPTH_MAX) throw new MalformedBytes("no field has this tag");
  if (layout === VARINT) readBig(reader);
  else if (layout === LENGTH_DELIMITED) reader.bytes();
  else if (layout === FIXED_64 || layout === FIXED_32) reader.raw(layout === FIXED_64 ? 8 : 4);
  else if (layout !== GROUP) throw new MalformedBytes("no field is laid out so");
  else for (let inner = reader.varint(); inner !== tag + 1; inner = reader.varint()) skip(inner, reader, depth + 1);
}

/** Clamps to the safe integer range. No real revision, limit or time is that large, so the meaning is unchanged. */
export function clampToSafeInteger(value: bigint): number {
  const most = BigInt(Number.MAX_SAFE_INTEGER);
  return Number(value > most ? most : value < -most ? -most : value);
}

/** Reads a varint. Returns a number if it fits in 49 bits (seven bytes), as most do, and otherwise a bigint. */
function readBig(reader: ByteReader): number | bigint {
  let low = 0;
  for (let scale = 1; scale < 2 ** 49; scale *= 128) {
    const byte = reader.u8();
    low += (byte & 127) * scale;
    if (byte < 128) return low;
  }
  const byte = reader.u8();
  // The eighth and ninth bytes add seven bits each, and the tenth holds only bit 63.
  const eighth = byte & 127;
  if (byte < 128) return BigInt(low) | (BigInt(eighth) << 49n);
  const ninth = reader.u8();
  const high = BigInt(eighth + (ninth & 127) * 128) << 49n;
  if (ninth < 128) return BigInt(low) | high;
  const tenth = reader.u8();
  if (tenth > 1) throw new MalformedBytes("a varint is too long");
  return BigInt(low) | high | (BigInt(tenth) << 63n);
}

/** An unknown enum number decodes as `UNRECOGNIZED` if the enum has that name, and otherwise as its first name. */
export function enumName({ names }: ProtoField, value: number): string {
  const known = names ?? [];
  return known[value] ?? (known.at(-1) === UNRECOGNIZED ? UNRECOGNIZED : (known[0] ?? ""));
}

export const UNRECOGNIZED = "UNRECOGNIZED";

function scalar(f: ProtoField, raw: number | bigint): unknown {
  switch (f.kind) {
    case "bool":
      return raw !== 0;
    case "enum":
      return enumName(f, Number(raw));
    case "uint32":
      return Number(raw);
    case "int":
      return typeof raw === "number" ? raw : clampToSafeInteger(BigInt.asIntN(64, raw));
    case "uint64":
      return String(raw);
    default:
      return typeof raw === "number" ? String(raw) : BigInt.asIntN(64, raw).toString();
  }
}

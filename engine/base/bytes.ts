/**
 * Binary encoding: `ByteWriter` and `ByteReader` (little-endian integers, varints, length-prefixed strings), UTF-8 and
 * CRC-32C.
 */
import { assert } from "./assert.ts";
import { type ByteSequence, type Chunk, copyText, isSpliced, type Splice, SPLICE_MIN } from "./spliced-bytes.ts";

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i += 1) if (a[i] !== b[i]) return false;
  return true;
}

/** Up to this length, a copy loop is faster than `TypedArray.set`. */
const LOOP_COPY_MAX = 64;

/** Copies `from` into `to` at offset `at`. `to` must be large enough. */
export function copyInto(to: Uint8Array, at: number, from: Uint8Array): void {
  const { length } = from;
  if (length > LOOP_COPY_MAX) to.set(from, at);
  else for (let i = 0; i < length; i += 1) to[at + i] = from[i] as number;
}

/** Creating a subarray costs about as much as copying this many bytes. */
const VIEW_COST_BYTES = 24;

const VARINT_BYTES_MAX = 8;

/** Subarrays are cached for lengths below this. */
const VIEWS_MAX = 256;

/** A growable output buffer. `take` returns a copy of its contents and resets it. */
export class ByteWriter {
  #bytes: Uint8Array;
  #length = 0;
  /** Cached subarrays by length, because creating one costs more than writing a typical record. */
  #views: (Uint8Array | undefined)[] = [];
  /** Null if the writer copies everything. */
  #splices: Splice[] | null;

  /** @param splicing keeps large byte fields by reference; read the result with `takeSequence` */
  constructor(capacity = 256, { splicing = false } = {}) {
    this.#bytes = new Uint8Array(capacity);
    this.#splices = splicing ? [] : null;
  }

  /** The current position. Positions do not count spliced chunks. */
  get length(): number {
    return this.#length;
  }

  /** The number of bytes written since a position, including spliced chunks. */
  lengthFrom(from: number): number {
    let length = this.#length - from;
    const splices = this.#splices;
    if (splices === null) return length;
    for (let i = this.#firstSpliceAfter(from); i < splices.length; i += 1)
      length += (splices[i] as Splice).chunk.length;
    return length;
  }

  /** A chunk follows its length prefix, so a chunk exactly at `position` belongs to the field before it. */
  #firstSpliceAfter(position: number): number {
    const splices = this.#splices as Splice[];
    let first = splices.length;
    while (first > 0 && (splices[first - 1] as Splice).at > position) first -= 1;
    return first;
  }

  /** Moves everything written since a position forward by `count` bytes. */
  protected insertGap(from: number, count: number): void {
    this.#reserve(count);
    this.#bytes.copyWithin(from + count, from, this.#length);
    this.#length += count;
    const splices = this.#splices;
    if (splices === null) return;
    for (let i = this.#firstSpliceAfter(from); i < splices.length; i += 1) {
      const { at, chunk } = splices[i] as Splice;
      splices[i] = { at: at + count, chunk };
    }
  }

  /** The backing array, including unused capacity. */
  protected get buffer(): Uint8Array {
    return this.#bytes;
  }

  u8(value: number): void {
    this.#reserve(1);
    this.#bytes[this.#length++] = value;
  }

  u32(value: number): void {
    this.#reserve(4);
    this.patchU32(this.#length, value);
    this.#length += 4;
  }

  /** Writes a non-negative safe integer, seven bits per byte. */
  varint(value: number): void {
    if (value >= 0 && value < 128 && value === (value | 0)) return this.u8(value);
    assert(Number.isSafeInteger(value) && value >= 0, "a varint must be a non-negative safe integer");
    this.#reserve(VARINT_BYTES_MAX);
    let rest = value;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.#bytes[this.#length++] = (rest & 127) | 128;
    this.#bytes[this.#length++] = rest;
  }

  bytes(value: Uint8Array): void {
    this.varint(value.length);
    this.chunk(value);
  }

  /** Like `raw`, for bytes that never change, which a splicing writer may keep. A field must not start with them. */
  chunk(value: Uint8Array): void {
    if (!this.#trySplice(value)) this.raw(value);
  }

  /** Like `bytes`, but also accepts a sequence with spliced chunks. */
  sequence(value: ByteSequence): void {
    if (!isSpliced(value)) return this.bytes(value);
    assert(this.#splices !== null, "only a splicing writer takes spliced bytes");
    this.varint(value.length);
    for (const { at, chunk } of value.splices) this.#splices.push({ at: this.#length + at, chunk });
    this.raw(value.inline);
  }

  #trySplice(chunk: Chunk): boolean {
    if (chunk.length < SPLICE_MIN || this.#splices === null) return false;
    this.#splices.push({ at: this.#length, chunk });
    return true;
  }

  raw(value: Uint8Array): void {
    this.#reserve(value.length);
    copyInto(this.#bytes, this.#length, value);
    this.#length += value.length;
  }

  text(value: string): void {
    if (value.length >= SPLICE_MIN) return isAsciiText(value) ? this.byteString(value) : this.bytes(utf8Encode(value));
    // Most text is ASCII, so it is copied as such, and written again if it was not.
    const start = this.#length;
    this.varint(value.length);
    this.#reserve(value.length);
    const isAscii = copyText(this.#bytes, this.#length, value) < 0x80;
    this.#length = isAscii ? this.#length + value.length : start;
    if (!isAscii) this.bytes(utf8Encode(value));
  }

  /** Writes a length-prefixed string that has one character per byte (U+0000 to U+00FF). */
  byteString(value: string): void {
    const { length } = value;
    this.varint(length);
    if (this.#trySplice(value)) return;
    this.#reserve(length);
    copyText(this.#bytes, this.#length, value);
    this.#length += length;
  }

  clear(): void {
    this.#length = 0;
    if (this.#splices !== null && this.#splices.length > 0) this.#splices = [];
  }

  /** Overwrites four bytes that were written before. */
  patchU32(at: number, value: number): void {
    const bytes = this.#bytes;
    bytes[at] = value & 255;
    bytes[at + 1] = (value >>> 8) & 255;
    bytes[at + 2] = (value >>> 16) & 255;
    bytes[at + 3] = (value >>> 24) & 255;
  }

  /** @param previous the checksum of the bytes that precede `from` */
  crc(from: number, previous = 0): number {
    const splices = this.#splices;
    if (splices === null || splices.length === 0) return crc32c(this.#bytes, from, this.#length, previous);
    let crc = previous;
    let read = from;
    for (const { at, chunk } of splices.slice(this.#firstSpliceAfter(from))) {
      crc = crcOfChunk(chunk, crc32c(this.#bytes, read, at, crc));
      read = at;
    }
    return crc32c(this.#bytes, read, this.#length, crc);
  }

  /** Like `takeView`, for a splicing writer. The chunks stay valid after the next write. */
  takeSequence(): ByteSequence {
    const splices = this.#splices;
    if (splices === null || splices.length === 0) return this.takeView();
    const length = this.lengthFrom(0);
    this.#splices = [];
    return { length, inline: this.takeView(), splices };
  }

  /** Returns the contents without copying and resets the writer. The view is valid only until the next write. */
  takeView(): Uint8Array {
    const length = this.#length;
    this.#length = 0;
    if (length >= VIEWS_MAX) return this.#bytes.subarray(0, length);
    let view = this.#views[length];
    if (view === undefined) {
      view = this.#bytes.subarray(0, length);
      this.#views[length] = view;
    }
    return view;
  }

  take(): Uint8Array {
    const taken = this.#bytes.slice(0, this.#length);
    this.#length = 0;
    return taken;
  }

  #reserve(more: number): void {
    const need = this.#length + more;
    if (need <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(need, this.#bytes.length * 2));
    grown.set(this.#bytes.subarray(0, this.#length));
    this.#bytes = grown;
    this.#views = [];
  }
}

/** Thrown for truncated or invalid input. */
export class MalformedBytes extends Error {
  override readonly name = "MalformedBytes";
}

export class ByteReader {
  readonly #bytes: Uint8Array;
  #at: number;
  readonly #end: number;

  constructor(bytes: Uint8Array, at = 0, end = bytes.length) {
    this.#bytes = bytes;
    this.#at = at;
    this.#end = end;
  }

  get at(): number {
    return this.#at;
  }

  get left(): number {
    return this.#end - this.#at;
  }

  u8(): number {
    this.#requireBytes(1);
    return this.#bytes[this.#at++] as number;
  }

  u32(): number {
    this.#requireBytes(4);
    const b = this.#bytes;
    const at = this.#at;
    this.#at += 4;
    return (
      ((b[at] as number) |
        ((b[at + 1] as number) << 8) |
        ((b[at + 2] as number) << 16) |
        ((b[at + 3] as number) << 24)) >>>
      0
    );
  }

  varint(): number {
    let value = 0;
    let scale = 1;
    for (;;) {
      const byte = this.u8();
      value += (byte & 127) * scale;
      if (!Number.isSafeInteger(value)) throw new MalformedBytes("a varint is too large");
      if (byte < 128) return value;
      scale *= 128;
    }
  }

  /** Reads a length-prefixed field. The result may be a view of the input, so do not modify it. */
  bytes(): Uint8Array {
    return this.raw(this.varint());
  }

  raw(length: number): Uint8Array {
    this.#requireBytes(length);
    const from = this.#at;
    this.#at += length;
    // Creating a view moves the buffer off the JavaScript heap, which costs more than copying a few bytes.
    if (length > VIEW_COST_BYTES) return this.#bytes.subarray(from, this.#at);
    const copy = new Uint8Array(length);
    for (let i = 0; i < length; i += 1) copy[i] = this.#bytes[from + i] as number;
    return copy;
  }

  text(): string {
    return utf8Decode(this.bytes());
  }

  #requireBytes(count: number): void {
    if (this.left < count) throw new MalformedBytes(`${count} bytes are needed and ${this.left} are left`);
  }
}

/** Encodes UTF-8; a lone surrogate becomes U+FFFD. The engine uses no host APIs, so it has no TextEncoder. */
export function utf8Encode(text: string): Uint8Array {
  if (isAsciiText(text)) {
    const ascii = new Uint8Array(text.length);
    copyText(ascii, 0, text);
    return ascii;
  }
  const out = new Uint8Array(text.length * 3);
  let n = 0;
  for (let i = 0; i < text.length; i += 1) {
    let code = text.codePointAt(i) as number;
    if (code > 0xffff) i += 1;
    else if (code >= 0xd800 && code <= 0xdfff) code = 0xfffd;
    if (code < 0x80) out[n++] = code;
    else if (code < 0x800) {
      out[n++] = 0xc0 | (code >> 6);
      out[n++] = 0x80 | (code & 63);
    } else if (code < 0x10000) {
      out[n++] = 0xe0 | (code >> 12);
      out[n++] = 0x80 | ((code >> 6) & 63);
      out[n++] = 0x80 | (code & 63);
    } else {
      out[n++] = 0xf0 | (code >> 18);
      out[n++] = 0x80 | ((code >> 12) & 63);
      out[n++] = 0x80 | ((code >> 6) & 63);
      out[n++] = 0x80 | (code & 63);
    }
  }
  return out.slice(0, n);
}

/** The length of the text in UTF-8 bytes. */
export function utf8Length(text: string): number {
  return isAsciiText(text) ? text.length : utf8Encode(text).length;
}

function isAsciiText(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) if (text.charCodeAt(i) >= 0x80) return false;
  return true;
}

/**
 * ASCII up to this length is decoded in one `fromCharCode` call. Every JavaScript engine accepts this many arguments.
 */
const ASCII_MAX = 1_024;

function isShortAscii(bytes: Uint8Array): boolean {
  if (bytes.length > ASCII_MAX) return false;
  for (let i = 0; i < bytes.length; i += 1) if ((bytes[i] as number) >= 0x80) return false;
  return true;
}

/** Decodes UTF-8. Throws `MalformedBytes` on invalid input. */
export function utf8Decode(bytes: Uint8Array): string {
  if (isShortAscii(bytes)) return String.fromCharCode.apply(null, bytes as unknown as number[]);
  let text = "";
  for (let i = 0; i < bytes.length;) {
    const byte = bytes[i] as number;
    const length = byte < 0x80 ? 1 : byte < 0xc2 ? 0 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : byte < 0xf5 ? 4 : 0;
    if (length === 0) throw new MalformedBytes("not UTF-8");
    // The lead byte of an n-byte sequence has 7 - n payload bits; each continuation byte has 6.
    let code = length === 1 ? byte : byte & (0x7f >> length);
    for (let k = 1; k < length; k += 1) {
      const next = bytes[i + k];
      if (next === undefined || (next & 0xc0) !== 0x80) throw new MalformedBytes("not UTF-8");
      code = (code << 6) | (next & 63);
    }
    if (code > 0x10ffff) throw new MalformedBytes("not UTF-8");
    text += length === 4 ? String.fromCodePoint(code) : String.fromCharCode(code);
    i += length;
  }
  return text;
}

/** Eight lookup tables for the slicing-by-8 algorithm. Table k, at 256 k, is for a byte that k more bytes follow. */
const CRC_TABLE = new Int32Array(8 * 256);
for (let n = 0; n < 256; n += 1) {
  let c = n;
  for (let k = 0; k < 8; k += 1) c = c & 1 ? (c >>> 1) ^ 0x82f63b78 : c >>> 1;
  CRC_TABLE[n] = c;
}
for (let n = 256; n < CRC_TABLE.length; n += 1) {
  const c = CRC_TABLE[n - 256] as number;
  CRC_TABLE[n] = (CRC_TABLE[c & 255] as number) ^ (c >>> 8);
}

/** The contribution of four bytes, given the offset of the table for the last one. */
function crcOfWord(word: number, table: number): number {
  return (
    (CRC_TABLE[table + 768 + (word & 255)] as number) ^
    (CRC_TABLE[table + 512 + ((word >>> 8) & 255)] as number) ^
    (CRC_TABLE[table + 256 + ((word >>> 16) & 255)] as number) ^
    (CRC_TABLE[table + (word >>> 24)] as number)
  );
}

/** A writer checksums many records of one buffer, so its view is kept. */
let crcInput: { readonly bytes: Uint8Array; readonly view: DataView } | null = null;

function crcOfChunk(chunk: Chunk, previous: number): number {
  if (typeof chunk !== "string") return crc32c(chunk, 0, chunk.length, previous);
  let c = ~previous;
  for (let i = 0; i < chunk.length; i += 1) c = (CRC_TABLE[(c ^ chunk.charCodeAt(i)) & 255] as number) ^ (c >>> 8);
  return ~c >>> 0;
}

/**
 * CRC-32C (Castagnoli), the checksum that etcd's WAL uses, of bytes [from, to).
 *
 * @param previous the checksum of the bytes that precede them
 */
export function crc32c(bytes: Uint8Array, from = 0, to = bytes.length, previous = 0): number {
  if (crcInput?.bytes !== bytes) crcInput = { bytes, view: new DataView(bytes.buffer, bytes.byteOffset, bytes.length) };
  const { view } = crcInput;
  let c = ~previous;
  let i = from;
  for (; i + 8 <= to; i += 8)
    c = crcOfWord(c ^ view.getInt32(i, true), 1_024) ^ crcOfWord(view.getInt32(i + 4, true), 0);
  for (; i < to; i += 1) c = (CRC_TABLE[(c ^ (bytes[i] as number)) & 255] as number) ^ (c >>> 8);
  return ~c >>> 0;
}

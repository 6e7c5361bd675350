/**
 * A simulated disk: named byte files behind a write cache. It outlives its process.
 *
 * Writes are ordered. `sync` is a barrier for the whole disk: when it completes, every operation issued before it began
 * is durable, including removals. A crash undoes the rest. With torn writes on, any prefix of the unsynced appended
 * bytes may survive.
 *
 * A file is a length within an append-only buffer, so checkpoints and undo records can share the buffer. Appending to
 * an older version copies the buffer first. Large chunks are kept by reference (`base/spliced-bytes.ts`) and may be on
 * other disks too, so a bit flip works on a copy.
 */
import { assert } from "../base/assert.ts";
import { copyInto } from "../base/bytes.ts";
import { removeFirst } from "../base/lists.ts";
import type { Rng } from "../base/rng.ts";
import {
  type ByteSequence,
  flatten,
  isSpliced,
  type Splice,
  type SplicedBytes,
  splicesWithin,
} from "../base/spliced-bytes.ts";
import type { DiskFile } from "./process.ts";

interface Buffer {
  readonly inline: Uint8Array;
  readonly splices: Splice[];
  /** The part of `used` that is in `inline`. */
  inlineUsed: number;
  /** The high-water mark. Only a file of exactly this length may append in place. */
  used: number;
}

/** An immutable version of a file. Each write creates a new one. */
export interface FileState {
  readonly buffer: Buffer;
  readonly length: number;
}

interface File {
  readonly name: string;
  now: FileState;
}

/** An unsynced change, with the data needed to undo it in a crash. */
interface UndoRecord {
  readonly file: string;
  /** The previous version, or null if the file did not exist. */
  readonly before: FileState | null;
}

export interface DiskState {
  readonly files: readonly (readonly [string, FileState])[];
  readonly undo: readonly UndoRecord[];
  readonly barriers: readonly number[];
  readonly atCrash?: DiskState["files"];
}

const BUFFER_MIN = 1_024;
const SPARE_FOR_ONE_WRITE = 65_536;
/** A larger write becomes a chunk of its own, which is not copied again when the file grows. */
const CHUNK_MIN = 4_096;
const NO_BYTES = new Uint8Array();

export class Disk {
  readonly #files = new Map<string, File>();
  /** Caches the last file written, which is usually the next one too. This is faster than a map lookup. */
  #newest: File | undefined;
  /** Oldest first: undoing goes backwards. */
  readonly #undo: UndoRecord[] = [];
  /** For each pending sync, the number of `#undo` records that it makes durable. */
  readonly #barriers: number[] = [];

  /** The files as the process last saw them, before its latest crash. */
  #atCrash: DiskState["files"] | undefined;

  constructor(state: DiskState | null = null) {
    if (state === null) return;
    this.#atCrash = state.atCrash;
    for (const [name, file] of state.files) this.#put(name, file);
    this.#undo.push(...state.undo);
    this.#barriers.push(...state.barriers);
  }

  get bytes(): number {
    let sum = 0;
    for (const { now } of this.#files.values()) sum += now.length;
    return sum;
  }

  size(name: string): number {
    return this.#files.get(name)?.now.length ?? 0;
  }

  /** Adds files that are durable at once, as in a disk image. */
  install(files: readonly DiskFile[]): this {
    for (const { name, bytes } of files) this.append(name, bytes);
    this.beginSync();
    this.endSync();
    return this;
  }

  /** Copies the bytes, except spliced chunks, so the caller may reuse its buffer. */
  append(name: string, bytes: ByteSequence): void {
    const file = this.#newest?.name === name ? this.#newest : this.#files.get(name);
    const before = file?.now ?? null;
    this.#undo.push({ file: name, before });
    const now = withAppended(before, isSpliced(bytes) || bytes.length < CHUNK_MIN ? bytes : asChunk(bytes));
    if (file === undefined) return this.#put(name, now);
    file.now = now;
    this.#newest = file;
  }

  truncate(name: string, length: number): void {
    const before = this.#files.get(name)?.now;
    assert(before !== undefined && length >= 0 && length <= before.length, "truncate: no such file or bad length");
    this.#undo.push({ file: name, before });
    this.#put(name, { ...before, length });
  }

  remove(name: string): void {
    const before = this.#files.get(name)?.now;
    if (before === undefined) return;
    this.#undo.push({ file: name, before });
    this.#delete(name);
  }

  beginSync(): void {
    this.#barriers.push(this.#undo.length);
  }

  /** Completes the oldest pending sync. */
  endSync(): void {
    const durable = this.#barriers.shift();
    assert(durable !== undefined, "no sync is in progress");
    removeFirst(this.#undo, durable);
    const barriers = this.#barriers;
    for (let i = 0; i < barriers.length; i += 1) barriers[i] = (barriers[i] as number) - durable;
  }

  /** Discards unsynced changes. Uses `rng` only if torn writes are on and there is an unsynced append. */
  crash(torn: boolean, rng: Rng): void {
    this.#atCrash = this.state().files;
    const atCrash = new Map(this.#atCrash);
    for (const { file, before } of this.#undo.toReversed()) {
      if (before === null) this.#delete(file);
      else this.#put(file, before);
    }
    const touched = [...new Set(this.#undo.map(({ file }) => file))];
    this.#forgetUndo();
    if (!torn) return;
    for (const name of touched) {
      const now = atCrash.get(name);
      const kept = this.size(name);
      if (now === undefined || now.length <= kept) continue;
      this.#put(name, { ...now, length: kept + rng.below(now.length - kept + 1) });
    }
  }

  wipe(): void {
    this.#atCrash = undefined;
    this.#files.clear();
    this.#newest = undefined;
    this.#forgetUndo();
  }

  /** Flips one bit of a file, as a bad sector would. */
  flip(name: string, offset: number, bit: number): void {
    const file = this.#files.get(name);
    assert(file !== undefined && offset < file.now.length, "flip: the offset is outside the file");
    this.#atCrash = undefined;
    const bytes = contents(file.now);
    bytes[offset] = (bytes[offset] ?? 0) ^ (1 << bit);
    const { length } = bytes;
    this.#put(name, { buffer: { inline: bytes, splices: [], inlineUsed: length, used: length }, length });
  }

  read(): DiskFile[] {
    return Array.from(this.#files.values(), ({ name, now }) => ({ name, bytes: contents(now) })).sort((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  }

  /** The files of a crashed process, as if only the process had died and its machine had kept the write cache. */
  readWithCache(): DiskFile[] {
    return this.#atCrash === undefined
      ? this.read()
      : new Disk({ files: this.#atCrash, undo: [], barriers: [] }).read();
  }

  #put(name: string, now: FileState): void {
    this.#newest = { name, now };
    this.#files.set(name, this.#newest);
  }

  #delete(name: string): void {
    this.#files.delete(name);
    this.#newest = undefined;
  }

  #forgetUndo(): void {
    this.#undo.length = 0;
    this.#barriers.length = 0;
  }

  state(): DiskState {
    return {
      files: Array.from(this.#files.values(), ({ name, now }) => [name, now] as const),
      undo: [...this.#undo],
      barriers: [...this.#barriers],
      ...(this.#atCrash && { atCrash: this.#atCrash }),
    };
  }
}

export function sequenceOf({ buffer: { inline, splices }, length }: FileState): SplicedBytes {
  return { length, inline, splices };
}

/** A copy that the caller may change. */
function contents(file: FileState): Uint8Array {
  const flat = flatten(sequenceOf(file));
  return file.buffer.splices.length === 0 ? flat.slice() : flat;
}

function asChunk(bytes: Uint8Array): SplicedBytes {
  return { length: bytes.length, inline: NO_BYTES, splices: [{ at: 0, chunk: bytes.slice() }] };
}

function withAppended(file: FileState | null, bytes: ByteSequence): FileState {
  const spliced = isSpliced(bytes);
  const inline = spliced ? bytes.inline : bytes;
  const buffer =
    file !== null && canGrowInPlace(file, inline.length) ? file.buffer : copyToNewBuffer(file, inline.length);
  if (spliced) for (const { at, chunk } of bytes.splices) buffer.splices.push({ at: buffer.inlineUsed + at, chunk });
  copyInto(buffer.inline, buffer.inlineUsed, inline);
  buffer.inlineUsed += inline.length;
  buffer.used += bytes.length;
  return { buffer, length: buffer.used };
}

function canGrowInPlace({ buffer, length }: FileState, more: number): boolean {
  return buffer.used === length && buffer.inlineUsed + more <= buffer.inline.length;
}

/** A new buffer with the file's contents and room for `more` inline bytes. */
function copyToNewBuffer(file: FileState | null, more: number): Buffer {
  const used = file?.length ?? 0;
  const splices = file === null ? [] : splicesWithin(sequenceOf(file));
  const inlineUsed = splices.reduce((rest, { chunk }) => rest - chunk.length, used);
  const needed = inlineUsed + more;
  // One large write, such as a snapshot, is usually the last to its file, so it earns no spare room of its own size.
  const spare = Math.min(needed, Math.max(inlineUsed, SPARE_FOR_ONE_WRITE));
  const inline = new Uint8Array(Math.max(BUFFER_MIN, needed + spare));
  if (file !== null) inline.set(file.buffer.inline.subarray(0, inlineUsed));
  return { inline, splices, inlineUsed, used };
}

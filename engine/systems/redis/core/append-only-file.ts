/**
 * The append-only file (AOF): writes as RESP commands, and recovery from them.
 *
 * It is a single file, where Redis 7 has a base, increments and a manifest. `appendfsync` decides when it is synced:
 * `always` before any reply is sent, `everysec`, or `no`, which leaves it to the kernel's writeback after 30 s.
 */
import { SECOND, type Micros } from "../../../base/units.ts";
import type { DiskFile, Out } from "../../../bus/process.ts";
import { arrayToBytes, bytesToArray, decodeCommands, encodeCommand, lower } from "./bytes.ts";
import type { SnapshotEntry } from "./protocol.ts";

/** Linux writes dirty pages back after 30 s. */
const WRITE_BACK: Micros = 30 * SECOND;

export interface FileCheckpoint {
  readonly buffer: string;
  readonly oldBuffer: string;
  readonly db: number;
  readonly dirtySince: Micros | null;
  readonly generation: number;
  readonly old: string | null;
}

export interface Loaded {
  readonly commands: readonly (readonly string[])[];
  readonly tornBytes: number;
}

const NAME = /^appendonly\.(\d+)\.aof$/;
const BEGIN = ["MULTI"];
const END = ["EXEC"];

export class AppendOnlyFile {
  readonly #out: Out;
  #generation = 1;
  /** The file that a rewrite replaces. Writes still go to it until the new file is durable. */
  #old: string | null = null;
  #oldBuffer = "";
  /** The database that a replay would have selected at the end of the file; -1 forces a SELECT. */
  #db = -1;
  #buffer = "";
  #dirtySince: Micros | null = null;

  constructor(out: Out) {
    this.#out = out;
  }

  checkpoint(): FileCheckpoint {
    return {
      buffer: this.#buffer,
      oldBuffer: this.#oldBuffer,
      db: this.#db,
      dirtySince: this.#dirtySince,
      generation: this.#generation,
      old: this.#old,
    };
  }
  restore(saved: FileCheckpoint): void {
    this.#buffer = saved.buffer;
    this.#oldBuffer = saved.oldBuffer;
    this.#db = saved.db;
    this.#dirtySince = saved.dirtySince;
    this.#generation = saved.generation;
    this.#old = saved.old;
  }

  /**
   * Loads the newest file whose initial dataset is complete. A torn tail or an unfinished transaction is truncated
   * (aof-load-truncated).
   */
  load(files: readonly DiskFile[]): Loaded {
    const ours = files
      .flatMap(({ name, bytes }) => {
        const generation = Number(NAME.exec(name)?.[1] ?? 0);
        return generation === 0 ? [] : [{ name, generation, ...read(arrayToBytes(bytes)) }];
      })
      .sort((a, b) => b.generation - a.generation);
    const chosen = ours.find(({ generation, commands }) => generation === 1 || commands.length > 0);
    for (const one of ours) if (one !== chosen) this.#out.remove(one.name);
    // File names are never reused, because an old file's removal may not be durable.
    this.#generation = chosen?.generation ?? (ours[0]?.generation ?? 0) + 1;
    if (chosen === undefined) return { commands: [], tornBytes: 0 };
    if (chosen.tornBytes > 0) this.#out.truncate(chosen.name, chosen.kept);
    return chosen;
  }

  append(db: number, commands: readonly (readonly string[])[]): void {
    let text = db === this.#db ? "" : encodeCommand(["SELECT", String(db)]);
    this.#db = db;
    for (const command of commands) {
      text += encodeCommand(command);
      if (lower(command[0] ?? "") === "select") this.#db = Number(command[1]);
    }
    this.#buffer += text;
    if (this.#old !== null) this.#oldBuffer += text;
  }

  /**
   * Starts a new file with the whole dataset as one transaction, so that a torn rewrite is ignored in favour of the old
   * file. The caller syncs it and then calls `finishRewrite`.
   *
   * @param keepOld whether there is an old file
   */
  rewrite(
    entries: Iterable<SnapshotEntry>,
    libraries: readonly (readonly string[])[],
    keepOld: boolean,
    now: Micros,
  ): void {
    this.write(now);
    if (this.#old !== null) this.#out.remove(this.#old);
    this.#old = null;
    const before = this.#name;
    this.#generation += 1;
    this.#db = -1;
    this.#buffer = [BEGIN, ...libraries].map(encodeCommand).join("");
    for (const { db, key, value, expireAt } of entries) {
      this.append(db, [commandFor(key, value)]);
      if (expireAt !== null) this.append(db, [["PEXPIREAT", key, String(expireAt)]]);
    }
    this.#buffer += encodeCommand(END);
    this.#db = -1;
    this.#old = keepOld ? before : null;
    this.write(now);
  }

  /** Removes the old file. Called once the rewritten file is durable. */
  finishRewrite(): void {
    if (this.#old !== null) this.#out.remove(this.#old);
    this.#old = null;
    this.#oldBuffer = "";
  }

  remove(): void {
    this.finishRewrite();
    this.#buffer = "";
    this.#out.remove(this.#name);
  }

  /** Writes the buffer to the operating system, without an fsync. Returns false if the buffer was empty. */
  write(now: Micros): boolean {
    if (this.#buffer === "") return false;
    this.#out.append(this.#name, bytesToArray(this.#buffer));
    this.#buffer = "";
    if (this.#old !== null && this.#oldBuffer !== "") this.#out.append(this.#old, bytesToArray(this.#oldBuffer));
    this.#oldBuffer = "";
    this.#dirtySince ??= now;
    return true;
  }

  /** Returns the time of the next periodic fsync or kernel writeback, or null if there is no unsynced data. */
  syncDue(policy: string): Micros | null {
    return this.#dirtySince === null ? null : this.#dirtySince + (policy === "no" ? WRITE_BACK : SECOND);
  }

  sync(token: number): void {
    this.#dirtySince = null;
    this.#out.sync(token);
  }

  get #name(): string {
    return `appendonly.${this.#generation}.aof`;
  }
}

function read(bytes: string): Loaded & { readonly kept: number } {
  const { commands, end } = decodeCommands(bytes);
  const whole = completeCommandCount(commands);
  const kept = whole === commands.length ? end : commands.slice(0, whole).map(encodeCommand).join("").length;
  return { commands: commands.slice(0, whole), kept, tornBytes: bytes.length - kept };
}

/** Returns the number of commands to keep: all of them, or those before a MULTI whose EXEC is missing. */
function completeCommandCount(commands: readonly (readonly string[])[]): number {
  const names = commands.map(([name = ""]) => lower(name));
  const begun = names.lastIndexOf("multi");
  return begun > names.lastIndexOf("exec") ? begun : commands.length;
}

function commandFor(key: string, value: SnapshotEntry["value"]): readonly string[] {
  switch (value.type) {
    case "string":
      return ["SET", key, value.text];
    case "hash":
      return ["HSET", key, ...[...value.fields].flat()];
    case "list":
      return ["RPUSH", key, ...value.items];
    case "set":
      return ["SADD", key, ...value.members];
    case "zset":
      return ["ZADD", key, ...[...value.scores].flatMap(([member, score]) => [String(score), member])];
  }
}

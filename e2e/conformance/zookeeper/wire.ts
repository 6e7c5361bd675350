/** ZooKeeper's wire format (jute), for the calls that traces use: big-endian numbers and length-prefixed strings. */
import { Buffer } from "node:buffer";
import { type Acl, OPEN_ACL } from "../../../engine/systems/zookeeper/core/acl.ts";
import type { MultiOp, ZkCall, ZkResult } from "../../../engine/systems/zookeeper/core/api.ts";

export class JuteWriter {
  readonly #parts: Buffer[] = [];

  int(value: number): this {
    const bytes = Buffer.alloc(4);
    bytes.writeInt32BE(value);
    return this.bytes(bytes);
  }
  long(value: bigint): this {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64BE(value);
    return this.bytes(bytes);
  }
  flag(value: boolean): this {
    return this.bytes(Buffer.from([value ? 1 : 0]));
  }
  text(value: string): this {
    return this.block(Buffer.from(value, "utf8"));
  }
  texts(values: readonly string[]): this {
    this.int(values.length);
    for (const value of values) this.text(value);
    return this;
  }
  acl(entries: readonly Acl[]): this {
    this.int(entries.length);
    for (const { perms, scheme, id } of entries) this.int(perms).text(scheme).text(id);
    return this;
  }
  /** Writes a length-prefixed buffer. */
  block(value: Buffer): this {
    return this.int(value.length).bytes(value);
  }
  bytes(value: Buffer): this {
    this.#parts.push(value);
    return this;
  }
  done(): Buffer {
    return Buffer.concat(this.#parts);
  }
}

export class JuteReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  int(): number {
    this.#at += 4;
    return this.#bytes.readInt32BE(this.#at - 4);
  }
  long(): bigint {
    this.#at += 8;
    return this.#bytes.readBigInt64BE(this.#at - 8);
  }
  flag(): boolean {
    this.#at += 1;
    return this.#bytes[this.#at - 1] === 1;
  }
  block(): Buffer {
    const length = Math.max(0, this.int());
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }
  text(): string {
    return this.block().toString("utf8");
  }
  texts(): string[] {
    return this.list(() => this.text());
  }
  list<T>(one: () => T): T[] {
    return Array.from({ length: this.int() }, one);
  }
}

const CODES = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getACL: 6,
  setACL: 7,
  sync: 9,
  getChildren: 12,
  check: 13,
  multi: 14,
  create2: 15,
  removeWatches: 18,
  createContainer: 19,
  createTTL: 21,
  addAuth: 100,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  /** This is setWatches2, which includes persistent watches. */
  setWatches: 105,
  addWatch: 106,
  whoAmI: 107,
  closeSession: -11,
} as const;
const MODES = [
  "PERSISTENT",
  "EPHEMERAL",
  "PERSISTENT_SEQUENTIAL",
  "EPHEMERAL_SEQUENTIAL",
  "CONTAINER",
  "PERSISTENT_WITH_TTL",
  "PERSISTENT_SEQUENTIAL_WITH_TTL",
];

/** The call's opcode and request body. */
export function requestOf(call: ZkCall): { readonly code: number; readonly body: Buffer } {
  const to = new JuteWriter();
  write(call, to);
  return { code: codeOf(call), body: to.done() };
}

function codeOf(call: ZkCall): number {
  if (call.call !== "create" && call.call !== "create2") return CODES[call.call];
  if (call.mode === "CONTAINER") return CODES.createContainer;
  return call.mode.endsWith("_TTL") ? CODES.createTTL : CODES[call.call];
}

function write(call: ZkCall, to: JuteWriter): void {
  switch (call.call) {
    case "create":
    case "create2":
      to.text(call.path)
        .text(call.data)
        .acl(call.acl ?? OPEN_ACL)
        .int(MODES.indexOf(call.mode));
      if (codeOf(call) === CODES.createTTL) to.long(BigInt(call.ttl ?? -1));
      return;
    case "setACL":
      to.text(call.path).acl(call.acl).int(call.version);
      return;
    case "addAuth":
      to.int(0).text(call.scheme).text(call.auth);
      return;
    case "getEphemerals":
      to.text(call.prefix);
      return;
    case "delete":
    case "check":
      to.text(call.path).int(call.version);
      return;
    case "setData":
      to.text(call.path).text(call.data).int(call.version);
      return;
    case "exists":
    case "getData":
    case "getChildren":
      to.text(call.path).flag(call.watch);
      return;
    case "getACL":
    case "getAllChildrenNumber":
    case "sync":
      to.text(call.path);
      return;
    case "removeWatches":
      to.text(call.path).int({ children: 1, data: 2, any: 3, persistent: 4, recursive: 5 }[call.type]);
      return;
    case "addWatch":
      to.text(call.path).int(call.mode === "recursive" ? 1 : 0);
      return;
    case "setWatches":
      to.long(BigInt(call.lastZxid)).texts(call.data).texts(call.exist).texts(call.child);
      to.texts(call.persistent).texts(call.recursive);
      return;
    case "multi":
      for (const op of call.ops) {
        to.int(codeOf(op)).flag(false).int(-1);
        write(op, to);
      }
      to.int(-1).flag(true).int(-1);
      return;
    default:
  }
}

export interface WireStat {
  readonly czxid: number;
  readonly mzxid: number;
  readonly pzxid: number;
  readonly version: number;
  readonly cversion: number;
  readonly dataLength: number;
  readonly numChildren: number;
  /** The session that owns an ephemeral node, or 0. */
  readonly owner: bigint;
}

/** A response's fields, named as in traces. */
export interface WireResult extends Omit<ZkResult, "stat" | "results"> {
  readonly stat?: WireStat;
  readonly results?: readonly ({ readonly err: string } | (WireResult & { readonly op: string }))[];
}

export function resultOf(call: ZkCall | MultiOp, from: JuteReader): WireResult {
  switch (call.call) {
    case "create":
    case "sync":
      return { path: from.text() };
    case "create2":
      return { path: from.text(), stat: stat(from) };
    case "getACL":
      return { acl: from.list(() => ({ perms: from.int(), scheme: from.text(), id: from.text() })), stat: stat(from) };
    case "whoAmI":
      return { ids: from.list(() => ({ scheme: from.text(), id: from.text() })) };
    case "getAllChildrenNumber":
      return { count: from.int() };
    case "getEphemerals":
      return { children: from.texts().sort() };
    case "setACL":
    case "exists":
    case "setData":
      return { stat: stat(from) };
    case "getData":
      return { data: from.text(), stat: stat(from) };
    case "getChildren":
      return { children: from.texts().sort(), stat: stat(from) };
    case "multi":
      return { results: call.ops.map((op) => partOf(op, from)) };
    default:
      return {};
  }
}

/** One result of a multi. Its header says whether a create includes a stat. */
function partOf(op: MultiOp, from: JuteReader): NonNullable<WireResult["results"]>[number] {
  const code = from.int();
  from.flag();
  from.int();
  if (code === -1) return { err: errorName(from.int()) };
  const call = code === CODES.create ? "create" : code === CODES.create2 ? "create2" : op.call;
  return { op: call, ...resultOf({ ...op, call } as MultiOp, from) };
}

function stat(from: JuteReader): WireStat {
  const [czxid, mzxid] = [Number(from.long()), Number(from.long())];
  // ctime and mtime
  from.long();
  from.long();
  const [version, cversion] = [from.int(), from.int()];
  // aversion
  from.int();
  const owner = from.long();
  const [dataLength, numChildren] = [from.int(), from.int()];
  return { czxid, mzxid, pzxid: Number(from.long()), version, cversion, dataLength, numChildren, owner };
}

const ERRORS: Readonly<Record<number, string>> = {
  0: "OK",
  [-2]: "RuntimeInconsistency",
  [-5]: "MarshallingError",
  [-6]: "Unimplemented",
  [-8]: "BadArguments",
  [-101]: "NoNode",
  [-102]: "NoAuth",
  [-103]: "BadVersion",
  [-108]: "NoChildrenForEphemerals",
  [-110]: "NodeExists",
  [-111]: "NotEmpty",
  [-112]: "SessionExpired",
  [-114]: "InvalidACL",
  [-115]: "AuthFailed",
  [-121]: "NoWatcher",
};
export const errorName = (code: number): string => ERRORS[code] ?? String(code);

/** Bit commands on strings. The most significant bit of a byte comes first. */
import { lower } from "../bytes.ts";
import { arg, command, type RedisCall, type RedisCommandSpec } from "../call.ts";
import { integer } from "../numbers.ts";
import { int, RedisCommandError, type RedisReply, SYNTAX } from "../reply.ts";

const OFFSET_MAX = 2 ** 32;
const BAD_OFFSET = "ERR bit offset is not an integer or out of range";

function offsetOf(text: string): number {
  const offset = integer(text, BAD_OFFSET);
  if (offset < 0 || offset >= OFFSET_MAX) throw new RedisCommandError(BAD_OFFSET);
  return offset;
}

/** Parses a bit argument. Anything but 0 or 1 is rejected with the message `why`. */
function bitOf(text: string, why: string): 0 | 1 {
  if (text !== "0" && text !== "1") throw new RedisCommandError(why);
  return text === "1" ? 1 : 0;
}

function bitAt(text: string, offset: number): 0 | 1 {
  const byte = text.charCodeAt(Math.floor(offset / 8));
  return Number.isNaN(byte) ? 0 : (((byte >> (7 - (offset % 8))) & 1) as 0 | 1);
}

function setbit(call: RedisCall): RedisReply {
  const { keys } = call;
  const key = arg(call, 1);
  const offset = offsetOf(arg(call, 2));
  const bit = bitOf(arg(call, 3), "ERR bit is not an integer or out of range");
  const existing = keys.peekAs(key, "string");
  const old = existing?.text ?? "";
  const at = Math.floor(offset / 8);
  const before = bitAt(old, offset);
  const grown = old.padEnd(at + 1, "\0");
  if (existing !== null && before === bit && grown.length === old.length) return int(before);
  const mask = 1 << (7 - (offset % 8));
  const byte = (grown.charCodeAt(at) & ~mask) | (bit === 1 ? mask : 0);
  keys.putText(key, grown.slice(0, at) + String.fromCharCode(byte) + grown.slice(at + 1), keys.expireAt(key));
  keys.dirty += 1;
  keys.notify("$", "setbit", key);
  return int(before);
}

interface BitRange {
  /** Bit offsets. `from` is inclusive and `to` is exclusive. */
  readonly from: number;
  readonly to: number;
  readonly hasEnd: boolean;
}

/** Parses `start [end [BYTE|BIT]]` at argument `at`, for a string of `length` bytes. Null if the range is empty. */
function parseBitRange(call: RedisCall, at: number, length: number): BitRange | null {
  const { args } = call;
  if (args.length <= at) return length === 0 ? null : { from: 0, to: length * 8, hasEnd: false };
  const unit = lower(args[at + 2] ?? "byte");
  const start = integer(arg(call, at));
  const hasEnd = args.length > at + 1;
  const isCount = lower(arg(call, 0)) === "bitcount";
  const isUnit = unit === "byte" || unit === "bit";
  // BITPOS validates the unit before the end, and BITCOUNT after it, which decides the error that is returned.
  const end = hasEnd && (isUnit || isCount) ? integer(arg(call, at + 1)) : -1;
  if (!isUnit) throw new RedisCommandError(SYNTAX);
  const size = unit === "bit" ? length * 8 : length;
  const from = Math.max(0, start < 0 ? size + start : start);
  const last = Math.min(size - 1, Math.max(0, end < 0 ? size + end : end));
  if ((isCount && start < 0 && end < 0 && start > end) || from > last) return null;
  const scale = unit === "bit" ? 1 : 8;
  return { from: from * scale, to: (last + 1) * scale, hasEnd };
}

function bitcount(call: RedisCall): RedisReply {
  const within = (length: number): BitRange | null => {
    if (call.args.length === 3 || call.args.length > 5) throw new RedisCommandError(SYNTAX);
    return parseBitRange(call, 2, length);
  };
  if (call.keys.rules.bitRangeCheckedFirst) within(0);
  const text = call.keys.readAs(arg(call, 1), "string")?.text;
  // For a missing key, the remaining arguments are not parsed.
  if (text === undefined) return int(0);
  const stretch = within(text.length);
  let count = 0;
  if (stretch !== null) for (let i = stretch.from; i < stretch.to; i += 1) count += bitAt(text, i);
  return int(count);
}

function bitpos(call: RedisCall): RedisReply {
  const bit = bitOf(arg(call, 2), "ERR The bit argument must be 1 or 0.");
  const within = (length: number): BitRange | null => {
    if (call.args.length > 6) throw new RedisCommandError(SYNTAX);
    return parseBitRange(call, 3, length);
  };
  if (call.keys.rules.bitRangeCheckedFirst) within(0);
  const value = call.keys.readAs(arg(call, 1), "string");
  if (value === null) return int(bit === 1 ? -1 : 0);
  const stretch = within(value.text.length);
  if (stretch === null) return int(-1);
  for (let i = stretch.from; i < stretch.to; i += 1) if (bitAt(value.text, i) === bit) return int(i);
  // The string counts as padded with zeros on the right, unless the command gave an end.
  return int(bit === 0 && !stretch.hasEnd ? value.text.length * 8 : -1);
}

type Operation = (first: number, rest: readonly number[]) => number;

const anyOf = (bytes: readonly number[]): number => bytes.reduce((a, b) => a | b, 0);

const OPERATIONS: Readonly<Record<string, Operation>> = {
  and: (first, rest) => rest.reduce((a, b) => a & b, first),
  or: (first, rest) => first | anyOf(rest),
  xor: (first, rest) => rest.reduce((a, b) => a ^ b, first),
  not: (first) => ~first,
};
const MORE_OPERATIONS: Readonly<Record<string, Operation>> = {
  diff: (first, rest) => first & ~anyOf(rest),
  diff1: (first, rest) => ~first & anyOf(rest),
  andor: (first, rest) => first & anyOf(rest),
  one: (first, rest) => anyOf([first, ...rest].map((byte, i, all) => byte & ~anyOf(all.toSpliced(i, 1)))),
};

function bitop(call: RedisCall): RedisReply {
  const { keys, args } = call;
  const name = lower(arg(call, 1));
  const operation = OPERATIONS[name] ?? (keys.rules.moreBitOperations ? MORE_OPERATIONS[name] : undefined);
  if (operation === undefined) throw new RedisCommandError(SYNTAX);
  if (name === "not" && args.length !== 4)
    throw new RedisCommandError("ERR BITOP NOT must be called with a single source key.");
  if (["diff", "diff1", "andor"].includes(name) && args.length < 5)
    throw new RedisCommandError(`ERR BITOP ${name.toUpperCase()} must be called with at least two source keys.`);
  const target = arg(call, 2);
  const texts = args.slice(3).map((key) => keys.readAs(key, "string")?.text ?? "");
  const length = Math.max(...texts.map((text) => text.length));
  if (length === 0) {
    if (keys.drop(target)) {
      keys.dirty += 1;
      keys.notify("g", "del", target);
    }
    return int(0);
  }
  let out = "";
  for (let i = 0; i < length; i += 1) {
    const bytes = texts.map((text) => text.charCodeAt(i) || 0);
    const byte = operation(bytes[0] ?? 0, bytes.slice(1));
    out += String.fromCharCode(byte & 255);
  }
  keys.replace(target, { type: "string", text: out });
  keys.dirty += 1;
  keys.notify("$", "set", target);
  return int(length);
}

export const bitCommands: readonly RedisCommandSpec[] = [
  command("setbit", 4, "write", setbit),
  command("getbit", 3, "", (call) => {
    const offset = offsetOf(arg(call, 2));
    return int(bitAt(call.keys.readAs(arg(call, 1), "string")?.text ?? "", offset));
  }),
  command("bitcount", -2, "", bitcount),
  command("bitpos", -3, "", bitpos),
  command("bitop", -4, "write", bitop),
];

/** A command of the `ioredis` stand-in: its arguments on the way out, and its reply on the way back. */
import { Buffer } from "buffer";
import { bound, currentLine } from "../kernel.ts";

/** For each of Redis's commands: the first key's position, the last one's, and the step. The build fills it in. */
declare const __COMMANDS: Readonly<Record<string, readonly [number, number, number]>>;
const COMMANDS = __COMMANDS;

export interface Reply {
  readonly type: string;
  readonly value?: string | number;
  readonly items?: readonly Reply[];
}

export class ReplyError extends Error {
  override name = "ReplyError";
}

export interface Command {
  readonly name: string;
  readonly args: readonly string[];
  /** It may be sent long after the user's code asked for it. */
  readonly line: number;
  /** Its position in a pipeline. */
  readonly place: number | undefined;
  readonly promise: Promise<unknown>;
  /** An error rejects the promise. Only the first call counts. */
  readonly settle: (value: unknown) => void;
}

export const isCommand = (name: string): boolean => Object.hasOwn(COMMANDS, name);

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);
export const toText = (bytes: string): string => (isAscii(bytes) ? bytes : Buffer.from(bytes, "latin1").toString());

function toBytes(value: unknown): string {
  if (value instanceof Uint8Array) return Buffer.from(value).toString("latin1");
  const text = String((value as string | number | null | undefined) ?? "");
  return isAscii(text) ? text : Buffer.from(text).toString("latin1");
}

function isKey(name: string, args: readonly unknown[], i: number): boolean {
  if (/^(eval|fcall)/.test(name)) return i >= 2 && i < 2 + Number(args[1]);
  const [first, last, step] = COMMANDS[name] ?? [0, 0, 0];
  return (
    step > 0 && i + 1 >= first && i + 1 <= (last < 0 ? args.length + 1 + last : last) && (i + 1 - first) % step === 0
  );
}

function spread(name: string, args: readonly unknown[]): readonly unknown[] {
  const last = args.at(-1);
  if (!/^(hm?set|mset(nx)?)$/.test(name) || typeof last !== "object" || last === null || last instanceof Uint8Array)
    return args;
  return [...args.slice(0, -1), ...(last instanceof Map ? [...last] : Object.entries(last)).flat()];
}

export function commandOf(name: string, given: readonly unknown[], keyPrefix = "", place?: number): Command {
  const all = spread(name, given.flat());
  const args = all.map((arg, i) => (keyPrefix !== "" && isKey(name, all, i) ? toBytes(keyPrefix) : "") + toBytes(arg));
  let settle!: Command["settle"];
  const promise = new Promise((resolve, reject) => {
    settle = bound((value) => (value instanceof Error ? reject(value) : resolve(value)));
  });
  return { name, args, line: currentLine(), place, promise, settle };
}

export function valueOf({ type, value, items }: Reply): unknown {
  if (type === "error") return new ReplyError(value as string);
  return items?.map(valueOf) ?? (typeof value === "string" ? toText(value) : (value ?? null));
}

/** What the real package makes of a command's reply. */
export function resultOf(name: string, value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  if (name.endsWith("subscribe")) return value[2];
  return name === "hgetall"
    ? Object.fromEntries(value.flatMap((key, i) => (i % 2 ? [] : [[key, value[i + 1]]])))
    : value;
}

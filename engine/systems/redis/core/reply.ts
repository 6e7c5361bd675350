/** The RESP2 reply types, and the error messages that many commands share, in Redis's wording. */

export type RedisReply =
  | { readonly type: "status"; readonly value: string }
  | { readonly type: "error"; readonly value: string }
  | { readonly type: "int"; readonly value: number }
  | { readonly type: "bulk"; readonly value: string }
  /** The null bulk string. */
  | { readonly type: "nil" }
  /** The null array, returned by EXEC after a watched key changed and by a blocking pop that timed out. */
  | { readonly type: "nilarray" }
  | { readonly type: "array"; readonly items: readonly RedisReply[] };

export const OK: RedisReply = { type: "status", value: "OK" };
export const QUEUED: RedisReply = { type: "status", value: "QUEUED" };
export const NIL: RedisReply = { type: "nil" };
export const NIL_ARRAY: RedisReply = { type: "nilarray" };
export const EMPTY: RedisReply = { type: "array", items: [] };

export function status(value: string): RedisReply {
  return { type: "status", value };
}
/** Builds an integer reply. A bigint beyond 2^53 loses precision, as in any client whose integers are doubles. */
export function int(value: number | bigint | boolean): RedisReply {
  return { type: "int", value: Number(value) };
}
export function bulk(value: string | null | undefined): RedisReply {
  return value === null || value === undefined ? NIL : { type: "bulk", value };
}
export function array(items: readonly RedisReply[]): RedisReply {
  return { type: "array", items };
}
export function bulks(values: readonly (string | null | undefined)[]): RedisReply {
  return { type: "array", items: values.map(bulk) };
}
/** @param value the full message, including its code, such as `ERR …` */
export function error(value: string): RedisReply {
  return { type: "error", value };
}

/** A command failed, and the message becomes its error reply. It must be thrown before any data changes. */
export class RedisCommandError extends Error {
  override readonly name = "RedisCommandError";
}

export const WRONG_TYPE = "WRONGTYPE Operation against a key holding the wrong kind of value";
export const SYNTAX = "ERR syntax error";
export const NOT_AN_INTEGER = "ERR value is not an integer or out of range";
export const NOT_A_FLOAT = "ERR value is not a valid float";
export const NO_SUCH_KEY = "ERR no such key";
export const OUT_OF_RANGE = "ERR index out of range";
export const READ_ONLY = "READONLY You can't write against a read only replica.";

export const PRIMARY_DOWN = "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";

export function wrongArity(command: string): string {
  return `ERR wrong number of arguments for '${command}' command`;
}

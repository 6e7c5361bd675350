/**
 * Value types. Strings are immutable. Collections are copy-on-write: one from an older epoch is shared with a
 * checkpoint and is copied before it changes.
 */

export interface StringValue {
  readonly type: "string";
  readonly text: string;
}
/** A hash. Fields are in insertion order, as in Redis's encoding of small hashes. */
export interface HashValue {
  readonly type: "hash";
  readonly epoch: number;
  readonly fields: Map<string, string>;
}
export interface ListValue {
  readonly type: "list";
  readonly epoch: number;
  readonly items: string[];
}
export interface SetValue {
  readonly type: "set";
  readonly epoch: number;
  readonly members: Set<string>;
}
export interface SortedSetValue {
  readonly type: "zset";
  readonly epoch: number;
  readonly scores: Map<string, number>;
}

export type RedisValue = StringValue | HashValue | ListValue | SetValue | SortedSetValue;
/** The value types that are mutated in place. */
export type Collection = Exclude<RedisValue, StringValue>;
export type ValueType = RedisValue["type"];

export function emptyValue<T extends ValueType>(type: T, epoch: number): Extract<RedisValue, { type: T }> {
  const made: Record<ValueType, RedisValue> = {
    string: { type: "string", text: "" },
    hash: { type: "hash", epoch, fields: new Map() },
    list: { type: "list", epoch, items: [] },
    set: { type: "set", epoch, members: new Set() },
    zset: { type: "zset", epoch, scores: new Map() },
  };
  return made[type] as Extract<RedisValue, { type: T }>;
}

export function copyOf(value: RedisValue, epoch: number): RedisValue {
  switch (value.type) {
    case "string":
      return value;
    case "hash":
      return { ...value, epoch, fields: new Map(value.fields) };
    case "list":
      return { ...value, epoch, items: [...value.items] };
    case "set":
      return { ...value, epoch, members: new Set(value.members) };
    case "zset":
      return { ...value, epoch, scores: new Map(value.scores) };
  }
}

export function sizeOf(value: RedisValue): number {
  switch (value.type) {
    case "string":
      return value.text.length;
    case "hash":
      return value.fields.size;
    case "list":
      return value.items.length;
    case "set":
      return value.members.size;
    case "zset":
      return value.scores.size;
  }
}

/** Whether the list fits in one 8 kB listpack (Redis's compact encoding), at about 2 bytes of overhead per item. */
export function isSmallList(items: readonly string[]): boolean {
  return items.reduce((bytes, { length }) => bytes + length + 2, 0) <= 8_192;
}

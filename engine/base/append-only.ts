/**
 * A checkpoint of an append-only list: the shared array and its length at the time. The owner may keep appending, but
 * must copy the array before it truncates or overwrites items.
 */
export interface AppendOnly<T> {
  readonly appendOnly: readonly T[];
  /** Only the first `length` items belong to the checkpoint. */
  readonly length: number;
}

export function appendOnly<T>(list: readonly T[]): AppendOnly<T> {
  return { appendOnly: list, length: list.length };
}

/** Returns the checkpointed items as a new array. */
export function copyOf<T>({ appendOnly: list, length }: AppendOnly<T>): T[] {
  return list.slice(0, length);
}

export function isAppendOnly(value: object): value is AppendOnly<unknown> {
  return "appendOnly" in value;
}

/** The types that the Redis program generators share: a step, and a source of random choices. */

export type RedisStep =
  | { readonly op: "cmd"; readonly conn: "A" | "B" | "S"; readonly args: readonly string[] }
  | { readonly op: "sleep"; readonly ms: number };

export interface Chooser {
  pick<T>(list: readonly T[]): T;
  /** Returns either these arguments or none. */
  maybe(...words: readonly string[]): string[];
}

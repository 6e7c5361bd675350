/** What random programs are made of, and what those who write them are given. */

export type Step =
  | { readonly op: "cmd"; readonly conn: "A" | "B" | "S"; readonly args: readonly string[] }
  | { readonly op: "sleep"; readonly ms: number };

export interface Chooser {
  pick<T>(list: readonly T[]): T;
  /** Those words, or none. */
  maybe(...words: readonly string[]): string[];
}

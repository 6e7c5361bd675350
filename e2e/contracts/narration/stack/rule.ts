import type { Truth } from "./truth.ts";

/** A key of the lock. */
export interface Queued {
  readonly key: string;
  readonly owner: string | undefined;
  readonly createRevision?: number;
  /** The identity of its holder, if no lease of etcd tells it. */
  readonly holderIdentity?: string;
}

export interface Facts<Known = Truth> {
  readonly truth: Known;
  /** The lock's keys in the newest store, oldest first. */
  readonly queue: readonly Queued[];
  /** The same keys at an earlier time. Only etcd's contract has them. */
  readonly queueAt?: (at: number) => readonly Queued[];
  /** The line in which the sentence stands. */
  readonly line: string;
}

/** A whole sentence without its full stop, and the test of what it says. */
export type Rule<Known = Truth> = readonly [RegExp, (facts: Facts<Known>, ...parts: string[]) => boolean];

export const ruleFor = <Known>(text: string, rules: readonly Rule<Known>[]): Rule<Known> | undefined =>
  rules.find(([pattern]) => pattern.exec(text)?.[0] === text);

/** A sentence that no rule knows is false. */
export function isTrue<Known>(text: string, facts: Facts<Known>, rules: readonly Rule<Known>[]): boolean {
  const [pattern, test] = ruleFor(text, rules) ?? [];
  const parts = pattern?.exec(text)?.slice(1) ?? [];
  return test?.(facts, ...parts.map((part: string | undefined) => part ?? "")) ?? false;
}

export const listed = (list: string): string[] => list.split(/,? and |, /);

export const isSameSet = (a: Iterable<unknown>, b: Iterable<unknown>): boolean =>
  String([...new Set(a)].map(String).sort()) === String([...new Set(b)].map(String).sort());

/** The truth calls every client by a letter, and the page numbers its terminals. */
export function letterOf(name: string): string {
  return name === "etcdctl" ? "A" : name.replace(/^t(\d)$/, (_, n: string) => "ABCD"[Number(n) - 1] ?? name);
}

export const idOf = (name: string): string => `c${letterOf(name).charCodeAt(0) - "A".charCodeAt(0) + 1}`;

export const sentencesIn = (line: string): string[] => line.split(/\.(?: |$)| · /).filter(Boolean);

/**
 * The lists that this browser keeps, with their verdicts. A list's key is made from its challenge and its text, so that
 * no tab overwrites the class of another.
 */
import * as v from "valibot";
import { ENGINE_VERSION } from "../../../engine/index.ts";
import { fingerprintOf, type NamedChallenge } from "../../shared/challenge/file.ts";
import { readStored, removeStored, storedKeys, writeStored } from "../../shared/storage.ts";
import type { Verdict } from "./verdict.ts";

const PREFIX = "lockstep.marking.";

const StoredVerdict = v.object({
  outcome: v.picklist(["solved", "unsolved"]),
  faults: v.optional(v.number()),
  reason: v.optional(v.object({ en: v.string(), "zh-CN": v.string() })),
});

const StoredList = v.object({
  text: v.string(),
  title: v.string(),
  savedAt: v.number(),
  /** False for text that was only pasted. */
  isMarked: v.boolean(),
  engine: v.number(),
  verdicts: v.fallback(v.record(v.string(), StoredVerdict), {}),
});

export interface KeptList {
  readonly key: string;
  readonly text: string;
  /** The first names, or the start of the text. */
  readonly title: string;
  readonly savedAt: number;
  readonly isMarked: boolean;
  readonly verdicts: ReadonlyMap<string, Verdict>;
}

export const prefixOf = ({ source }: NamedChallenge): string =>
  `${PREFIX}${typeof source === "string" ? source : fingerprintOf(source)}.`;

/** Newest first. Another engine may judge differently, so its verdicts are left out. */
export function keptLists(prefix: string): KeptList[] {
  const lists = storedKeys("localStorage", prefix).flatMap((key) => {
    const parsed = v.safeParse(StoredList, readStored("localStorage", key));
    if (!parsed.success) return [];
    const { engine, verdicts, ...list } = parsed.output;
    const entries = Object.entries(engine === ENGINE_VERSION ? verdicts : {});
    return { ...list, key, verdicts: new Map(entries.map(([answer, verdict]) => [answer, verdictOf(verdict)])) };
  });
  return lists.toSorted((a, b) => b.savedAt - a.savedAt);
}

function verdictOf({ outcome, faults, reason }: v.InferOutput<typeof StoredVerdict>): Verdict {
  return { outcome, ...(faults !== undefined && { faults }), ...(reason && { reason: (lang) => reason[lang] }) };
}

/** @returns false if storage is blocked or full */
export function keepList({ key, verdicts, ...list }: KeptList): boolean {
  const worded = Array.from(verdicts, ([answer, { reason, ...verdict }]) => [
    answer,
    { ...verdict, reason: reason && { en: reason("en"), "zh-CN": reason("zh-CN") } },
  ]);
  return writeStored("localStorage", key, { ...list, engine: ENGINE_VERSION, verdicts: Object.fromEntries(worded) });
}

/** Of all challenges. */
export const countKeptLists = (): number => storedKeys("localStorage", PREFIX).length;

export function deleteAllLists(): void {
  for (const key of storedKeys("localStorage", PREFIX)) removeStored("localStorage", key);
}

/** A case's description is only a sentence or two, so the search also indexes what other pages say about the case. */
import { COMPARISONS } from "../../../engine/api/lock-labs.ts";
import type { CaseOutcome } from "../../../engine/api/catalogue.ts";
import type { StoryScript } from "../../../engine/api/replay.ts";
import { RULE_CASES } from "../../../engine/api/rule-cases.ts";
import { CHINESE, ENGLISH } from "./messages.tsx";

const translationsOf = (key: string): string[] => [ENGLISH, CHINESE].flatMap(({ sandbox }) => sandbox.find(key) ?? []);

const ruleKeysOf = (id: string): string[] =>
  RULE_CASES.filter((one) => one.id === id).map(({ rule }) => `broken.${rule}`);

/** The labels of the stories' links to the case, and the names of its comparisons and of the Raft rule that it breaks. */
export function aliasesOf(id: string, scripts: readonly Pick<StoryScript, "cases">[]): string[] {
  const comparisons = COMPARISONS.filter(({ stories }) => stories.includes(id)).map((one) => `lab.compare.${one.id}`);
  const labels = scripts.flatMap(({ cases }) => cases?.[id] ?? []);
  return [...new Set([...labels, ...[...ruleKeysOf(id), ...comparisons].flatMap(translationsOf)])];
}

/** The description of the case's lock or Raft rule. */
export function backgroundOf({ id, program }: Pick<CaseOutcome, "id" | "program">): string[] {
  const keys = program === null ? ruleKeysOf(id) : [`lab.system.${program.lock}`];
  return keys.flatMap((key) => translationsOf(`${key}.about`));
}

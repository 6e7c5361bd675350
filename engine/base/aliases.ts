/**
 * Deprecated names in stories, locks, programs and commands. Their authors may still use these, so each registry passes
 * its entries through `standardize`, and the rest of the engine sees only the standard names.
 *
 * The types that accept them are at the documented import paths.
 */

type Names = Readonly<Record<string, string>>;

/** The aliases of one kind of object. */
interface Aliases {
  /** Standard field names, by alias. */
  readonly fields?: Names;
  /** For each string field: its standard values, by alias. */
  readonly values?: Readonly<Record<string, Names>>;
  /** Values for required fields that the deprecated form does not have. */
  readonly defaults?: object;
  /** The aliases of nested objects, by field. "*" matches every key of a record. */
  readonly nested?: Readonly<Record<string, Aliases>>;
}

export const EXPECTATION_TYPES = {
  apart: "no-overlap-between",
  knows: "variable",
  learned: "variable-set",
  "known-in-all": "variable-sum",
  "know-the-same": "same-variable",
  told: "watch-events",
  "really-holds": "final-holder",
  "value-of": "last-writer",
  "writes-taken": "writes-accepted",
} as const;

export const ACTION_ALIASES: Aliases = {
  values: { do: { lose: "drop", keep: "delay" } },
  nested: { message: { fields: { words: "request" } } },
};

export const STEP_ALIASES: Aliases = { fields: { deed: "action" }, nested: { action: ACTION_ALIASES } };

export const LAB_CASE_ALIASES: Aliases = {
  nested: { steps: STEP_ALIASES, expect: { fields: { says: "type" }, values: { type: EXPECTATION_TYPES } } },
};

const SCENE_ALIASES: Aliases = {
  fields: { words: "text", says: "claims", offer: "chapter", future: "branch" },
  nested: { chapter: { fields: { term: "topic", headingSays: "headingClaims" }, defaults: { headingClaims: [] } } },
};

export const STORY_ALIASES: Aliases = {
  fields: { futures: "branches" },
  nested: {
    steps: STEP_ALIASES,
    branches: { nested: { "*": STEP_ALIASES } },
    reruns: { nested: { "*": { nested: { steps: STEP_ALIASES } } } },
    script: {
      fields: { part: "category", term: "topic", titleSays: "titleClaims" },
      defaults: { titleClaims: [] },
      nested: { scenes: SCENE_ALIASES, staging: { nested: { lines: { fields: { words: "text" } } } } },
    },
  },
};

const VARIANT_ALIASES: Aliases = {
  fields: {
    promises: "guarantees",
    campaign: "fuzz",
    campaignSetups: "fuzzSetups",
    campaignServers: "fuzzServers",
    looksAt: "observes",
    sees: "observedVariable",
  },
};

export const LOCK_ALIASES: Aliases = {
  fields: { prize: "goal", campaign: "fuzz", savedBy: "fixedBy", prepared: "initStatements" },
  nested: { variants: { nested: { "*": VARIANT_ALIASES } } },
};

export const PROGRAM_ALIASES: Aliases = { fields: { knows: "variables" } };

export const COMMAND_ALIASES = { fields: { carryOut: "execute", storms: "generators", words: "strings" } } as const;

/**
 * Returns a copy of an object, or of each object in an array, with standard names. If a field is present under both
 * names, the alias wins: the standard name then comes from a built-in object that the author spread and overrode.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names the type that its aliases produce
export function standardize<Standard>(input: object, aliases: Aliases): Standard {
  if (Array.isArray(input)) return input.map((item) => standardize(item, aliases)) as Standard;
  const { fields = {}, values = {}, defaults, nested = {} } = aliases;
  const result: Record<string, unknown> = { ...defaults, ...input };
  for (const [alias, name] of Object.entries(fields)) {
    if (!(alias in result)) continue;
    result[name] = result[alias];
    delete result[alias];
  }
  for (const [name, value] of Object.entries(result)) {
    const inner = nested["*"] ?? nested[name];
    if (typeof value === "string") result[name] = values[name]?.[value] ?? value;
    else if (inner && typeof value === "object" && value !== null) result[name] = standardize(value, inner);
  }
  return result as Standard;
}

/**
 * Every deprecated name type-checks at its documented path, and means the same as its standard name.
 * scripts/check/tutorials.test.mjs checks that the registries apply the aliases.
 */
import { expect, expectTypeOf, it } from "vitest";
import { LAB_CASE_ALIASES, LOCK_ALIASES, standardize, STORY_ALIASES } from "../../engine/base/aliases.ts";
import { LAB_CASES } from "../../engine/labs/all-cases.ts";
import type { Lock, LockDefinition } from "../../engine/labs/lock.ts";
import { oracle } from "../../engine/labs/locks/redis-token/oracle.ts";
import { truth } from "../../engine/labs/locks/redis-token/truth.ts";
import { anyProgram, type CommonLocals, NEW_LOCALS, type Program } from "../../engine/labs/program.ts";
import { A, at, B, doing, fairLab, who } from "../../engine/labs/stories/parts.ts";
import type * as StandardLab from "../../engine/labs/story-data.ts";
import type { RuleCase, RuleStory } from "../../engine/scenario/stories/story.ts";
import type { LabCase, LabStory, StoryStep } from "../../engine/labs/story.ts";
import { variantOf } from "../../engine/labs/variant.ts";
import { rerunCommands } from "../../engine/scenario/rerun.ts";
import { retell } from "../../engine/scenario/retell.ts";
import { labPlot } from "../../engine/story/scripts/locks/parts.ts";
import type { ScriptedStory as StandardStory } from "../../engine/story/story-data.ts";
import type { ScriptedStory } from "../../engine/story/story.ts";

const lab = fairLab("published", [who(0), who(1)]);
const OLD_STEPS: readonly StoryStep[] = [
  { when: { at: 1 }, deed: { do: "lose", message: { from: A, words: "KV/Put" } } },
  { when: { at: 2 }, deed: { do: "keep", message: { from: A, words: "KV/Put", answer: true }, until: 3 } },
  { when: { at: 4 }, deed: { do: "command", command: { type: "heal" } } },
  doing(5, { do: "lose", message: { from: B, words: "KV/Put" } }),
];
const STEPS = [
  doing(1, { do: "drop", message: { from: A, request: "KV/Put" } }),
  doing(2, { do: "delay", message: { from: A, request: "KV/Put", answer: true }, until: 3 }),
  at(4, { type: "heal" }),
  doing(5, { do: "drop", message: { from: B, request: "KV/Put" } }),
];

it("standardizes a lock story's steps and expectations", () => {
  const base = { id: "mine", lab, seed: 1, endsAt: 9 };
  const old: LabStory = {
    ...base,
    steps: OLD_STEPS,
    expect: [
      { says: "no-overlap" },
      { says: "apart", clients: [A, B] },
      { says: "knows", client: A, name: "told", value: "knows" },
      { says: "learned", client: A, name: "x", value: "1", within: [0, 1] },
      { says: "known-in-all", name: "x", sum: 1 },
      { says: "know-the-same", clients: [A, B], name: "x" },
      { says: "told", what: "PUT", count: 1 },
      { says: "really-holds", client: null },
      { says: "value-of", client: A },
      { says: "writes-taken", client: A, count: 1 },
    ],
  };
  expect(standardize(old, LAB_CASE_ALIASES)).toStrictEqual({
    ...base,
    steps: STEPS,
    expect: [
      { type: "no-overlap" },
      { type: "no-overlap-between", clients: [A, B] },
      { type: "variable", client: A, name: "told", value: "knows" },
      { type: "variable-set", client: A, name: "x", value: "1", within: [0, 1] },
      { type: "variable-sum", name: "x", sum: 1 },
      { type: "same-variable", clients: [A, B], name: "x" },
      { type: "watch-events", what: "PUT", count: 1 },
      { type: "final-holder", client: null },
      { type: "last-writer", client: A },
      { type: "writes-accepted", client: A, count: 1 },
    ],
  } satisfies LabStory);
});

it("leaves standard names unchanged", () => {
  expect(standardize(LAB_CASES, LAB_CASE_ALIASES)).toStrictEqual(LAB_CASES);
});

it("standardizes a scripted story, but not the names of its branches", () => {
  const [text, topic, title] = [
    ["Text", "正文"],
    ["Topic", "主题"],
    ["Title", "标题"],
  ] as const;
  const claims = [{ is: "overlap" }] as const;
  const script = { title, poster: 1, speed: 1 };
  const scene = { when: 0, title, show: "lock" } as const;
  const chapter = { label: title, heading: title };
  const plot = labPlot(lab, 9, OLD_STEPS);
  const old: ScriptedStory = {
    ...plot,
    id: "mine",
    steps: OLD_STEPS,
    futures: { deed: OLD_STEPS },
    reruns: { other: { ...plot, steps: OLD_STEPS } },
    script: {
      ...script,
      part: "lock",
      term: topic,
      staging: { lines: [{ words: text, steps: ["work"] }] },
      scenes: [
        { ...scene, words: text, says: claims, offer: { ...chapter, term: topic }, future: "deed" },
        { ...scene, words: text, says: [], offer: { ...chapter, term: topic, headingSays: claims } },
      ],
    },
  };
  expect(standardize(old, STORY_ALIASES)).toStrictEqual({
    ...labPlot(lab, 9, STEPS),
    id: "mine",
    branches: { deed: STEPS },
    reruns: { other: plot },
    script: {
      ...script,
      category: "lock",
      topic,
      titleClaims: [],
      staging: { lines: [{ text, steps: ["work"] }] },
      scenes: [
        { ...scene, text, claims, chapter: { ...chapter, topic, headingClaims: [] }, branch: "deed" },
        { ...scene, text, claims: [], chapter: { ...chapter, topic, headingClaims: claims } },
      ],
    },
  } satisfies StandardStory);
  expect(standardize({ script: { titleSays: claims } }, STORY_ALIASES)).toEqual({ script: { titleClaims: claims } });
});

it("standardizes a lock and its variants", () => {
  const base = { id: "mine", system: "redis", servers: 1, params: {}, fields: [] } as const;
  const old: Lock = {
    ...base,
    prize: "lead",
    campaign: { servers: [1, 3] },
    savedBy: { expired: "fenced" },
    prepared: ["SELECT 1"],
    variants: {
      published: { promises: ["fencing"], campaign: { rounds: 2 }, campaignSetups: [{}], campaignServers: [1, 1] },
      observer: { looksAt: "published", sees: "holder" },
    },
  };
  expect(standardize(old, LOCK_ALIASES)).toStrictEqual({
    ...base,
    goal: "lead",
    fuzz: { servers: [1, 3] },
    fixedBy: { expired: "fenced" },
    initStatements: ["SELECT 1"],
    variants: {
      published: { guarantees: ["fencing"], fuzz: { rounds: 2 }, fuzzSetups: [{}], fuzzServers: [1, 1] },
      observer: { observes: "published", observedVariable: "holder" },
    },
  } satisfies LockDefinition);
});

it("lets a program's variant override its variables under either name", () => {
  const base = { id: "mine", threads: { main: "work" }, begin: () => NEW_LOCALS, steps: {} };
  const [inherited, own] = [() => ({ from: "base" }), () => ({ from: "variant" })];
  const programs: Program<CommonLocals, object>[] = [
    { ...base, knows: inherited },
    { ...base, variables: inherited },
  ];
  for (const program of programs) {
    expect(anyProgram(program)).toStrictEqual({ ...base, variables: inherited });
    expect(anyProgram(variantOf(program, { id: "other" })).variables).toBe(inherited);
    expect(anyProgram(variantOf(program, { id: "other", knows: own })).variables).toBe(own);
    expect(anyProgram(variantOf(program, { id: "other", variables: own })).variables).toBe(own);
  }
});

it("exports functions and types under their deprecated names", () => {
  expectTypeOf<[LabStory, StandardLab.LabStory, RuleStory]>().toEqualTypeOf<[LabCase, StandardLab.LabCase, RuleCase]>();
  expect(truth).toBe(oracle);
  expect(retell).toBe(rerunCommands);
});

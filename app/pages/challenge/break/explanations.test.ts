import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import {
  actionsOf,
  type BreakChallenge,
  type Move,
  ruleOutcome,
  withRulesOn,
} from "../../../../engine/api/challenge.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { recordReplay } from "../../../../engine/story/record-replay.ts";
import { languageOf } from "../../../i18n/language.ts";
import { parseChallenge } from "../../../shared/challenge/file.ts";
import { explainFreshRead, explainKeptEntry } from "./explanations.ts";

const EN = languageOf("en");

/** A released file never changes. */
function released(id: string): BreakChallenge {
  const parsed = parseChallenge(JSON.parse(readFileSync(`e2e/stored/runtime-1/challenges/${id}.json`, "utf8")));
  if (!parsed.ok || parsed.value.kind !== "break") throw new Error(id);
  return parsed.value;
}

function runOf(challenge: BreakChallenge, moves: readonly Move[] = challenge.solution ?? []) {
  const actions = actionsOf(challenge, moves);
  if (!Array.isArray(actions)) throw new Error(actions.why);
  return recordReplay(ALL_SYSTEMS, { ...challenge.plot, hasProtocol: true }, actions);
}

it.each([
  ["two-leaders", { note: { process: "n2", figures: { rule: "one-vote-a-term" } } }],
  ["read-too-early", { note: { process: "n2", what: "read-index-waits" } }],
  ["stage-figure-8", { withheld: { by: "n1", label: "x=1", term: 1, inTerm: 3 } }],
])("finds where the rule stops the solution of %s", (id, outcome) => {
  const challenge = released(id);
  const on = runOf(withRulesOn(challenge));
  expect(on.broken).toBeUndefined();
  expect(ruleOutcome(challenge, runOf(challenge), on)).toMatchObject(outcome);
});

it("explains a kept entry once its rival is committed", () => {
  const replay = runOf(released("stage-figure-8"));
  expect(explainKeptEntry(replay, 2_000_000, EN)).toBeNull();
  expect(explainKeptEntry(replay, replay.endsAt, EN)).toMatch(/^n3 had already committed x=1.*x=2.*1 of 3 logs/);
});

it("explains an early read only if it has returned a fresh value", () => {
  const challenge = released("read-too-early");
  const stale = runOf(challenge);
  expect(explainFreshRead(stale, stale.endsAt, EN)).toBeNull();
  const write = { at: 0, do: "write", on: "n1" };
  const next = (what: string, moves: readonly Move[]) => {
    const note = runOf(challenge, moves).protocol?.notes.find((one) => one.at > 0 && one.what === what);
    return { at: ((note?.at ?? 0) + 1) / 1e6, on: String(note?.process) };
  };
  const isolate = { ...next("committed", [write]), do: "isolate" };
  const fresh = runOf(challenge, [write, isolate, { ...next("became-leader", [write, isolate]), do: "read" }]);
  expect(explainFreshRead(fresh, fresh.broken?.at ?? 0, EN)).toBeNull();
  expect(explainFreshRead(fresh, fresh.endsAt, EN)).toContain("still returned “x=1”");
});

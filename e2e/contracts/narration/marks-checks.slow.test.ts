/** The marks of slow faults agree with the members under each of those faults, and their contract finds planted mistakes. */
import { beforeAll, expect, it } from "vitest";
import { loadLang } from "../../../app/i18n/language.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { STATES } from "../../fixtures/states.ts";
import { markClaims } from "./stack/marks.ts";
import { shownIn } from "./stack/shown.ts";
import { Truth } from "./stack/truth.ts";

beforeAll(() => loadLang("en"));

async function momentAfter(script: string) {
  const [settings = "", ...lines] = script.split("; ");
  const scripted = new ScriptedRun(settings);
  const truth = new Truth(scripted.run);
  for (const line of lines) await scripted.do(line);
  await truth.read();
  return { shown: shownIn(scripted.view), truth };
}

const ETCD = "run etcd services=off; at 6";
const BEHIND = `${ETCD}; cut n1 n2 n3; type put a 1 --endpoints=n2:2379; at 6.5`;

// Each picture is first judged by its own run, and then by one in which its marks would be false.
it.each([
  [
    STATES["slow-disk"],
    `${ETCD}; type put a 1; at 6.9`,
    ["n2 waits for an fsync", "n2 sends nothing", "an entry of n2 is received"],
  ],
  [`${ETCD}; at 6.9`, STATES["slow-disk"], ["n2 has no slow fsync"]],
  [
    STATES["bad-links"],
    `${ETCD}; cut-one-way n1 n2; at 6.5`,
    ["n1 can’t hear n2", "the strand from n1 to n2 has an arrowhead", "n2 → n3: 300 ms"],
  ],
  [`${ETCD}; crash n3; at 7`, `${ETCD}; at 7`, ["2 of 3 voters answer, 2 needed"]],
  [`${ETCD}; at 7`, `${ETCD}; crash n3; at 7`, ["every voter answers"]],
  [STATES.replacing, `${ETCD}; at 14`, ["n3 is removed", "n4 has not started"]],
  [STATES.learning, STATES.replacing, ["n4 is a learner"]],
  [BEHIND, `${ETCD}; at 6.5`, ["n1 has not received 1"]],
])("%s", async (script, other, mistakes) => {
  const [{ shown, truth }, { truth: wrong }] = [await momentAfter(script), await momentAfter(other)];
  const falseIn = (known: Truth) =>
    markClaims(shown, known).flatMap(([text, isTrue]) => (isTrue ? [] : text.replaceAll(/\s/g, " ")));
  expect(falseIn(truth)).toEqual([]);
  expect(falseIn(wrong)).toEqual(expect.arrayContaining(mistakes));
});

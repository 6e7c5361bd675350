/** A program that does not add one to the counter is told so, and no stale write is blamed. */
import { expect, it } from "vitest";
import { CHALLENGE_FILES } from "../../../../engine/api/challenge.ts";
import { diagnosisOf, failureIn } from "../../../../engine/api/fault-search.ts";
import { labRunConfig } from "../../../../engine/api/lock-labs.ts";
import { labOfText } from "../../../../engine/guest/testing.ts";
import { present, SECOND } from "../../../../engine/index.ts";
import { Run } from "../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { runTrial } from "../../../../engine/verify/search/lab/trial.ts";
import { searchOf } from "../../../../engine/verify/search/testing.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { lockHeadline } from "../../../views/picture/headline/lock-headline.ts";
import { describeRun } from "../../../views/report/describe.ts";
import { mistakeText } from "../../../views/report/diagnosis-text.ts";

await loadLang("en");
const { solution } = CHALLENGE_FILES.get("no-expiry") as unknown as { readonly solution: string[] };

it.each([
  ["n + 7", "A", 0, 7],
  ["n", "A", 0, 0],
  ["1", "C", 1, 1],
])("a write of %s is not called stale", { timeout: 60_000 }, async (written, who, before, wrote) => {
  const lab = labOfText(solution.join("\n").replace("n + 1", written));
  const run = new Run({ seed: 1, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
  while (run.position.at < 30 * SECOND) await run.advance(30 * SECOND);
  const view = applyDelta(EMPTY_MIRROR, run.keyframe());
  expect(lockHeadline(view, languageOf("en")).title).toBe(`${who} wrote ${wrote} to a counter that held ${before}`);
  expect(view.lab?.resource?.lostUpdates).toBe(0);

  const { mistakes } = diagnosisOf({ plan: searchOf(lab).plan, jobs: [], isRunning: true });
  const mistake = present(mistakes[0], "a mistake");
  expect([mistakes.length, mistake.line]).toEqual([1, 18]);
  expect(mistakeText(mistake, "en")).toMatchObject({
    title: "A write does not add one to the counter",
    message: expect.not.stringContaining("lost"),
  });
  const trial = runTrial(ALL_SYSTEMS, mistake.run.trial);
  expect(describeRun(trial, failureIn(trial, "stale-write"), "en")[1]).toContain(`writes ${wrote} over ${before}, `);
});

/** Checks each answer's claims against the run that its page shows. */
import { describe, expect, it } from "vitest";
import { replayOf } from "../../../scripts/test/replays.ts";
import { present } from "../../base/assert.ts";
import { A } from "../../labs/cases/parts.ts";
import { NARRATED_STORIES } from "../catalog.ts";
import { chapterOf } from "../chapter.ts";
import { always, never, type SceneClaim, temporalOf, violatedAt, witnessedAt } from "../claims.ts";
import { SLIDERS } from "../sliders/index.ts";
import { any, holdsAt, not } from "../facts.ts";
import { unrecordedIn } from "../../../e2e/fixtures/unrecorded.ts";
import type { Replay, TimeSpan } from "../replay.ts";
import { confirmed, LEADERLESS } from "../scripts/facts.ts";
import { solveChapter } from "../solved.ts";
import { QUESTIONS } from "./index.ts";
import type { Question } from "./question.ts";

type Run = Question["run"];

const storyNamed = (story: string) =>
  present(
    NARRATED_STORIES.find(({ id }) => id === story),
    story,
  );
const sliderNamed = (control: string) =>
  present(
    SLIDERS.find(({ name }) => name === control),
    control,
  );

/** An event must come before the reader stops watching. An invariant must hold up to `tailTo`, which is later. */
function shownBy(run: Run): { replay: Replay; span: TimeSpan; tailTo: number } {
  if ("control" in run) {
    const replay = replayOf(sliderNamed(run.control).plot(run.value));
    return { replay, span: { from: 0, to: replay.endsAt }, tailTo: replay.endsAt };
  }
  const story = storyNamed(run.story);
  const first = present(chapterOf(story.script, run.scene - 1)[0], "the chapter");
  const { replay, chapter } = solveChapter(replayOf, story, first);
  const scene = chapter.scenes.find(({ index }) => index === run.scene - 1);
  return { replay, span: { from: present(scene, "the scene").from, to: chapter.to }, tailTo: chapter.tailTo };
}

/** Every value of the same slider, or every scene of the same story. */
function variantsOf(run: Run): Run[] {
  if ("control" in run) return sliderNamed(run.control).values.map((value) => ({ ...run, value }));
  return storyNamed(run.story).script.scenes.map((_, i) => ({ ...run, scene: i + 1 }));
}

function holdsIn(claim: SceneClaim, run: Run): boolean {
  const { replay, span, tailTo } = shownBy(run);
  return witnessedAt([claim], replay, span) !== null && violatedAt([claim], replay, { ...span, to: tailTo }) === null;
}

/** An event must not have happened before the run starts, and an invariant must be violated by a variant of the run. */
function canFail(claim: SceneClaim, run: Run): boolean {
  const { is, predicate } = temporalOf(claim);
  if (is === "eventually") return !holdsAt(predicate, shownBy(run).replay, 0);
  return variantsOf(run).some((variant) => !holdsIn(claim, variant));
}

function verdictOn(claim: SceneClaim, run: Run): string {
  if (unrecordedIn(temporalOf(claim).predicate, shownBy(run).replay).length > 0) return "not recorded";
  if (!holdsIn(claim, run)) return "false";
  return canFail(claim, run) ? "holds" : "cannot fail";
}

describe.each(QUESTIONS)("$id", ({ id, answer, run, claims }) => {
  it("is shown by its run", () => {
    expect(variantsOf(run)).toContainEqual(run);
    expect(claims).not.toEqual([]);
    for (const claim of claims) expect.soft(verdictOn(claim, run), JSON.stringify(claim)).toBe("holds");
  }, 60_000);

  it("has its own URL, and two sentences in each language", () => {
    expect(QUESTIONS.filter((other) => other.id === id)).toHaveLength(1);
    expect(answer[0].match(/\.(?: |$)/g)).toHaveLength(2);
    expect(answer[1].match(/。/g)).toHaveLength(2);
  });
});

it.each<[string, SceneClaim]>([
  ["false", confirmed("x")],
  ["false", never(LEADERLESS)],
  ["not recorded", never({ is: "holds", who: A })],
  ["cannot fail", never(confirmed("a value that nobody writes"))],
  ["cannot fail", not(confirmed("x"))],
  ["cannot fail", always(any(LEADERLESS, not(LEADERLESS)))],
])("a claim is rejected as %s: %j", (verdict, claim) => {
  expect(verdictOn(claim, { story: "log-replication", scene: 6 })).toBe(verdict);
});

/** A solution link that a student has handed in stays accepted, and an author's challenge file stays valid. */
import { assert, expect, it } from "vitest";
import { builtIn, submissionIn } from "../../app/shared/challenge/open.ts";
import { parseChallenge } from "../../app/shared/challenge/file.ts";
import { labOfRepair } from "../../app/shared/challenge/fix-file.ts";
import {
  actionsOf,
  type BreakChallenge,
  faultsToSearch,
  type FixChallenge,
  judgeRepair,
  type Move,
  type Repair,
  revisionsOf,
  goalTimes,
} from "../../engine/api/challenge.ts";
import { labOfText } from "../../engine/guest/testing.ts";
import { resultsOf, searchOf } from "../../engine/verify/search/testing.ts";
import { replayOf } from "../../scripts/test/replays.ts";
import { RELEASED_CHALLENGES, storedLink, storedText } from "./stored.ts";

function expectToBreak(challenge: BreakChallenge, moves: readonly Move[]): void {
  const actions = actionsOf(challenge, moves);
  assert(Array.isArray(actions), JSON.stringify(actions));
  const replay = replayOf(challenge.plot, actions);
  expect(replay.userActions).toHaveLength(moves.length);
  expect(goalTimes(challenge, replay)).toHaveLength(challenge.goals.length);
}

function expectToFix(challenge: FixChallenge, repair: Repair): void {
  const { subject } = challenge;
  const lab = "lab" in subject ? labOfRepair(subject, repair as number[]) : labOfText(repair as string);
  const results = resultsOf(searchOf(lab, { only: faultsToSearch(challenge) }));
  expect(judgeRepair(challenge, results).isSolved).toBe(true);
}

const LINKS = ["break-it-solved", "fix-it-solved", ...RELEASED_CHALLENGES.map((id) => `solutions/${id}`)];

it("every released challenge has a solution link", () => expect(RELEASED_CHALLENGES).toHaveLength(16));

it.each(LINKS)("%s is accepted", { timeout: 180_000 }, (name) => {
  const { searchParams, hash } = new URL(storedLink(name), "https://a.example");
  const opened = builtIn(searchParams.get("challenge") ?? "");
  assert(opened.ok);
  const submission = submissionIn(hash, opened.value);
  assert(submission?.ok);
  const { answer, judge, isEarlier } = submission.value;
  const { challenge } = judge;
  expect(isEarlier).toBe(challenge.kind === "break");
  if (challenge.kind === "break") expectToBreak(challenge, answer as Move[]);
  else expectToFix(challenge, answer as Repair);
});

it.each(RELEASED_CHALLENGES)("the released file of %s is valid, and is its first revision", (id) => {
  expect(revisionsOf(id)[0]).toEqual(JSON.parse(storedText(`challenges/${id}.json`)));
  expect(parseChallenge(JSON.parse(storedText(`challenges/${id}.json`)))).toMatchObject({ ok: true });
});

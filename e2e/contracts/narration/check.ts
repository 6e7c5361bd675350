/** Checks a story's narration against the oracle, without using the code that places scenes or monitors claims. */
import type { ReplayPlayer } from "../../../app/playback/replay/replay-player.ts";
import { isAnsweredWrongly, type ReplayState } from "../../../app/playback/replay/state.ts";
import type { Micros } from "../../../engine/index.ts";
import {
  instantsOf,
  type Localized,
  type Replay,
  type ShownScene,
  type StoryScript,
} from "../../../engine/api/replay.ts";
import type { SceneClaim } from "../../../engine/story/claims.ts";
import { unrecordedIn } from "../../fixtures/unrecorded.ts";
import { HEADING_PHRASES, isTrue, OUTCOMES, PHRASES } from "./evaluate.ts";
import { type Snapshot, snapshotsOf } from "./oracle.ts";

type Test = (state: Snapshot, at: Micros) => boolean;

interface Statement {
  readonly name: string;
  readonly is: string;
  readonly test: Test;
}

/** One line for each false sentence or wrong verdict. */
export function problemsOf({
  story,
  plot,
  state: narration,
}: Pick<ReplayPlayer, "story" | "plot" | "state">): string[] {
  const { replay, chapter } = narration;
  const snapshots = snapshotsOf(plot, replay.userActions, replay.endsAt);
  const arrivals = replay.messages.flatMap(({ kind, at, duration }) => (kind === "heartbeat" ? [] : at + duration));
  const times = [...new Set([...snapshots.map(({ at }) => at), ...instantsOf(replay), ...arrivals])].sort(
    (a, b) => a - b,
  );
  /** The results of a test at `from`, and at every later change before `to`. */
  const results = (test: Test, from: Micros, to: Micros): boolean[] =>
    [from, ...times.filter((at) => from < at && at < to)].map((at) =>
      test(snapshots.findLast((one) => one.at <= at) ?? (snapshots[0] as Snapshot), at),
    );
  const sentences = chapter.scenes.flatMap((scene, i) => {
    // A turn's premises last until the user answers it. What a scene announces must happen before the chapter ends.
    const end = i === chapter.scenes.length - 1 ? scene.to + 1 : scene.to;
    const shownUntil = Math.min(end, scene.turn?.doneBy?.at ?? end);
    return statementsOf(scene, story.script, narration).flatMap(({ name, is, test }) => {
      const values = results(test, scene.from, is === "eventually" ? chapter.to + 1 : shownUntil);
      return isMet(is, values) ? [] : `“${scene.title[0]} ${scene.text[0]}” at ${scene.from}: not ${is} ${name}`;
    });
  });
  // The title of an unchanged run may announce the outcome of its turn.
  const headings = (replay.userActions.length === 0 ? [] : [chapter.title, chapter.heading]).flatMap((text) =>
    headingStatementsOf(text, story.script, replay).flatMap(({ name, is, test }) =>
      isMet(is, results(test, 0, chapter.to + 1)) ? [] : `The heading “${text[0]}”: not ${is} ${name}`,
    ),
  );
  const turns = chapter.scenes.flatMap(({ turn, from }) => {
    const outcome = OUTCOMES[story.id];
    if (turn === undefined) return [];
    if (outcome === undefined) return "The test does not know this story's outcome.";
    const hasUserActions = replay.userActions.some(({ at }) => at > from);
    if (turn.doneAt !== null)
      return turn.doneAt <= chapter.to && results(outcome, turn.doneAt, 0)[0]
        ? []
        : "The turn is done without its outcome.";
    if (results(outcome, from, replay.endsAt).includes(true))
      return "The outcome is reached, and the turn is not done.";
    return hasUserActions === isAnsweredWrongly(narration) ? [] : "A wrong answer gets no retry.";
  });
  const isCovered =
    replay.userActions.every(({ at }) => chapter.from <= at && at <= chapter.to) &&
    narration.timeScale.every(({ from, to, lasts }) => lasts > 0 && to >= from);
  return [...sentences, ...headings, ...turns, ...(isCovered ? [] : ["The timeline does not cover the actions."])];
}

function isMet(is: string, values: readonly boolean[]): boolean {
  return is === "eventually" ? values.includes(true) : !values.includes(is === "never");
}

/** A claim about data that the replay omits is a problem too, whatever its value. */
function declaredIn(claims: readonly SceneClaim[], replay: Replay): Statement[] {
  return claims.map((claim) => {
    const { is, predicate } = "predicate" in claim ? claim : { is: "eventually", predicate: claim };
    const name = JSON.stringify(predicate);
    if (unrecordedIn(predicate, replay).length > 0)
      return { name: `recorded ${name}`, is: "always", test: () => false };
    return { name, is, test: (state, at) => isTrue(predicate, state, replay, at) };
  });
}

function phrasesIn(text: string, phrases: typeof PHRASES): Statement[] {
  return phrases.flatMap(([pattern, is, means]) => {
    const [phrase, ...groups] = pattern.exec(text) ?? [];
    const test: Test = (state) => means(state, ...groups);
    return phrase === undefined ? [] : { name: `“${phrase}”`, is, test };
  });
}

function headingStatementsOf(
  [text]: Localized,
  { title, titleClaims, scenes }: StoryScript,
  replay: Replay,
): Statement[] {
  const offer = scenes.find((scene) => scene.chapter?.heading[0] === text)?.chapter;
  const claims = text === title[0] ? titleClaims : (offer?.headingClaims ?? []);
  return [...declaredIn(claims, replay), ...phrasesIn(text.replaceAll("\n", " "), HEADING_PHRASES)];
}

function statementsOf(
  { index, claims: own, title, text }: ShownScene,
  { scenes }: StoryScript,
  { replay }: ReplayState,
) {
  const claims: readonly SceneClaim[] = index === null ? own : (scenes[index]?.claims ?? []);
  const [declared, read] = [declaredIn(claims, replay), phrasesIn(`${title[0]} ${text[0]}`, PHRASES)];
  const isWhole = claims.length > 0 && !/[{…]|undefined|null/.test([...title, ...text].join(" "));
  return [...declared, ...read, ...(isWhole ? [] : [{ name: "complete", is: "always", test: () => false }])];
}

/** A "Break it" challenge, on the site or in an embed. */
import { costOf, heldFor } from "../../../../engine/challenge.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { useStoryStrings } from "../../../views/story/messages.ts";
import { Stage } from "../../../views/story/stage/stage.tsx";
import { formatInstant } from "../../../views/story/strings.ts";
import css from "../challenge.module.css";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import { Brief, Checklist, type GoalRow, Help, Solved, type Surroundings } from "../parts.tsx";
import { Actions, bestKnown, Faults } from "./actions.tsx";
import { evidenceOf } from "./evidence.ts";
import { Transport } from "./transport.tsx";
import { useChallenge, useChallengeValue } from "./use.ts";

export function BreakBoard({ onward, ...brief }: Surroundings) {
  const [messages, player] = [useMessages(CHALLENGE_MESSAGES), useChallenge()];
  const { challenge } = player;
  const isSolved = useChallengeValue((now) => now.isSolved);
  const cost = useChallengeValue(({ taken }) => costOf(challenge, taken));
  const canUndo = useChallengeValue(({ taken }) => taken.length > 0);
  return (
    <main className={css["board"]} data-kind="break">
      <div className={css["side"]}>
        <Brief challenge={challenge} {...brief} />
        <Goals />
        <Faults />
        {isSolved ? (
          <Solved lesson={challenge.lesson} detail={messages.solvedWith(cost, bestKnown(challenge))}>
            {onward}
          </Solved>
        ) : (
          <Actions />
        )}
        <Help hints={challenge.hints}>
          <Button aria-disabled={!canUndo} onClick={() => void (canUndo && player.undo())}>
            {messages.undo}
          </Button>
          <Button onClick={() => void player.restore([], 0)}>{messages.again}</Button>
        </Help>
      </div>
      <div className={css["run"]}>
        <div className={css["stage"]}>
          <Stage />
        </div>
        <Transport />
      </div>
    </main>
  );
}

function Goals() {
  const [messages, strings, player] = [useMessages(CHALLENGE_MESSAGES), useStoryStrings(), useChallenge()];
  const { replay, at: now } = useReplayFrame();
  const { reached, goalTimes } = player;
  const rows = player.challenge.goals.map((goal, i): GoalRow => {
    const { text, when } = goal;
    const at = i < reached ? goalTimes[i] : undefined;
    const held = i === reached && goal.for !== undefined ? heldFor(goal, replay, now) : 0;
    const evidence =
      i > reached
        ? ""
        : held > 0
          ? messages.soFar(formatInstant(strings, held, 2))
          : strings.of(evidenceOf(when, replay, at ?? now));
    return at === undefined
      ? { text: strings.of(text), state: "open", evidence: evidence && messages.notYet + evidence }
      : {
          text: strings.of(text),
          state: "reached",
          evidence: [formatInstant(strings, at, 2), evidence].filter(Boolean).join(" · "),
        };
  });
  return <Checklist rows={rows} />;
}

/** A "Break it" challenge, on the site or in an embed. */
import { type ComponentType, type ReactNode, useRef } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { costOf, heldFor } from "../../../../engine/api/challenge.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Playback } from "../../../playback/playback.ts";
import { PlaybackContext } from "../../../playback/use.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import { TargetChoice } from "../../../views/story/stage/server-click.ts";
import { Stage } from "../../../views/story/stage/stage.tsx";
import { formatInstant } from "../../../views/stage/words/strings.ts";
import layout from "../challenge.module.css";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import { Brief, Checklist, type GoalRow, Help, Solved, type Surroundings } from "../parts.tsx";
import { Actions, bestKnown, Faults, useTargetQuestion } from "./actions.tsx";
import css from "./board.module.css";
import { evidenceOf } from "./evidence.ts";
import { Findings } from "./findings.tsx";
import { BOARD_MESSAGES } from "./messages.ts";
import { RuleOn } from "./rule-on.tsx";
import { TimePanel } from "./time-panel.tsx";
import { useChallenge, useChallengeValue } from "./use.ts";

interface ProviderProps {
  readonly playback: Playback;
  readonly children: ReactNode;
}

interface BoardProps extends Surroundings {
  /** Gives the views the run that is shown. The site's also answers "Why?" about it. */
  readonly Provider?: ComponentType<ProviderProps>;
}

function DefaultProvider({ playback, children }: ProviderProps) {
  return <PlaybackContext value={playback}>{children}</PlaybackContext>;
}

export function BreakBoard({ onward, Provider = DefaultProvider, ...brief }: BoardProps) {
  const [messages, player] = [useMessages(CHALLENGE_MESSAGES), useChallenge()];
  const { challenge } = player;
  const isSolved = useChallengeValue((now) => now.isSolved);
  const cost = useChallengeValue(({ taken }) => costOf(challenge, taken));
  const canUndo = useChallengeValue(({ taken }) => taken.length > 0);
  const boardMessages = useMessages(BOARD_MESSAGES);
  const ruleOn = useStore(player.ruleOn);
  const shown = ruleOn?.player ?? player;
  const { clickOn, ...asking } = useTargetQuestion();
  const opener = useRef<HTMLButtonElement>(null);
  const goBack = (): void => {
    flushSync(() => player.closeRuleOn());
    opener.current?.focus();
  };
  // No cost equals or beats -1, so the text then makes no comparison.
  const detail = messages.solvedWith(cost, bestKnown(challenge) ?? -1);
  return (
    <main className={`${layout["board"]} ${css["board"]}`} data-kind="break">
      <div className={layout["side"]}>
        <Brief challenge={shown.challenge} {...brief} />
        <div className={css["dock"]} data-pinned={isSolved ? undefined : ""}>
          <Provider playback={shown}>
            <Goals />
            <Faults />
          </Provider>
          {!isSolved && <Actions {...asking} />}
        </div>
        {ruleOn && <RuleOn run={ruleOn} onBack={goBack} />}
        {isSolved && !ruleOn && (
          <Solved lesson={challenge.lesson} detail={detail}>
            {onward}
            {challenge.isRuleOff && (
              <Button ref={opener} onClick={() => void player.openRuleOn()}>
                {boardMessages.replay}
              </Button>
            )}
          </Solved>
        )}
        <div className={css["help"]} hidden={ruleOn !== null}>
          <Help hints={challenge.hints}>
            <Button aria-disabled={!canUndo} onClick={() => void (canUndo && player.undo())}>
              {messages.undo}
            </Button>
            <Button onClick={() => void player.restore([], 0)}>{messages.again}</Button>
          </Help>
        </div>
      </div>
      <div className={`${layout["run"]} ${css["run"]}`}>
        <Provider playback={shown}>
          <div className={css["stage"]}>
            <TargetChoice value={clickOn}>
              <Stage />
            </TargetChoice>
          </div>
          <Findings />
          <TimePanel />
        </Provider>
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

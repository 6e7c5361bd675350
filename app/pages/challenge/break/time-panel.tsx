/** Play, step and rewind, the latest event in words, and the lanes with the player's faults. */
import { use, useState } from "react";
import { useStore } from "zustand";
import { offerOf } from "../../../../engine/api/challenge.ts";
import { SECOND } from "../../../../engine/index.ts";
import { narrate } from "../../../../engine/api/narrator.ts";
import { useMessages } from "../../../i18n/store.ts";
import { isOver } from "../../../playback/replay/state.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { useSize } from "../../../shared/ui/use-size.ts";
import { ChallengeMark } from "../../../shared/ui/challenge-mark.tsx";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import { formatInstant } from "../../../views/stage/words/strings.ts";
import { Transport } from "../../../views/story/controls/transport.tsx";
import { Lanes } from "../../../views/story/timeline/lanes.tsx";
import { Playhead, Slider } from "../../../views/story/timeline/playhead.tsx";
import { ticksFor } from "../../../views/live/timeline/scale.ts";
import WhySuggestion from "../../../views/why-button/suggestion.tsx";
import { AskWhyContext } from "../../../views/why-button/why-button.tsx";
import { CourseSolutionContext } from "../course-solution.ts";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import css from "./board.module.css";
import { captionAt } from "./captions.ts";
import { BOARD_MESSAGES } from "./messages.ts";
import { useChallenge, useChallengeValue, useDictionary } from "./use.ts";
import { Votes } from "./votes.tsx";

export function TimePanel() {
  const [messages, strings, player] = [useMessages(CHALLENGE_MESSAGES), useStoryStrings(), useChallenge()];
  const [grain, setGrain] = useState<keyof typeof messages.grains>("event");
  const canAskWhy = use(AskWhyContext) !== null;
  return (
    <section className={css["time"]} aria-label={strings.time}>
      <div className={css["transport"]}>
        <Transport
          steps={{
            back: { "aria-label": messages.stepBack, onClick: () => void player.stepBack(grain) },
            next: { "aria-label": messages.stepOn, onClick: () => void player.step(grain) },
          }}
        />
        <Select
          bare
          label={messages.stepBy}
          value={grain}
          options={Object.entries(messages.grains).map(([value, text]) => ({ value, text }))}
          onChange={(value) => setGrain(value as typeof grain)}
        />
      </div>
      {canAskWhy && (
        <div className={css["why"]}>
          <WhySuggestion />
        </div>
      )}
      <Sentence isByMessage={grain === "message"} />
      <Votes />
      <Chart />
    </section>
  );
}

/** A screen reader hears it at each step, but not for every event during playback. */
function Sentence({ isByMessage }: { readonly isByMessage: boolean }) {
  const language = useDictionary();
  const [messages, strings, player] = [useMessages(CHALLENGE_MESSAGES), useStoryStrings(), useChallenge()];
  const objections = { ...messages.obstacles, "read-only": BOARD_MESSAGES[language.lang].readOnly };
  const objection = useStore(player.objection);
  const playing = useReplayState((state) => state.playing);
  const solved = use(CourseSolutionContext)?.isShown ? messages.shownSolution : messages.solved;
  const sentence = useChallengeValue(({ state, isSolved }) => {
    const { replay, at, failed } = state;
    if (failed) return messages.engineFailed;
    if (isSolved && at === player.goalTimes.at(-1)) return `${solved}.`;
    if (isOver(state) && !isSolved) return messages.ended;
    const caption = isByMessage && !state.playing && at > 0 && captionAt(replay, at, language);
    if (caption) return caption;
    const event = replay.account.events.findLast((one) => 0 < one.at && one.at <= at && narrate(one, replay.account));
    const goal = player.challenge.goals[player.goalTimes.lastIndexOf(at)];
    if (goal && event?.at !== at) return messages.goalReached + strings.of(goal.text);
    const title = event && narrate(event, replay.account)?.title;
    return event && title ? `${formatInstant(strings, event.at, 3)} · ${strings.of(title)}` : messages.begin;
  });
  return (
    <p className={css["sentence"]} role="status" aria-live={playing ? "off" : "polite"}>
      {objection === null ? sentence : <b>{objections[objection]}</b>}
    </p>
  );
}

function Chart() {
  const [strings, { challenge }] = [useStoryStrings(), useChallenge()];
  const [actions, end] = [
    useReplayState(({ replay }) => replay.userActions),
    useReplayState(({ chapter }) => chapter.to),
  ];
  const [measure, size] = useSize();
  const place = (at: number) => ({ left: `${(100 * at) / end}%` });
  return (
    <div ref={measure} className={css["chart"]}>
      <Lanes />
      <Playhead />
      <Slider steps={400} />
      {actions.map(({ at, command }) =>
        offerOf(challenge, command)?.action.cost ? (
          <i key={at} style={place(at)}>
            <ChallengeMark kind="break" />
          </i>
        ) : null,
      )}
      {ticksFor(end, size?.width ?? 0, 80).map((at) => (
        <small key={at} style={place(at)} aria-hidden>
          {strings.seconds(String(at / SECOND))}
        </small>
      ))}
    </div>
  );
}

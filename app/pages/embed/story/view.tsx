import { lengthOf } from "../../../../engine/replay.ts";
import type { PresentationPlayback } from "../../../playback/replay/controls.ts";
import {
  captionOf,
  isAnsweredWrongly,
  isAsking,
  isFinished,
  isOver,
  type ReplayState,
  sceneIndex,
} from "../../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { PlaybackContext } from "../../../playback/use.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import { Stage } from "../../../views/story/stage/stage.tsx";
import { instantWords, useWords } from "../../../views/story/strings.ts";
import { TurnControls } from "../../../views/story/turn-controls.tsx";
import { useTalkWords } from "../../talk/messages.ts";
import { RunLanes } from "../../talk/run-lanes.tsx";
import { Slide } from "../../talk/slide.tsx";
import css from "../frame.module.css";
import { Card, PlayButton, Room, Stopped, WayOut } from "../frame.tsx";
import { useFrameWords } from "../messages.ts";
import type { PauseReason } from "../show.ts";
import { useFrame, useShows } from "../state.ts";

interface Props {
  readonly presentation: PresentationPlayback;
}

export function whyStopped(state: ReplayState): PauseReason | null {
  return isOver(state) ? (state.chapter.waits ? "turn" : "end") : null;
}

export function StoryView({ presentation }: Props) {
  const { asked, begun } = useFrame();
  const [timeline, caption] = [useShows("timeline"), useShows("caption")];
  if (asked.size === "talk") return <Slide presentation={presentation} inert={(asked.act ?? "all") !== "all"} />;
  const steered = begun && asked.act !== "none";
  return (
    <PlaybackContext value={presentation}>
      <Card told>
        <Room>
          <Stage />
        </Room>
        {timeline ? (
          <div className={css["time"]}>
            <RunLanes>{steered ? <Slider /> : null}</RunLanes>
          </div>
        ) : null}
        {caption ? <Caption /> : null}
        <Bar presentation={presentation} steered={steered} />
      </Card>
    </PlaybackContext>
  );
}

function Caption() {
  const { of } = useWords();
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const now = scenes[useReplayState(({ scene }) => scene)];
  const said = useReplayState(captionOf);
  return (
    <div className={css["caption"]}>
      {scenes.map(({ title, words, caption = words }, i) => (
        <p key={i} data-title={of(title)} data-words={of(caption)} />
      ))}
      {scenes.map(({ title, turn }, i) => turn && <p key={i} data-title={of(title)} data-words={of(turn.hint)} />)}
      <p aria-live="polite" aria-atomic>
        <b>{now && of(now.title)}</b> {said && of(said)}
      </p>
    </div>
  );
}

function Slider() {
  const [words, player] = [useWords(), useReplayPlayback()];
  const length = useReplayState(({ timeScale }) => lengthOf(timeScale));
  return (
    <input
      type="range"
      className={css["slider"]}
      value={useReplayState(({ playbackTime }) => Math.round((100 * playbackTime) / length))}
      aria-label={words.shownMoment}
      aria-valuetext={instantWords(words, player.state.at, 3)}
      onChange={({ target }) => {
        player.pause();
        player.scrub((target.valueAsNumber / 100) * length);
      }}
    />
  );
}

function Bar({ presentation, steered }: Props & { readonly steered: boolean }) {
  const [words, said, { count }] = [useWords(), useFrameWords(), useTalkWords()];
  const playing = useReplayState((state) => state.playing);
  const seconds = useReplayState(({ timeScale }) => Math.round(lengthOf(timeScale)));
  const isWhole = useFrame(({ asked }) => (asked.at ?? asked.until) === undefined);
  const isWrong = useReplayState(isAnsweredWrongly);
  const [index, why] = [useReplayState(sceneIndex), useReplayState(whyStopped)];
  return (
    <div className={css["bar"]}>
      <PlayButton playing={playing} invites={isWhole ? said.lasts(seconds) : words.play} />
      {useShows("steps") && steered ? (
        <div className={css["steps"]}>
          <button type="button" aria-label={said.before} onClick={() => void presentation.back()}>
            <Icon name="back" />
          </button>
          {count(index + 1, presentation.story.script.scenes.length)}
          <button type="button" aria-label={words.nextScene} onClick={() => void presentation.next()}>
            <Icon name="forward" />
          </button>
        </div>
      ) : null}
      <Stopped why={steered && !isWrong ? why : null}>{steered ? <WayOn /> : null}</Stopped>
      <WayOut path={`story/${presentation.story.id}/?lang=${words.lang}`} />
    </div>
  );
}

/** The one thing to do next: the turn, the way back to the path, or the next chapter. */
function WayOn() {
  const [words, player] = [useWords(), useReplayPlayback()];
  const { first, missed, waits } = useReplayState(({ chapter }) => chapter);
  const [asks, isWrong] = [useReplayState(isAsking), useReplayState(isAnsweredWrongly)];
  const [told, failed] = [useReplayState(isFinished), useReplayState((state) => state.failed)];
  const all = player.story.script.scenes;
  const offered = all.findIndex(({ offer }, index) => offer !== undefined && index > first);
  const [offer, left] = [all[offered]?.offer, waits ? undefined : missed[0]];
  const button = (label: string, act: () => unknown) => (
    <button type="button" onClick={act}>
      {label}
    </button>
  );
  if (failed) return words.failed;
  if (asks || isWrong)
    return (
      <>
        {isWrong ? words.notTheAnswer : null} <TurnControls />
      </>
    );
  if (left !== undefined) return button(words.backTo(left + 1), () => player.open(left));
  return told && offer !== undefined ? button(words.of(offer.label), () => player.open(offered)) : null;
}

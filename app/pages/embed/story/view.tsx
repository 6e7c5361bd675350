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
import { useStoryStrings } from "../../../views/story/messages.ts";
import { Slider } from "../../../views/story/timeline/playhead.tsx";
import { TurnControls } from "../../../views/story/turn-controls.tsx";
import { useTalkStrings } from "../../talk/messages.ts";
import { RunLanes } from "../../talk/run-lanes.tsx";
import { Slide } from "../../talk/slide.tsx";
import css from "../frame.module.css";
import { Card, PlayButton, StageViewport, Stopped, FullPageLink } from "../frame.tsx";
import { useEmbedStrings } from "../messages.ts";
import type { PauseReason } from "../content.ts";
import { useFrame, useShows } from "../state.ts";

interface Props {
  readonly presentation: PresentationPlayback;
}

export function whyStopped(state: ReplayState): PauseReason | null {
  return isOver(state) ? (state.chapter.waits ? "turn" : "end") : null;
}

export function StoryView({ presentation }: Props) {
  const { options, started } = useFrame();
  const [timeline, caption] = [useShows("timeline"), useShows("caption")];
  if (options.size === "talk") return <Slide presentation={presentation} inert={(options.act ?? "all") !== "all"} />;
  const hasControls = started && options.act !== "none";
  return (
    <PlaybackContext value={presentation}>
      <Card isStory>
        <StageViewport>
          <Stage />
        </StageViewport>
        {timeline ? (
          <div className={css["time"]}>
            <RunLanes>{hasControls ? <Slider steps={100} /> : null}</RunLanes>
          </div>
        ) : null}
        {caption ? <Caption /> : null}
        <Bar presentation={presentation} hasControls={hasControls} />
      </Card>
    </PlaybackContext>
  );
}

function Caption() {
  const { of } = useStoryStrings();
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const now = scenes[useReplayState(({ scene }) => scene)];
  const currentCaption = useReplayState(captionOf);
  return (
    <div className={css["caption"]}>
      {scenes.map(({ title, text, caption = text }, i) => (
        <p key={i} data-title={of(title)} data-words={of(caption)} />
      ))}
      {scenes.map(({ title, turn }, i) => turn && <p key={i} data-title={of(title)} data-words={of(turn.hint)} />)}
      <p aria-live="polite" aria-atomic>
        <b>{now && of(now.title)}</b> {currentCaption && of(currentCaption)}
      </p>
    </div>
  );
}

function Bar({ presentation, hasControls }: Props & { readonly hasControls: boolean }) {
  const [strings, embedStrings, { count }] = [useStoryStrings(), useEmbedStrings(), useTalkStrings()];
  const playing = useReplayState((state) => state.playing);
  const seconds = useReplayState(({ timeScale }) => Math.round(lengthOf(timeScale)));
  const isWhole = useFrame(({ options }) => (options.at ?? options.until) === undefined);
  const isWrong = useReplayState(isAnsweredWrongly);
  const [index, why] = [useReplayState(sceneIndex), useReplayState(whyStopped)];
  return (
    <div className={css["bar"]}>
      <PlayButton playing={playing} label={isWhole ? embedStrings.lasts(seconds) : strings.play} />
      {useShows("steps") && hasControls ? (
        <div className={css["steps"]}>
          <button type="button" aria-label={embedStrings.before} onClick={() => void presentation.back()}>
            <Icon name="back" />
          </button>
          {count(index + 1, presentation.story.script.scenes.length)}
          <button type="button" aria-label={strings.nextScene} onClick={() => void presentation.next()}>
            <Icon name="forward" />
          </button>
        </div>
      ) : null}
      <Stopped why={hasControls && !isWrong ? why : null}>{hasControls ? <NextAction /> : null}</Stopped>
      <FullPageLink path={`story/${presentation.story.id}/?lang=${strings.lang}`} />
    </div>
  );
}

/** The next step for the reader: answer the turn, return to the script, or open the next chapter. */
function NextAction() {
  const [strings, player] = [useStoryStrings(), useReplayPlayback()];
  const { first, missed, waits } = useReplayState(({ chapter }) => chapter);
  const [asks, isWrong] = [useReplayState(isAsking), useReplayState(isAnsweredWrongly)];
  const [finished, failed] = [useReplayState(isFinished), useReplayState((state) => state.failed)];
  const all = player.story.script.scenes;
  const nextOfferIndex = all.findIndex(({ chapter }, index) => chapter !== undefined && index > first);
  const [offer, left] = [all[nextOfferIndex]?.chapter, waits ? undefined : missed[0]];
  const button = (label: string, act: () => unknown) => (
    <button type="button" onClick={act}>
      {label}
    </button>
  );
  if (failed) return strings.failed;
  if (asks || isWrong)
    return (
      <>
        {isWrong ? strings.notTheAnswer : null} <TurnControls />
      </>
    );
  if (left !== undefined) return button(strings.backTo(left + 1), () => player.open(left));
  return finished && offer !== undefined ? button(strings.of(offer.label), () => player.open(nextOfferIndex)) : null;
}

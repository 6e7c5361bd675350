import { lengthOf } from "../../../../engine/replay.ts";
import {
  captionOf,
  isAnsweredWrongly,
  isAsking,
  isOver,
  type Telling,
} from "../../../playback/replay/replay-player.ts";
import { Stage } from "../../../views/story/stage/stage.tsx";
import { TurnControls } from "../../story/turn-controls.tsx";
import { NarratorContext, useNarrator, useTelling } from "../../../playback/replay/use.ts";
import { instantWords, useWords } from "../../../views/story/strings.ts";
import { type Guide, isTold, sceneIndex } from "../../../playback/replay/presentation.ts";
import { RunLanes } from "../../talk/run-lanes.tsx";
import { Slide } from "../../talk/slide.tsx";
import { useTalkWords } from "../../talk/words.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import css from "../frame.module.css";
import { Card, PlayButton, Room, Stopped, WayOut } from "../frame.tsx";
import type { Why } from "../show.ts";
import { useFrame, useShows } from "../state.ts";
import { useFrameWords } from "../words.ts";

interface Props {
  readonly guide: Guide;
}

export function whyStopped(telling: Telling): Why | null {
  return isOver(telling) ? (telling.chapter.waits ? "turn" : "end") : null;
}

export function ToldView({ guide }: Props) {
  const { asked, begun } = useFrame();
  const [timeline, caption] = [useShows("timeline"), useShows("caption")];
  if (asked.size === "talk") return <Slide guide={guide} inert={(asked.act ?? "all") !== "all"} />;
  const steered = begun && asked.act !== "none";
  return (
    <NarratorContext value={guide}>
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
        <Bar guide={guide} steered={steered} />
      </Card>
    </NarratorContext>
  );
}

function Caption() {
  const { of } = useWords();
  const { scenes } = useTelling(({ chapter }) => chapter);
  const now = scenes[useTelling(({ scene }) => scene)];
  const said = useTelling(captionOf);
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
  const [words, narrator] = [useWords(), useNarrator()];
  const length = useTelling(({ ruler }) => lengthOf(ruler));
  return (
    <input
      type="range"
      className={css["slider"]}
      value={useTelling(({ watched }) => Math.round((100 * watched) / length))}
      aria-label={words.shownMoment}
      aria-valuetext={instantWords(words, narrator.state.at, 3)}
      onChange={({ target }) => {
        narrator.pause();
        narrator.seek((target.valueAsNumber / 100) * length);
      }}
    />
  );
}

function Bar({ guide, steered }: Props & { readonly steered: boolean }) {
  const [words, said, { count }] = [useWords(), useFrameWords(), useTalkWords()];
  const playing = useTelling((telling) => telling.playing);
  const seconds = useTelling(({ ruler }) => Math.round(lengthOf(ruler)));
  const isWhole = useFrame(({ asked }) => (asked.at ?? asked.until) === undefined);
  const isWrong = useTelling(isAnsweredWrongly);
  const [index, why] = [useTelling(sceneIndex), useTelling(whyStopped)];
  return (
    <div className={css["bar"]}>
      <PlayButton playing={playing} invites={isWhole ? said.lasts(seconds) : words.play} />
      {useShows("steps") && steered ? (
        <div className={css["steps"]}>
          <button type="button" aria-label={said.before} onClick={() => void guide.back()}>
            <Icon name="back" />
          </button>
          {count(index + 1, guide.story.script.scenes.length)}
          <button type="button" aria-label={words.nextScene} onClick={() => void guide.next()}>
            <Icon name="forward" />
          </button>
        </div>
      ) : null}
      <Stopped why={steered && !isWrong ? why : null}>{steered ? <WayOn /> : null}</Stopped>
      <WayOut path={`story/${guide.story.id}/?lang=${words.lang}`} />
    </div>
  );
}

/** The one thing to do next: the turn, the way back to the path, or the next chapter. */
function WayOn() {
  const [words, narrator] = [useWords(), useNarrator()];
  const { first, missed, waits } = useTelling(({ chapter }) => chapter);
  const [asks, isWrong] = [useTelling(isAsking), useTelling(isAnsweredWrongly)];
  const [told, failed] = [useTelling(isTold), useTelling((telling) => telling.failed)];
  const all = narrator.story.script.scenes;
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
  if (left !== undefined) return button(words.backTo(left + 1), () => narrator.open(left));
  return told && offer !== undefined ? button(words.of(offer.label), () => narrator.open(offered)) : null;
}

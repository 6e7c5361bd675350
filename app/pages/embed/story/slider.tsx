/** The embed of a slider: the picture, the slider and its sentence. */
import { use } from "react";
import type { SliderPlayback } from "../../../playback/replay/controls.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { PlaybackContext } from "../../../playback/use.ts";
import { loadSliderViews } from "../../../views/slider/lazy.ts";
import { useStoryStrings } from "../../../views/stage/words/messages.ts";
import { Stage } from "../../../views/story/stage/stage.tsx";
import { RunLanes } from "../../talk/run-lanes.tsx";
import { Slide } from "../../talk/slide.tsx";
import css from "../frame.module.css";
import { Card, FullPageLink } from "../frame.tsx";
import { useFrame, useShows } from "../state.ts";
import { StageViewport } from "../viewport.tsx";
import { Controls } from "./controls.tsx";

export function SliderView({ player }: { readonly player: SliderPlayback }) {
  const { SliderInput, Experiment } = use(loadSliderViews());
  const [{ size, act }, timeline] = [useFrame(({ options }) => options), useShows("timeline")];
  const { downtimes } = player.control;
  if (size === "talk") return <Slide presentation={player} inert={act === "none"} />;
  return (
    <PlaybackContext value={player}>
      <Card isStory isControl hasCode={false}>
        {downtimes ? (
          <StageViewport grows inert={act === "none"}>
            <Experiment player={player} />
          </StageViewport>
        ) : (
          <StageViewport inert>
            <Stage />
          </StageViewport>
        )}
        {timeline && player.hasLanes ? <RunLanes /> : null}
        <SliderInput player={player} disabled={act === "none"} />
        <Bar player={player} />
      </Card>
    </PlaybackContext>
  );
}

function Bar({ player: { control } }: { readonly player: SliderPlayback }) {
  const { lang, play } = useStoryStrings();
  const shown = control.values[useReplayState(({ chapter }) => chapter.first)];
  return (
    <div className={css["bar"]}>
      <Controls invitation={play} />
      <FullPageLink path={`?control=${control.name}&value=${shown?.value}&lang=${lang}`} />
    </div>
  );
}

import { useMemo } from "react";
import { knownUntil } from "../../../playback/replay/predictions.ts";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { timelineLanes } from "./replay-lanes.ts";
import { withResourceLabel } from "./resource-label.ts";
import { LaneRows } from "../../stage/timeline/lane-rows.tsx";

/** The whole chapter at a glance. */
export function Lanes() {
  const { lang } = useStoryStrings();
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const replay = useReplayState((state) => state.replay);
  const timeScale = useReplayState((state) => state.timeScale);
  const end = useReplayState(knownUntil);
  const labels = useReplayPlayback().story.script.staging?.labels;
  const lanes = useMemo(
    () =>
      withResourceLabel(timelineLanes(replay, lang, scenes), labels).map((lane) => ({
        ...lane,
        bands: lane.bands.flatMap((band) => (band.from > end ? [] : { ...band, to: Math.min(band.to, end) })),
      })),
    [replay, lang, scenes, end, labels],
  );
  return <LaneRows lanes={lanes} axis={playbackAxis(timeScale, 0, 100)} />;
}

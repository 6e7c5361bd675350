import { useMemo } from "react";
import { useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { useStoryStrings } from "../messages.ts";
import { lanesOf } from "./bands.ts";
import { LaneRows } from "./lane-rows.tsx";

/** The whole chapter at a glance. */
export function Lanes() {
  const strings = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const timeScale = useReplayState((state) => state.timeScale);
  const lanes = useMemo(() => lanesOf(replay, strings), [replay, strings]);
  return <LaneRows lanes={lanes} axis={playbackAxis(timeScale, 0, 100)} />;
}

import { type ReactNode, useMemo } from "react";
import { replayLanes } from "../../views/story/timeline/replay-lanes.ts";
import { Lanes } from "../../views/story/timeline/lanes.tsx";
import { Playhead } from "../../views/story/timeline/playhead.tsx";
import { labelRoom } from "../../views/story/timeline/resource-label.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import "../../shared/ui/css.ts";
import css from "./slide.module.css";

/** A compact timeline: the chapter's main lanes and the playhead, without a time axis. */
export function RunLanes({ children }: { readonly children?: ReactNode }) {
  const strings = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const lanes = useMemo(() => replayLanes(replay, strings.lang, scenes), [replay, strings, scenes]);
  const main = lanes.filter((lane) => lane.main);
  const shown = main.length === 0 ? lanes : main;
  const labels = useReplayPlayback().story.script.staging?.labels;
  return (
    <div
      className={css["lanes"]}
      data-long-names={lanes.some(({ name, main }) => main && name.length > 5) ? "" : undefined}
      data-all={main.length === 0 ? "" : undefined}
      style={{ "--lanes": shown.length, ...labelRoom(shown, labels) }}
    >
      <Lanes />
      <Playhead />
      {children}
    </div>
  );
}

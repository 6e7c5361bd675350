/** The editor's timeline. Its axis is simulated time, because the story's own axis changes whenever a caption moves. */
import { useMemo } from "react";
import { ANNOTATION_LIMITS } from "../../../engine/api/annotate.ts";
import { inMicros, MS } from "../../../engine/index.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { linearAxis, type TimeAxis } from "../../shared/draw/lanes.ts";
import { ticksApart } from "../../shared/ui/ticks.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { LaneRows } from "../../views/stage/timeline/lane-rows.tsx";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { formatInstant } from "../../views/stage/words/strings.ts";
import { replayLanes } from "../../views/story/timeline/replay-lanes.ts";
import { labelRoom, withResourceLabel } from "../../views/story/timeline/resource-label.ts";
import playheadCss from "../../views/story/timeline/playhead.module.css";
import { isFull } from "./draft.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { Marks } from "./marks.tsx";
import { useEditorStrings } from "./messages.ts";
import { useTimeText } from "./suggestions.ts";
import css from "./timeline.module.css";
import { Toolbar } from "./toolbar.tsx";

/** In pixels. */
const TICK_GAP = 80;
const SLIDER_STEPS = 1_000;

export function EditorTimeline() {
  const strings = useStoryStrings();
  const messages = useEditorStrings();
  const draft = useEditorState((state) => state.draft);
  const editor = useEditor();
  const timeText = useTimeText();
  const { poster, staging } = useReplayPlayback().story.script;
  const labels = staging?.labels;
  const [measure, size] = useSize();
  const replay = useReplayState((state) => state.replay);
  const { from, to } = useReplayState(({ chapter }) => chapter);
  const lanes = useMemo(() => withResourceLabel(replayLanes(replay, strings.lang), labels), [replay, strings, labels]);
  const axis = linearAxis({ from, to }, 0, 100);
  const width = size?.width || 1;
  return (
    <section className={css["timeline"]} aria-label={strings.time}>
      <Toolbar />
      <div ref={measure} className={css["chart"]} style={labelRoom(lanes, labels)}>
        <Marks axis={axis} width={width} />
        <div className={css["lanes"]}>
          <LaneRows lanes={lanes} axis={axis} />
          <Playhead axis={axis} />
          <i className={css["poster"]} style={{ left: `${axis.xOf(inMicros(poster))}%` }} />
        </div>
        <div className={css["ticks"]} aria-hidden>
          {ticksApart(from / MS, to / MS, ((to - from) / MS / width) * TICK_GAP).map((ms) => (
            <span key={ms} style={{ left: `${axis.xOf(ms * MS)}%` }}>
              {strings.seconds(String(ms / 1_000))}
            </span>
          ))}
        </div>
      </div>
      <p className={css["hint"]}>
        <button type="button" title={messages.aboutPoster} onClick={() => editor.seek(inMicros(poster))}>
          <span aria-hidden>◆</span> {messages.posterAt(timeText(poster))}
        </button>
        {isFull(draft) ? messages.full(ANNOTATION_LIMITS.captions) : draft.captions.length > 0 ? messages.drag : null}
      </p>
    </section>
  );
}

function Playhead({ axis }: { readonly axis: TimeAxis }) {
  const [strings, editor] = [useStoryStrings(), useEditor()];
  const at = useReplayState((state) => state.at);
  const { from, to } = axis;
  return (
    <>
      <input
        type="range"
        className={playheadCss["slider"]}
        max={SLIDER_STEPS}
        value={Math.round((axis.xOf(at) / 100) * SLIDER_STEPS)}
        aria-label={strings.shownMoment}
        aria-valuetext={formatInstant(strings, at, 3)}
        onChange={({ target }) => editor.seek(Math.round(from + (target.valueAsNumber / SLIDER_STEPS) * (to - from)))}
      />
      <i className={css["playhead"]} style={{ left: `${axis.xOf(at)}%` }} />
    </>
  );
}

/** The incident's figure as a story's stage. It grows as the run plays. */
import { greatest } from "d3-array";
import { useMemo } from "react";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { toMarkup } from "../../../shared/draw/svg.ts";
import { useResolvedTheme } from "../../../shared/ui/theme.ts";
import { stageBlock } from "../../figure/draw.ts";
import type { Figure } from "../../figure/figure.ts";
import { FIGURE_MESSAGES } from "../../figure/messages.ts";
import { figureIn } from "../../figure/of-replay.ts";
import { textAlternative } from "../../figure/text-alternative.ts";
import { type DrawStyle, drawStyleOf, hatchingOf } from "../../image/style.ts";
import { rem } from "../../picture/paint/style.ts";
import { useRoom } from "../../picture/paint/use-room.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import css from "./story-figure.module.css";

/** The figure is drawn again this many times between its start and its end. */
const STEPS = 240;
/** In pixels. A wider room enlarges the figure, instead of stretching its axis. */
const WIDTH_MAX = 960;
const WIDTH_MIN = 300;
const WIDENINGS = [1, 1.1, 1.2, 1.35, 1.5, 1.7, 2, 2.5, 3];

export function StoryFigure() {
  const { lang } = useStoryStrings();
  const theme = useResolvedTheme();
  const labels = useReplayPlayback().story.script.staging?.labels;
  const replay = useReplayState((state) => state.replay);
  const scenes = useReplayState(({ chapter }) => chapter.scenes);
  const figure = useMemo(() => figureIn(replay, scenes, labels, lang), [replay, scenes, labels, lang]);
  const style = useMemo(() => drawStyleOf({ lang, theme }), [lang, theme]);
  return figure === null ? <p>{FIGURE_MESSAGES[lang].noFault}</p> : <GrowingFigure {...{ figure, style }} />;
}

function GrowingFigure({ figure, style }: { readonly figure: Figure; readonly style: DrawStyle }) {
  const [measure, room] = useRoom();
  const step = (figure.to - figure.from) / STEPS;
  // A still is drawn exactly, because its caption may count the writes.
  const until = useReplayState(({ at, chapter }) =>
    Math.max(
      at - ((at - figure.from) % step),
      ...[...chapter.scenes.map(({ stillTime }) => stillTime), figure.to].filter((exact) => exact <= at),
    ),
  );
  const usual = Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, room.width * 16));
  // A room that is too low scales the figure down, and a wider layout then makes better use of it.
  const sizes = useMemo(
    () =>
      WIDENINGS.map((by) => ({ width: by * usual, height: stageBlock(style, figure, by * usual, figure.to).height })),
    [style, figure, usual],
  );
  const least = sizes[0]?.height ?? 0;
  const { width = usual } =
    greatest(sizes, (size) => Math.min(room.width / size.width, room.height / size.height)) ?? {};
  const { height, draw } = stageBlock(style, figure, width, until);
  const label = useMemo(() => textAlternative(figure, style.lang), [figure, style]);
  return (
    <div className={css["room"]} style={{ "--least": rem(least) }} data-story-stack="">
      <div ref={measure} className={css["extent"]}>
        <svg
          role="img"
          aria-label={label}
          viewBox={`0 0 ${width} ${height}`}
          preserveAspectRatio="xMidYMin"
          data-figure=""
          // The SVG writer escapes all text. An <img> would lack the page's font.
          dangerouslySetInnerHTML={{ __html: toMarkup([hatchingOf(style), draw(0)]) }}
        />
      </div>
    </div>
  );
}

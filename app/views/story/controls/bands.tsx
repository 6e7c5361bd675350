/** The short timeline in a story's bar. It has the two bands of the home page. */
import { type ReactNode, useMemo } from "react";
import type { TimeScale } from "../../../../engine/api/replay.ts";
import { knownUntil } from "../../../playback/replay/predictions.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { playbackAxis } from "../../../shared/draw/lanes.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { BandRow } from "../../stage/timeline/band-row.tsx";
import { stallsOf } from "../../stage/timeline/bar-bands.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { evenScale } from "../timeline/even-scale.ts";
import { openBandsEnd } from "../timeline/program-lanes.ts";
import { Playhead } from "../timeline/playhead.tsx";
import css from "./bands.module.css";
import { storyBands } from "./story-bands.ts";

/** A generous width in pixels of one Latin letter in a band. A Chinese character takes two. */
const LETTER = 7;

const lettersIn = (text: string): number => text.replaceAll(/\p{sc=Han}/gu, "xx").length;

const widthOf = (text: string): number => (lettersIn(text) + 1.5) * LETTER;

const nameOf = (wordings: readonly string[], _left: number, width: number): string | undefined =>
  wordings.find((text) => widthOf(text) < width);

/** @param children the controls that lie over the bands */
export function Bands({ children }: { readonly children: (scale: TimeScale) => ReactNode }) {
  const { lang } = useStoryStrings();
  const [measure, size] = useSize();
  const replay = useReplayState((state) => state.replay);
  const timeScale = useReplayState((state) => state.timeScale);
  const scale = useMemo(() => evenScale(timeScale), [timeScale]);
  const rows = useMemo(() => storyBands(replay, lang), [replay, lang]);
  const hasLeaders = useReplayState(({ chapter, scene }) => !chapter.scenes[scene]?.hides?.includes("servers"));
  const whole = playbackAxis(scale, 0, size?.width ?? 0);
  const axis = { ...whole, to: useReplayState((state) => Math.min(whole.to, knownUntil(state))) };
  const stalls = stallsOf(replay.account, Math.min(axis.to, openBandsEnd(replay)), lang);
  return (
    <div ref={measure} className={css["bands"]} data-bands="">
      {rows.map((bands, row) => (
        <BandRow
          key={row}
          bands={row === 0 || hasLeaders ? bands : []}
          stalls={row === 1 && hasLeaders ? stalls : []}
          {...{ axis, nameOf, widthOf }}
        />
      ))}
      <Playhead scale={scale} />
      {children(scale)}
    </div>
  );
}

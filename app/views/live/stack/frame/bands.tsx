/** The short timeline of the bar. The full one is in the drawer. */
import { memo, useMemo } from "react";
import { useLang } from "../../../../i18n/store.ts";
import { useThrottledView } from "../../../../playback/live/use-throttled.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { linearAxis } from "../../../../shared/draw/lanes.ts";
import { usePalette } from "../../../../shared/ui/palette.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { hasSameLanes } from "../../timeline/live-lanes.ts";
import { type Plot, Scrubber, useOpenEnd } from "../../timeline/scrubber.tsx";
import { bandsOf, stallsOf } from "../../../stage/timeline/bar-bands.ts";
import { BandRow } from "../../../stage/timeline/band-row.tsx";
import css from "./bar.module.css";

/** A name is shown only up to the playhead, which is noted in steps of this many pixels. */
const NAME_STEP = 12;
const FONT = { size: 13, weight: 500 } as const;
const MARGINS = 8;

export default function Bands() {
  return <Scrubber className={css["bands"]}>{(plot) => <Rows {...plot} />}</Scrubber>;
}

const Rows = memo(function Rows({ x, span, from, width }: Plot) {
  const lang = useLang();
  const ruler = useRuler();
  const { scale } = usePalette();
  const run = useThrottledView("furthest", hasSameLanes);
  const end = useOpenEnd(span);
  const playhead = useRunState(({ view }) => Math.floor(x(view.at) / NAME_STEP) * NAME_STEP);
  const [holders, leaders, stalls] = useMemo(() => {
    const account = accountFor(run);
    return [...bandsOf(account, end, lang), stallsOf(account, end, lang)] as const;
  }, [run, end, lang]);
  const axis = linearAxis({ from, to: from + span }, 0, width);
  const nameOf = (wordings: readonly string[], left: number, room: number): string =>
    ruler.fit([...wordings, ""], FONT, Math.min(room, playhead - left) / scale - MARGINS);
  const widthOf = (label: string): number => (ruler.widthOf(label, FONT) + MARGINS) * scale;
  return (
    <>
      <BandRow bands={holders} stalls={[]} {...{ axis, nameOf, widthOf }} />
      <BandRow bands={leaders} {...{ stalls, axis, nameOf, widthOf }} />
    </>
  );
});

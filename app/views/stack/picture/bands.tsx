/** The short timeline of the picture's bar. The full one is in the drawer. */
import { memo, useMemo } from "react";
import { useLang } from "../../../i18n/store.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { fit } from "../../stage/stack/picture/text-fit.ts";
import { hasSameLanes } from "../../timeline/live-lanes.ts";
import { type Plot, Scrubber, useOpenEnd } from "../../timeline/scrubber.tsx";
import { bandsOf } from "./band-model.ts";
import css from "./bar.module.css";

/** A name is shown only up to the playhead, which is noted in steps of this many pixels. */
const NAME_STEP = 12;

export default function Bands() {
  return <Scrubber className={css["bands"]}>{(plot) => <Rows {...plot} />}</Scrubber>;
}

const Rows = memo(function Rows({ x, span }: Plot) {
  const lang = useLang();
  const { scale } = usePalette();
  const run = useThrottledView("furthest", hasSameLanes);
  const end = useOpenEnd(span);
  const playhead = useRunState(({ view }) => Math.floor(x(view.at) / NAME_STEP) * NAME_STEP);
  const rows = useMemo(() => bandsOf(accountFor(run), end, lang), [run, end, lang]);
  return rows.map((bands, row) => {
    // A long run has many bands on one pixel.
    const drawn = new Map(bands.map((band) => [`${band.look} ${Math.round(x(band.from))}`, band]));
    return (
      <div key={row === 0 ? "holder" : "leader"} className={css["row"]} aria-hidden>
        {[...drawn].map(([key, { from, to, look, wordings }]) => (
          <span key={key} data-band={look} style={{ left: x(from), width: Math.max(2, x(to) - x(from) - 1) }}>
            {fit([...wordings, ""], { size: 13 }, (Math.min(x(to), playhead) - x(from)) / scale - 8)}
          </span>
        ))}
      </div>
    );
  });
});

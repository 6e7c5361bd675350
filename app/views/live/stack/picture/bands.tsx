/** The short timeline of the picture's bar. The full one is in the drawer. */
import { memo, useMemo } from "react";
import { useLang } from "../../../../i18n/store.ts";
import { useThrottledView } from "../../../../playback/live/use-throttled.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { usePalette } from "../../../../shared/ui/palette.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { hasSameLanes } from "../../timeline/live-lanes.ts";
import { type Plot, Scrubber, useOpenEnd } from "../../timeline/scrubber.tsx";
import { bandsOf } from "../../../stage/timeline/bar-bands.ts";
import rowCss from "../../../stage/timeline/bar-bands.module.css";
import css from "./bar.module.css";

/** A name is shown only up to the playhead, which is noted in steps of this many pixels. */
const NAME_STEP = 12;
/** A run may go on for hours. So bands that are narrower than this share one element. */
const SLIVER_BELOW = 16;

export default function Bands() {
  return <Scrubber className={css["bands"]}>{(plot) => <Rows {...plot} />}</Scrubber>;
}

const Rows = memo(function Rows({ x, span }: Plot) {
  const lang = useLang();
  const ruler = useRuler();
  const { scale } = usePalette();
  const run = useThrottledView("furthest", hasSameLanes);
  const end = useOpenEnd(span);
  const playhead = useRunState(({ view }) => Math.floor(x(view.at) / NAME_STEP) * NAME_STEP);
  const rows = useMemo(() => bandsOf(accountFor(run), end, lang), [run, end, lang]);
  return rows.map((bands, row) => {
    const boxes = bands.map((band) => ({
      ...band,
      left: x(band.from),
      width: Math.max(2, x(band.to) - x(band.from) - 1),
    }));
    const slivers = new Map<string, Set<string>>();
    for (const { look, left, width } of boxes.filter((box) => box.width < SLIVER_BELOW)) {
      const outline = `M${Math.round(left)} 0h${Math.round(width)}v99H${Math.round(left)}z`;
      slivers.set(look, (slivers.get(look) ?? new Set<string>()).add(outline));
    }
    return (
      <div key={row === 0 ? "holder" : "leader"} className={rowCss["row"]} aria-hidden>
        {boxes
          .filter(({ width }) => width >= SLIVER_BELOW)
          .map(({ from, to, look, wordings, left, width }) => (
            <span key={`${look} ${from} ${wordings[0] ?? ""}`} data-band={look} style={{ left, width }}>
              {ruler.fit(
                [...wordings, ""],
                { size: 13, weight: 500 },
                (Math.min(x(to), playhead) - x(from)) / scale - 8,
              )}
            </span>
          ))}
        {[...slivers].map(([look, all]) => (
          <span key={look} data-band={look} style={{ left: 0, right: 0, clipPath: `path("${[...all].join("")}")` }} />
        ))}
      </div>
    );
  });
});

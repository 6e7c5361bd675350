/** One row of a bar's bands, in a live run or a story. */
import type { CSSProperties } from "react";
import { BAND_LOOKS, type BandKind } from "../../../shared/draw/band-kinds.ts";
import { layoutLane, type TimeAxis } from "../../../shared/draw/lanes.ts";
import "../../../shared/ui/css.ts";
import css from "./bar-bands.module.css";
import type { Band } from "./bar-bands.ts";

/** A run may go on for hours. So bands that are narrower than this many pixels share one element. */
const SLIVER_BELOW = 16;

/** A band has the colour of the lanes' bands that mean the same. */
const KINDS: Readonly<Record<Band["look"], BandKind>> = {
  holds: "holder",
  leads: "leader",
  asks: "candidate",
  stale: "stale-holder",
  rival: "stale-holder",
};

const colourOf = (look: Band["look"]): string => `var(--${BAND_LOOKS[KINDS[look]].edge})`;
const hueOf = (look: Band["look"]): CSSProperties => ({ "--hue": colourOf(look) });

interface Props {
  readonly bands: readonly Band[];
  /** In pixels. */
  readonly axis: TimeAxis;
  /** Chooses the wording that fits a band. */
  readonly nameOf: (wordings: Band["wordings"], left: number, width: number) => string | undefined;
}

export function BandRow({ bands, axis, nameOf }: Props) {
  const placed = layoutLane(bands, axis, 3);
  const slivers = new Map<Band["look"], Set<string>>();
  for (const { band, x, width } of placed.filter((one) => one.width < SLIVER_BELOW)) {
    const outline = `M${Math.round(x)} 0h${Math.round(width - 1)}v99H${Math.round(x)}z`;
    slivers.set(band.look, (slivers.get(band.look) ?? new Set<string>()).add(outline));
  }
  const usual = bands.some(({ look }) => look === "holds") ? "holds" : "leads";
  return (
    <div className={css["row"]} style={{ "--row-hue": colourOf(usual) }} aria-hidden>
      {placed
        .filter(({ width }) => width >= SLIVER_BELOW)
        .map(({ band: { from, look, wordings }, x, width }) => (
          <span
            key={`${look} ${from} ${wordings[0]}`}
            data-band={look}
            style={{ ...hueOf(look), left: x, width: width - 1 }}
          >
            {nameOf(wordings, x, width)}
          </span>
        ))}
      {[...slivers].map(([look, all]) => (
        <span
          key={look}
          data-band={look}
          style={{ ...hueOf(look), insetInline: 0, clipPath: `path("${[...all].join("")}")` }}
        />
      ))}
    </div>
  );
}

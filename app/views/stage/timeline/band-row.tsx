/** One row of a bar's bands, in a live run or a story. */
import type { CSSProperties } from "react";
import { BAND_LOOKS, type BandKind } from "../../../shared/draw/band-kinds.ts";
import type { TimeAxis } from "../../../shared/draw/lanes.ts";
import "../../../shared/ui/css.ts";
import { type Labeller, layoutRow, SLIVER_BELOW } from "./band-labels.ts";
import css from "./bar-bands.module.css";
import type { Band } from "./bar-bands.ts";

/** A band has the colour of the lanes' bands that mean the same. */
const KINDS: Readonly<Record<Band["look"], BandKind>> = {
  holds: "holder",
  leads: "leader",
  asks: "candidate",
  stale: "stale-holder",
  rival: "stale-holder",
  stall: "failure",
};

const colourOf = (look: Band["look"]): string => `var(--${BAND_LOOKS[KINDS[look]].edge})`;
const hueOf = (look: Band["look"]): CSSProperties => ({ "--hue": colourOf(look) });

interface Props extends Labeller {
  readonly bands: readonly Band[];
  readonly stalls: readonly Band[];
  /** In pixels. */
  readonly axis: TimeAxis;
}

export function BandRow({ bands, stalls, axis, ...labeller }: Props) {
  const placed = layoutRow(bands, stalls, axis, labeller);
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
        .map(({ band: { from, look, wordings }, x, width, label, indent }) => (
          <span
            key={`${look} ${from} ${wordings[0]}`}
            data-band={look}
            style={{ ...hueOf(look), left: x, width: width - 1 }}
          >
            {label && <b style={{ left: indent }}>{label}</b>}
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

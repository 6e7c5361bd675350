import { BAND_LOOKS, type BandKind } from "../../../shared/draw/band-kinds.ts";
import { type LaneBand, layoutLane, type PlacedBand, type TimeAxis } from "../../../shared/draw/lanes.ts";
import "../../../shared/ui/css.ts";
import css from "./lanes.module.css";
import type { TimelineLane } from "./lanes.ts";

const SIGNS = { dot: "●", ring: "○", cross: "✕", tick: "✓", diamond: "◆" };

/**
 * The lanes of a story's or a sandbox's timeline. Screen readers skip them, because the stage has the same facts.
 * @param axis its positions are percentages
 */
export function LaneRows({ lanes, axis }: { readonly lanes: readonly TimelineLane[]; readonly axis: TimeAxis }) {
  return (
    <div className={css["lanes"]} aria-hidden>
      {lanes.map(({ name, bands, stripes = [], main, thin = false }, i) => (
        <div
          key={i}
          className={css["lane"]}
          data-main={main ? "" : undefined}
          data-thin={thin ? "" : undefined}
          data-name={name}
        >
          {stripes.length > 0 && <Stripes bands={stripes} axis={axis} />}
          {layoutLane(bands, axis).map((placed) => (
            <Band key={`${placed.band.kind} ${placed.band.from} ${placed.band.label}`} {...placed} isLabelled={!thin} />
          ))}
        </div>
      ))}
    </div>
  );
}

/** The stripes' units in one percent of a lane. Their positions are rounded to these. */
const UNITS = 100;

/** All bands of one kind are one path. */
function Stripes({ bands, axis }: { readonly bands: readonly LaneBand[]; readonly axis: TimeAxis }) {
  const paths = new Map<BandKind, string[]>();
  for (const { kind, from, to } of bands) {
    const left = Math.round(axis.xOf(from) * UNITS);
    const right = Math.round(axis.xOf(to) * UNITS);
    const { fill, above } = BAND_LOOKS[kind];
    const shape = fill === undefined ? `M${left} ${above ? 0 : 0.5}H${right}` : `M${left} 0H${right}V1H${left}Z`;
    const shapes = paths.get(kind) ?? [];
    shapes.push(shape);
    paths.set(kind, shapes);
  }
  return (
    <svg viewBox={`0 0 ${100 * UNITS} 1`} preserveAspectRatio="none">
      {Array.from(paths, ([kind, shapes]) => (
        <path key={kind} d={shapes.join("")} data-kind={kind} style={{ color: `var(--${BAND_LOOKS[kind].edge})` }} />
      ))}
    </svg>
  );
}

function Band({
  band: { kind, label },
  x,
  width,
  room,
  fill,
  isLabelled,
}: PlacedBand & { readonly isLabelled: boolean }) {
  const { edge, fill: wash, line = "solid", sign, above } = BAND_LOOKS[kind];
  const background = wash === undefined || fill !== null ? undefined : `var(--${wash})`;
  return (
    <div
      className={css[wash !== undefined ? "box" : above ? "above" : "line"]}
      data-kind={kind}
      data-sign={sign && SIGNS[sign]}
      data-danger={edge === "danger" ? "" : undefined}
      title={label}
      style={{ left: `${x}%`, width: `${width}%`, background, "--edge": `var(--${edge})`, "--stroke": line }}
    >
      {fill === null ? null : (
        <i
          style={{ clipPath: `polygon(${fill.map(([at, y]) => `${(100 * (at - x)) / width}% ${100 * y}%`).join()})` }}
        />
      )}
      {isLabelled && label !== "" ? (
        <span style={{ width: `${(100 * room) / width}%` }}>
          <b>{label}</b>
        </span>
      ) : null}
    </div>
  );
}

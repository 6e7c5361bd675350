import { layoutLane, type TimeAxis } from "../../../shared/draw/lanes.ts";
import type { TimelineLane } from "./lane.ts";
import css from "./lanes.module.css";

/**
 * The lanes of a story's or a sandbox's timeline. Screen readers skip them, because the stage has the same facts.
 * @param axis its positions are percentages
 */
export function LaneRows({ lanes, axis }: { readonly lanes: readonly TimelineLane[]; readonly axis: TimeAxis }) {
  return (
    <div className={css["lanes"]} aria-hidden>
      {lanes.map(({ name, bands, main, thin }, i) => (
        <div
          key={i}
          className={css["lane"]}
          data-main={main ? "" : undefined}
          data-thin={thin === true ? "" : undefined}
          data-name={name}
        >
          {layoutLane(bands, axis).map(({ band, x, width, fill }) => (
            <div
              key={`${band.kind} ${band.from} ${band.label}`}
              className={css["band"]}
              data-kind={band.kind}
              title={band.label}
              style={{ left: `${x}%`, width: `${width}%` }}
            >
              {fill === null ? null : (
                <i
                  style={{
                    clipPath: `polygon(${fill.map(([at, y]) => `${(100 * (at - x)) / width}% ${100 * y}%`).join()})`,
                  }}
                />
              )}
              {thin === true || band.label === "" ? null : (
                <span>
                  <b>{band.label}</b>
                </span>
              )}
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}

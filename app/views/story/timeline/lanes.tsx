import { useMemo } from "react";
import { useReplayState } from "../../../playback/replay/use.ts";
import { layoutLane, playbackAxis } from "../../../shared/draw/lanes.ts";
import { useStoryStrings } from "../messages.ts";
import { lanesOf } from "./bands.ts";
import css from "./lanes.module.css";

/** The whole chapter at a glance. It is hidden from screen readers, because the text and the stage say the same. */
export function Lanes() {
  const strings = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const timeScale = useReplayState((state) => state.timeScale);
  const lanes = useMemo(() => lanesOf(replay, strings), [replay, strings]);
  const axis = playbackAxis(timeScale, 0, 100);
  return (
    <div className={css["lanes"]} aria-hidden>
      {lanes.map(({ name, bands, main, thin }) => (
        <div
          key={name}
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

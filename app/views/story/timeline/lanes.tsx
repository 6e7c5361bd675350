import { useMemo } from "react";
import { instantsOf, type TimeScale } from "../../../../engine/replay.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { type Band, lanesOf } from "./bands.ts";
import css from "./lanes.module.css";
import { across, placed } from "./scale.ts";

/** The whole chapter at a glance. The prose and the stage say the same to those who listen. */
export function Lanes() {
  const words = useWords();
  const replay = useReplayState((state) => state.replay);
  const timeScale = useReplayState((state) => state.timeScale);
  const { from, to } = useReplayState(({ chapter }) => chapter);
  const lanes = useMemo(() => lanesOf(replay, words), [replay, words]);
  const corners = [...instantsOf(replay), ...timeScale.map((stretch) => stretch.from)].toSorted((a, b) => a - b);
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
          {bands
            .filter((band) => band.to > from && band.from < to)
            .map((band) => (
              <div
                key={`${band.kind} ${band.from} ${band.label}`}
                className={css["band"]}
                data-kind={band.kind}
                style={placed(timeScale, band)}
              >
                {band.level === undefined ? null : <i style={{ clipPath: filled(band, corners, timeScale) }} />}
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

/** The level is straight between two renewals and two bends. */
function filled({ from, to, level }: Band, corners: readonly number[], timeScale: TimeScale): string {
  const [left, right] = [across(timeScale, from), across(timeScale, to)];
  const end = Math.min(to, timeScale.at(-1)?.to ?? to);
  const instants = [from, ...corners.filter((at) => at > from && at < end).flatMap((at) => [at - 1, at]), end - 1];
  const points = instants.map(
    (at) => `${(100 * (across(timeScale, at) - left)) / (right - left)}% ${100 - 100 * (level?.(at) ?? 0)}%`,
  );
  return `polygon(0 100%, ${points.join()}, 100% 100%)`;
}

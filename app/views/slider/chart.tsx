/** A cumulative distribution of the time without a leader, as in Figure 16 of the Raft paper. */
import { least } from "d3-array";
import { curveStepAfter, line } from "d3-shape";
import type { MouseEvent } from "react";
import type { TimerRule } from "../../../engine/index.ts";
import {
  clampedRatio,
  type Downtimes,
  DOWNTIME_MAX_MS,
  medianTrial,
  ranked,
  TRIALS,
} from "../../../engine/api/replay.ts";
import { useMessages } from "../../i18n/store.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import css from "./slider.module.css";
import { SLIDER_MESSAGES } from "./messages.ts";

interface Trial {
  readonly rule: TimerRule;
  readonly trial: number;
}

interface Props {
  readonly downtimes: Downtimes;
  readonly selected: Trial;
  readonly selectedText: string;
  readonly onSelect: (trial: Trial) => void;
}

const CURVES: readonly TimerRule[] = ["paper", "etcd"];
const TICKS = [100, 300, 1_000, DOWNTIME_MAX_MS];
const SHARES = [0, 0.5, 1];
/** No election ends sooner than half the shortest timeout after the crash. */
const DOWNTIME_MIN_MS = 75;
/** Every so many runs have a dot. Those between can be selected too. */
const DOT_EVERY = 10;

export const formatMs = (ms: number): string => ms.toLocaleString("en");

export function DowntimeChart({ downtimes, selected, selectedText, onSelect }: Props) {
  const messages = useMessages(SLIDER_MESSAGES);
  const [measure, size] = useSize();
  const { width = 0, height = 0 } = size ?? {};
  // d3's scales would add 10 kB to every embedded slider.
  const x = (ms: number): number =>
    width * clampedRatio(Math.log(ms / DOWNTIME_MIN_MS), Math.log(DOWNTIME_MAX_MS / DOWNTIME_MIN_MS));
  const y = (share: number): number => height * (1 - share);
  // A run without a leader lies at the right edge, above the end of the curve.
  const pointsOf = (rule: TimerRule) =>
    ranked(downtimes[rule]).map((trial, rank) => {
      const downtime = downtimes[rule][trial] ?? null;
      return {
        rule,
        trial,
        isStuck: downtime === null,
        cx: x(downtime ?? DOWNTIME_MAX_MS),
        cy: y((rank + 1) / TRIALS),
      };
    });
  const curveOf = (rule: TimerRule): string => {
    const steps = pointsOf(rule).flatMap(({ isStuck, cx, cy }): [number, number][] => (isStuck ? [] : [[cx, cy]]));
    return line().curve(curveStepAfter)([[0, y(0)], ...steps, [x(DOWNTIME_MAX_MS), steps.at(-1)?.[1] ?? y(0)]]) ?? "";
  };
  const summaryOf = (rule: TimerRule): string => {
    const results = downtimes[rule];
    const median = results[medianTrial(results)] ?? null;
    if (results.length < TRIALS) return messages.progress(results.length, TRIALS);
    return median === null ? "" : messages.median(formatMs(median));
  };
  const points = CURVES.flatMap(pointsOf);
  const rank = points.findIndex(({ rule, trial }) => rule === selected.rule && trial === selected.trial);
  const selectNearest = ({ currentTarget, clientX, clientY }: MouseEvent): void => {
    const { left, top } = currentTarget.parentElement?.getBoundingClientRect() ?? { left: 0, top: 0 };
    const nearest = least(points, ({ cx, cy }) => Math.hypot(left + cx - clientX, top + cy - clientY));
    if (nearest) onSelect(nearest);
  };
  return (
    <figure className={css["chart"]} data-runs={downtimes.paper.length}>
      <figcaption>
        {messages.share(TRIALS)}
        {CURVES.map((rule) => (
          <span key={rule} data-series={rule}>
            <b>{messages.rules[rule]}</b> {summaryOf(rule)}
          </span>
        ))}
      </figcaption>
      <div ref={measure} className={css["plot"]}>
        <svg aria-hidden>
          {SHARES.map((share) => (
            <g key={share} transform={`translate(0 ${y(share)})`}>
              <line x2={size?.width} />
              <text dx="-0.4em" dy="0.35em" textAnchor="end">
                {100 * share}%
              </text>
            </g>
          ))}
          {TICKS.map((tick) => (
            <text key={tick} x={x(tick)} y={y(0)} dy="1.3em" textAnchor="middle">
              {formatMs(tick)}
            </text>
          ))}
          {CURVES.map((rule) => (
            <path key={rule} data-series={rule} d={curveOf(rule)} />
          ))}
          {points.map(({ rule, trial, isStuck, cx, cy }, i) =>
            i % DOT_EVERY === DOT_EVERY - 1 ? (
              <circle
                key={rule + trial}
                data-series={rule}
                cx={cx}
                cy={cy}
                r="0.25em"
                data-stuck={isStuck ? "" : undefined}
              />
            ) : null,
          )}
          {points[rank] && (
            <circle data-selected data-series={selected.rule} cx={points[rank].cx} cy={points[rank].cy} r="0.5em" />
          )}
        </svg>
        {/* The range input below does the same for the keyboard. */}
        <div role="presentation" onClick={selectNearest} />
        <input
          type="range"
          className="sr-only"
          max={points.length - 1}
          value={Math.max(0, rank)}
          aria-label={messages.trial}
          aria-valuetext={selectedText}
          onChange={({ target }) => onSelect(points[target.valueAsNumber] ?? selected)}
        />
      </div>
      <p>{messages.axis}</p>
    </figure>
  );
}

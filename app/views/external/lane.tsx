/** The locks of external clients over time, one row per client. A lease's fill drains until its next renewal. */
import type { ClaimView, Micros } from "../../../engine/index.ts";
import type { TimeSpan } from "../../../engine/replay.ts";
import { useRunState } from "../../playback/live/use.ts";
import { layoutLane } from "../../shared/draw/lanes.ts";
import { useThrottled } from "../../shared/ui/throttle.ts";
import type { LaneProps } from "../panels/own-lane.ts";
import css from "./outside.module.css";

const ROWS_MAX = 3;

export function LocksLane({ x, end }: LaneProps) {
  const claims = useThrottled(useRunState(({ furthest }) => furthest.etcd?.claims));
  const held = [...(claims?.values() ?? [])].filter(({ heldAt }) => heldAt !== null);
  const rows = [...new Set(held.map(({ client }) => client).reverse())].slice(0, ROWS_MAX).sort();
  const over = (from: Micros, to: Micros) => ({ left: x(from), width: Math.max(2, x(to) - x(from)) });
  return (
    <div className={css["lane"]}>
      {rows.map((row) => (
        <div key={row}>
          {held
            .filter(({ client }) => client === row)
            .flatMap(({ id, name, heldAt, goneAt, finishedAt, counts }) => [
              <span key={id} style={over(heldAt ?? 0, goneAt ?? end)}>
                <i style={{ clipPath: leasePolygon(counts, { from: heldAt ?? 0, to: goneAt ?? end }, x) }} />
                {rows.length < ROWS_MAX ? name : null}
              </span>,
              goneAt === finishedAt ? null : (
                <span key={`${id} lost`} data-lost="" style={over(goneAt ?? 0, finishedAt ?? end)} />
              ),
            ])}
        </div>
      ))}
    </div>
  );
}

function leasePolygon(renewals: ClaimView["counts"], held: TimeSpan, x: LaneProps["x"]): string {
  const levelAt = (at: Micros): number => {
    const renewal = renewals.findLast((each) => each.at <= at);
    return renewal === undefined ? 1 : Math.max(0, 1 - (at - renewal.at) / renewal.left);
  };
  const fill = { levelAt, breaks: renewals.flatMap(({ at, left }) => [at, at + left]) };
  const [placed] = layoutLane([{ ...held, fill }], { ...held, xOf: (at) => x(at) - x(held.from), breaks: [] });
  return `polygon(${placed?.fill?.map(([left, y]) => `${left}px ${100 * y}%`).join() ?? "0 0"})`;
}

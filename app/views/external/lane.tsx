/** The programs' locks in time, a row for each program. Renewals make a lease a saw: where a tooth is missing, something was wrong. */
import type { ClaimView, Micros } from "../../../engine/index.ts";
import type { LaneProps } from "../panels/own-lane.ts";
import { useWorld } from "../../playback/store/use.ts";
import { usePaced } from "../../shared/ui/use-paced.ts";
import css from "./outside.module.css";

const ROWS_MAX = 3;
const READABLE_MS = 200;

export function LocksLane({ x, end }: LaneProps) {
  const claims = usePaced(
    useWorld(({ furthest }) => furthest.etcd?.claims),
    READABLE_MS,
  );
  const held = [...(claims?.values() ?? [])].filter(({ heldAt }) => heldAt !== null);
  const rows = [...new Set(held.map(({ client }) => client).reverse())].slice(0, ROWS_MAX).sort();
  const over = (from: Micros, to: Micros) => ({ left: x(from), width: Math.max(2, x(to) - x(from)) });
  return (
    <div className={css["lane"]}>
      {rows.map((row) => (
        <div key={row}>
          {held
            .filter(({ client }) => client === row)
            .flatMap(({ id, name, heldAt, goneAt, overAt, counts }) => [
              <span key={id} style={over(heldAt ?? 0, goneAt ?? end)}>
                <i style={{ clipPath: sawOf(counts, goneAt ?? end, (at) => x(at) - x(heldAt ?? 0)) }} />
                {rows.length < ROWS_MAX ? name : null}
              </span>,
              goneAt === overAt ? null : (
                <span key={`${id} lost`} data-lost="" style={over(goneAt ?? 0, overAt ?? end)} />
              ),
            ])}
        </div>
      ))}
    </div>
  );
}

function sawOf(counts: ClaimView["counts"], end: Micros, x: LaneProps["x"]): string {
  const teeth = counts.map(({ at, left }, i) => {
    const until = counts[i + 1]?.at ?? end;
    return `${x(at)}px 0, ${x(until)}px ${Math.min(100, (100 * (until - at)) / left)}%`;
  });
  return `polygon(${["0 100%", "0 0", ...teeth, "100% 100%"].join()})`;
}

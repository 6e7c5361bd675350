/**
 * The lock's queue in the servers' order, with each entry's lease and the entry that it watches. Rows have a fixed
 * height, so that the arrows between them can be computed.
 */
import { memo } from "react";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useLevel } from "../../../playback/live/use-level.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { SpanRing } from "../../../shared/ui/span-ring.tsx";
import { classes } from "../../../shared/ui/css.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { keyOf, letterOf, type LockRow, rowsOf, standsForClient } from "../../../playback/store/lock-facts.ts";
import { Badge } from "./badge.tsx";
import css from "./lock.module.css";

/** With more rows than this, each has a single line. */
const ROOMY = 6;
const NO_ROWS: readonly LockRow[] = [];
/** Row heights at a 16 px root font. They must match the style sheet. */
const TALL = 58;
const FLAT = 30;

export function Queue() {
  const { text } = useLanguage();
  const { scale } = usePalette();
  const system = useView(({ lab }) => lab?.lab ?? "");
  const rows = useView(({ lab }) => (lab === null ? NO_ROWS : rowsOf(lab)));
  const flat = rows.length > ROOMY;
  const height = (flat ? FLAT : TALL) * scale;
  return (
    <div className={css["queue"]} data-flat={flat ? "" : undefined}>
      <svg className={css["arrows"]} height={rows.length * height} aria-hidden>
        {rows.map(({ place, watches }, i) =>
          place === null || watches === null ? null : (
            <path
              key={place.identity}
              className={css["arrow"]}
              d={arrow(i * height, watches.row * height, height, scale)}
            />
          ),
        )}
      </svg>
      <ol>
        {rows.map((row) => (
          <QueueRow key={keyOf(row)} row={row} lab={system} flat={flat} />
        ))}
      </ol>
      {rows.length === 0 ? <p className={css["quiet"]}>{text("lock.queue.none")}</p> : null}
    </div>
  );
}

/** The path of an arrow from one row up to another. It curves further left the longer it is. */
function arrow(from: number, to: number, height: number, scale: number): string {
  const x = 15 * scale;
  const near = Math.abs(from - to) <= height;
  const bulge = near ? x - 5 * scale : Math.max(1, x - 11 * scale);
  const [y0, y1] = [from + height / 2 - 5 * scale, to + height / 2 + 6 * scale];
  const head = 3.5 * scale;
  return `M${x} ${y0}C${bulge} ${y0} ${bulge} ${y1} ${x} ${y1}m${-head} ${-head * 0.2}l${head} ${head * 0.2}l${-head * 0.4} ${head}`;
}

const QueueRow = memo(function QueueRow({
  row,
  lab,
  flat,
}: {
  readonly row: LockRow;
  readonly lab: string;
  readonly flat: boolean;
}) {
  const { text, find } = useLanguage();
  const player = usePlayer();
  const { client, place, lockStatus } = row;
  const level = useLevel<HTMLLIElement>(row.holds === true ? place : null);
  const playbackTime = place?.watches ?? null;
  const order = place?.order ?? null;
  const ahead = row.watches?.client ?? null;
  const says =
    lockStatus === "waits" && client !== null && client.state !== "waiting"
      ? text(`lock.state.${client.state}`)
      : lockStatus === "waits" && ahead !== null
        ? text("lock.waits-for", { id: letterOf(ahead) })
        : text(`lock.standing.${client === null && lockStatus === "unaware" ? "holds" : lockStatus}`);
  const more =
    client?.error ??
    (playbackTime === "*"
      ? text("lock.watches.all")
      : playbackTime === null || (flat && ahead !== null)
        ? null
        : text("lock.watches", { what: tail(playbackTime) }));
  const orderLabel = find(`lock.order.${lab}`) ?? text("lock.order.plain");
  return (
    <li
      ref={level}
      className={css["row"]}
      data-standing={lockStatus}
      data-ahead={ahead === null ? undefined : ""}
      data-held={client?.held === true ? "" : undefined}
      aria-label={text("lock.row", {
        id: client === null ? text("lock.foreign") : letterOf(client.id),
        says,
        order: order === null ? "" : `${orderLabel} ${order}`,
      })}
    >
      <Badge id={client?.id ?? null} small={flat} />
      <span className={css["what"]}>
        <b>{says}</b>
        <small>{more ?? ""}</small>
      </span>
      {place === null ? null : (
        <span className={css["figures"]}>
          <code title={place.identity}>{tail(place.identity)}</code>
          {order === null ? null : (
            <span>
              {orderLabel} {order}
            </span>
          )}
        </span>
      )}
      <span className={css["ring"]}>
        {place?.expiresAt == null ? null : (
          <SpanRing frames={player} from={place.renewedAt ?? 0} until={place.expiresAt} />
        )}
      </span>
      <span className={classes(css["token"])}>
        {client?.token == null || !standsForClient(row) ? "" : `#${client.token}`}
      </span>
    </li>
  );
});

/** Shows the end of a key, because all keys start with the lock's name. */
function tail(identity: string): string {
  const cut = identity.lastIndexOf("/");
  const last = cut < 0 ? identity : identity.slice(cut + 1);
  return last.length > 12 ? `…${last.slice(-10)}` : cut < 0 ? last : `…/${last}`;
}

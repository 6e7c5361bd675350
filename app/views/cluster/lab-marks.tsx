/**
 * Draws a lock run's clients and resource beside the ring. An outline shows that a client thinks it holds the lock, and
 * turns red and hatched if it does not. Arrows point to the client that each one waits for.
 */
import { type KeyboardEvent, memo, type MouseEvent } from "react";
import type { ProcessId } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useLevel } from "../../playback/live/use-level.ts";
import { usePlayer, useView, useRunId } from "../../playback/live/use.ts";
import {
  holderOf,
  letterOf,
  type LockRow,
  rowsOf,
  standsForClient,
  verdictOf,
} from "../../playback/store/lock-facts.ts";
import { SpanRing } from "../../shared/ui/span-ring.tsx";
import { describeSession, SESSION_MESSAGES } from "../session-messages.ts";
import type { StageLayout } from "./geometry.ts";
import { splitInTwo } from "./in-two.ts";
import { interactionOf } from "./interaction.ts";
import css from "./lab-marks.module.css";
import { shorten } from "./labels.ts";

const NO_ROWS: readonly LockRow[] = [];

export default function LabMarks({ layout }: { readonly layout: StageLayout }) {
  const rows = useView(({ lab }) => (lab === null ? NO_ROWS : rowsOf(lab))).filter(standsForClient);
  const system = useView(({ lab }) => lab?.lab ?? "");
  const writer = useView(({ lab }) => (lab === null ? null : (holderOf(lab)?.client ?? null)));
  return (
    <>
      {layout.clientLayout === "square" || layout.clientsBelow
        ? null
        : rows.map(({ client, watches }) =>
            client === null || watches?.client == null ? null : (
              <Arrow key={client.id} from={client.id} to={watches.client} layout={layout} />
            ),
          )}
      <pattern
        id="believed-hatch"
        className={css["hatch"]}
        width={7}
        height={7}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect width={7} height={7} />
        <path d="M1 0v7" />
      </pattern>
      <SessionMarks layout={layout} />
      <Resource layout={layout} writer={writer} />
      {rows
        .toSorted(byClient)
        .map((row) =>
          row.client === null ? null : <Mark key={row.client.id} row={row} lab={system} layout={layout} />,
        )}
    </>
  );
}

/** Keeps the DOM order stable as the queue changes. */
function byClient({ client: a }: LockRow, { client: b }: LockRow): number {
  return a === null || b === null ? 0 : Number(a.id.slice(1)) - Number(b.id.slice(1));
}

/** An arrow along the left side, from a client to the one that it watches. */
function Arrow({
  from,
  to,
  layout,
}: {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly layout: StageLayout;
}) {
  const [a, b] = [layout.places.get(from), layout.places.get(to)];
  if (a === undefined || b === undefined) return null;
  const { clientScale: scale, clientBox } = layout;
  const up = b.y < a.y;
  const x = a.x - clientBox.width / 2 + 18 * scale;
  const y0 = a.y + (up ? -1 : 1) * (clientBox.height / 2);
  const y1 = b.y + (up ? 1 : -1) * (clientBox.height / 2 + 3 * scale);
  const h = 3.5 * scale;
  const head = up ? h : -h;
  return <path className={css["arrow"]} d={`M${x} ${y0}V${y1}m${-h} ${head}l${h} ${-head}l${h} ${head}`} aria-hidden />;
}

const Mark = memo(function Mark({
  row,
  lab,
  layout,
}: {
  readonly row: LockRow;
  readonly lab: string;
  readonly layout: StageLayout;
}) {
  const { text, find } = useLanguage();
  const player = usePlayer();
  const interaction = interactionOf(useRunId());
  const { client, lockStatus, watches, place: queued } = row;
  const level = useLevel<SVGRectElement>(row.holds === true ? queued : null);
  const place = client === null ? undefined : layout.places.get(client.id);
  if (client === null || place === undefined) return null;
  const { clientScale: scale, clientLayout, clientBox, clientsBelow } = layout;
  const { width, height } = clientBox;
  const ahead = watches?.client ?? null;
  const label =
    lockStatus === "waits" && client.state !== "waiting"
      ? text(`lock.state.${client.state}`)
      : lockStatus === "waits" && ahead !== null
        ? text("lock.waits-for", { id: letterOf(ahead) })
        : text(`lock.standing.${lockStatus}`);
  const letter = letterOf(client.id);
  const isSquare = clientLayout === "square";
  const tag = isSquare ? width : 26 * scale;
  const pad = isSquare ? 0 : (clientsBelow ? 6 : 10) * scale;
  const left = pad + tag + (clientsBelow ? 6 : 9) * scale;
  const radius = (isSquare ? 7 : 9) * scale;
  const middle = height / 2;
  const more = clientsBelow ? "" : moreOf(row, find(`lock.order.${lab}`) ?? text("lock.order.plain"), text);
  const line = (more === "" ? 0 : 8) * scale;
  const openMenu = (x: number, y: number, byKey: boolean): void =>
    interaction.setState({ menu: { member: client.id, x, y, byKey }, pointedAt: null });
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    if (!["Enter", " ", "m", "M", "ContextMenu"].includes(event.key) || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    const box = event.currentTarget.getBoundingClientRect();
    openMenu(box.right, box.top, true);
  };
  const onPress = (event: MouseEvent<SVGGElement>): void => {
    event.preventDefault();
    openMenu(event.clientX, event.clientY, false);
  };
  return (
    <g
      className={css["mark"]}
      data-client={client.id}
      data-standing={lockStatus}
      data-liveness={client.liveness}
      role="button"
      // Many clients would be too many tab stops. The Code panel offers the same actions by keyboard.
      tabIndex={isSquare ? -1 : 0}
      aria-label={`${letter}: ${label}`}
      aria-haspopup="menu"
      onClick={onPress}
      onContextMenu={onPress}
      onKeyDown={onKeyDown}
      transform={`translate(${place.x - width / 2} ${place.y - middle})`}
    >
      <title>{`${letter}: ${label}`}</title>
      <rect className={css["box"]} width={width} height={height} rx={radius} fill="url(#believed-hatch)" />
      <rect ref={level} className={css["level"]} width={width} height={height} rx={radius} />
      {isSquare ? null : (
        <rect className={css["tag"]} x={pad} y={middle - tag / 2} width={tag} height={tag} rx={7 * scale} />
      )}
      <text className={css["letter"]} x={pad + tag / 2} y={middle} fontSize={(letter.length > 1 ? 10.5 : 13) * scale}>
        {letter}
      </text>
      {isSquare ? null : (
        <>
          {clientsBelow ? (
            splitInTwo(label).map((part, i, { length }) => (
              <text
                key={part}
                className={css["says"]}
                x={left}
                y={middle + (i - (length - 1) / 2) * 13 * scale}
                fontSize={11 * scale}
              >
                {shorten(part, 11)}
              </text>
            ))
          ) : (
            <text className={css["says"]} x={left} y={middle - line} fontSize={12 * scale}>
              {shorten(label, queued === null ? 22 : 18)}
            </text>
          )}
          <text className={css["quiet"]} x={left} y={middle + line} fontSize={11 * scale}>
            {shorten(more, 18)}
          </text>
          {clientsBelow || queued?.expiresAt == null ? null : (
            <SpanRing
              frames={player}
              x={width - 32 * scale}
              y={middle - 13 * scale}
              width={26 * scale}
              height={26 * scale}
              from={queued.renewedAt ?? 0}
              until={queued.expiresAt}
            />
          )}
        </>
      )}
    </g>
  );
});

/** A client's second line: its error, or else its token while it holds the lock and its position while it waits. */
function moreOf({ client, place }: LockRow, order: string, text: Language["text"]): string {
  if (client === null) return "";
  if (client.error !== null) return client.error;
  if (client.liveness === "paused") return text("liveness.paused");
  if (client.believes && client.token !== null) return text("lock.token", { token: client.token });
  return place?.order == null ? "" : `${order} ${place.order}`;
}

function Resource({ layout, writer }: { readonly layout: StageLayout; readonly writer: ProcessId | null }) {
  const { text } = useLanguage();
  const resource = useView((view) => view.lab?.resource ?? null);
  const over = useView(({ lab }) => lab !== null && verdictOf(lab).is === "over");
  const place = resource === null ? undefined : layout.places.get(resource.id);
  if (resource === null || place === undefined) return null;
  const { clientScale: scale, resourceBox, clientBox, clientLayout } = layout;
  const { width, height } = resourceBox;
  const from = writer === null ? undefined : layout.places.get(writer);
  const x = place.x - width / 2;
  const rule =
    resource.lostUpdates > 0
      ? text("lock.lost-updates", { count: resource.lostUpdates })
      : !resource.fenced
        ? text("lock.open")
        : resource.greatest === null
          ? text("lock.fenced.any")
          : text("lock.fenced", { token: resource.greatest });
  return (
    <g role="img" aria-label={`${text("lock.resource")}: ${rule}`}>
      {from === undefined || clientLayout === "square" ? null : (
        <path
          className={css["hold"]}
          d={`M${from.x - clientBox.width / 2} ${from.y}h${-9 * scale}V${place.y}h${9 * scale}`}
          aria-hidden
        />
      )}
      <g
        className={css["resource"]}
        transform={`translate(${x} ${place.y - height / 2})`}
        data-danger={resource.lostUpdates > 0 ? "" : undefined}
      >
        <rect width={width} height={height} rx={4 * scale} />
        <text x={12 * scale} y={18 * scale} fontSize={12 * scale} fontWeight={600}>
          {text("lock.resource")}
        </text>
        <text className={css["quiet"]} x={12 * scale} y={34 * scale} fontSize={11 * scale}>
          {shorten(rule, 26)}
        </text>
        {over || place.y + height > layout.height ? null : (
          <text className={css["quiet"]} y={height + 16 * scale} fontSize={11 * scale} aria-hidden>
            {text("lab.client.hint")}
          </text>
        )}
      </g>
    </g>
  );
}

const [WIDTH, HEIGHT, STEP] = [210, 36, 41];

/** Draws the database sessions that fit under a single server. The Lock panel lists them all, and is accessible. */
function SessionMarks({ layout }: { readonly layout: StageLayout }) {
  const strings = useMessages(SESSION_MESSAGES);
  const sessions = useView(({ lab }) => (lab?.servers.length === 1 ? lab.sessions : undefined)) ?? [];
  const { center, disc, scale, height, clientsBelow, clientBox } = layout;
  const top = center.y + disc + 18 * scale;
  const room = Math.max(0, height - top - (clientsBelow ? clientBox.height : 0));
  return (
    <g transform={`translate(${center.x} ${top}) scale(${scale})`} aria-hidden>
      {sessions.slice(0, Math.floor(room / (STEP * scale))).map((session, i) => {
        const { whose, lock } = describeSession(strings, session);
        return (
          <g
            key={session.id}
            className={css["resource"]}
            transform={`translate(${-WIDTH / 2} ${i * STEP})`}
            data-danger={new Set(session.takenBy).size > 1 ? "" : undefined}
          >
            <rect width={WIDTH} height={HEIGHT} rx={6} />
            <text x={10} y={14} fontSize={11}>{`${strings.session(session.id)} · ${whose}`}</text>
            <text x={10} y={29} fontSize={12} fontWeight={600}>
              {shorten(lock, 24)}
            </text>
          </g>
        );
      })}
    </g>
  );
}

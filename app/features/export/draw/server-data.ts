/** Draws the servers' data for exported images: their Raft logs, or etcd's console and keys. */
import { SECOND } from "../../../../engine/index.ts";
import {
  callsAt,
  isStale,
  leaseLeft,
  logOf,
  serversAt,
  type ServerSnapshot,
  storeAt,
} from "../../../../engine/replay.ts";
import { cellOf, type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { answerOf } from "../../../views/story/stage/cluster/call-text.ts";
import { CLUSTER_MESSAGES } from "../../../views/story/stage/cluster/messages.ts";
import type { ReplayFrame } from "../../../views/story/stage/server-state.ts";
import type { DrawStyle } from "./style.ts";
import { text } from "./text.ts";

const LOG_COLUMNS = 6;
const LINE_PX = 19;

export function drawLogs(style: DrawStyle, moment: ReplayFrame, box: Rect): Shapes {
  const { replay, at } = moment;
  const { logs, applied } = style.strings;
  const cluster = CLUSTER_MESSAGES[style.lang];
  const servers = serversAt(replay, at);
  const skipped = Math.max(0, ...servers.map((server) => logOf(server, replay, at).length - LOG_COLUMNS));
  const call = callsAt(replay, at).at(-1);
  const rows = { ...box, y: box.y + LINE_PX, height: Math.min(box.height - 2.4 * LINE_PX, 46 * servers.length) };
  const small = { size: 12, fill: style["ink-2"] };
  return [
    text(logs, box.x, box.y + 6, small),
    text(applied, box.x + box.width, box.y + 6, { ...small, anchor: "end" }),
    servers.map((server, i) => drawLog(style, server, moment, skipped, cellOf(rows, i, 1, servers.length, 4))),
    call &&
      text(
        `${call.does === "write" ? cluster.write(call.value ?? "") : cluster.read} → ${answerOf(call, replay, cluster)}`,
        box.x,
        rows.y + rows.height + 18,
        { size: 15, bold: true, fill: isStale(call, replay) ? style.danger : style.ink, room: box.width },
      ),
  ];
}

/** Uncommitted entries are dashed. */
function drawLog(
  style: DrawStyle,
  server: ServerSnapshot,
  { replay, at }: ReplayFrame,
  skipped: number,
  row: Rect,
): Shapes {
  const y = row.y + row.height / 2;
  const type = { size: Math.min(15, row.height * 0.8), fill: style.ink, bold: true };
  const entries = logOf(server, replay, at)
    .slice(skipped)
    .map(({ term, label }, i) => {
      const cell = cellOf({ ...row, x: row.x + 30, width: row.width - 80 }, i, LOG_COLUMNS, 1, 3);
      if (term === 0) return rect(cell, 4, style.line);
      const counts = skipped + i < server.commit;
      const inner = {
        ...type,
        fill: counts ? style["on-term"] : style.ink,
        anchor: "middle",
        room: cell.width - 4,
      } as const;
      const [x, isTall] = [cell.x + cell.width / 2, cell.height > 26];
      return [
        rect(cell, 4, style.term(term), counts ? {} : { "fill-opacity": 0.3, ...stroke(style.mark, 1.2, "3 2") }),
        text(label || "·", x, y - (isTall ? 6 : 0), inner),
        isTall && text(style.strings.term(term), x, y + 8, { ...inner, size: 9, bold: false }),
      ];
    });
  return [
    text(server.id, row.x, y, type),
    entries,
    text(server.value ?? "", row.x + row.width, y, { ...type, anchor: "end", room: 46 }),
  ];
}

export function drawStore(style: DrawStyle, { replay, at }: ReplayFrame, box: Rect): Shapes {
  const cluster = CLUSTER_MESSAGES[style.lang];
  const latest = new Map(storeAt(replay, "changes", at).map((change) => [change.key, change]));
  const facts = [...latest.values()]
    .slice(-2)
    .map(({ key, type, value, revision }) => [
      type === "put" ? `${key} = ${value}` : `${key}: ${cluster.deleted}`,
      `revision ${revision}`,
    ]);
  const [lease, left] = [storeAt(replay, "leases", at).at(-1), leaseLeft(replay, at)];
  if (lease !== undefined && left !== null)
    facts.push([cluster.lease(lease.ttl), cluster.left((left / SECOND).toFixed(1))]);
  const screen = { ...box, height: box.height - 24 * Math.max(2, facts.length) - 4 };
  const lines = storeAt(replay, "lines", at).flatMap((line) =>
    (line.stream === "typed" ? `$ ${line.text}` : line.text).split("\n").filter(Boolean),
  );
  const mono = { size: 13, mono: true, fill: style.ink, room: box.width - 20 };
  return [
    rect(screen, 8, style.sunk, stroke(style.line, 1)),
    lines
      .slice(-Math.floor((screen.height - 8) / LINE_PX))
      .map((line, i) => text(line, box.x + 10, box.y + 14 + i * LINE_PX, { ...mono, bold: line.startsWith("$") })),
    facts.map(([what = "", value = ""], i) => {
      const y = box.y + screen.height + 18 + 24 * i;
      return [
        text(what, box.x, y, { size: 15, bold: true, fill: style.ink, room: box.width - 90 }),
        text(value, box.x + box.width, y, { size: 13, fill: style["ink-2"], anchor: "end" }),
      ];
    }),
  ];
}

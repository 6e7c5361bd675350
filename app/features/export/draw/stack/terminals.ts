/** The terminals, the chips and the list of keys, for exported images. */
import { KEYS_SHOWN } from "../../../../../engine/index.ts";
import { keyCount } from "../../../../views/live/panels/etcd/keyspace.ts";
import { rect, type Shapes, stroke, tag } from "../../../../shared/draw/svg.ts";
import { centreOf, clamp } from "../../../../views/stage/stack/picture/geometry.ts";
import { PICTURE_MESSAGES } from "../../../../views/stage/stack/picture/messages.ts";
import { boxAt } from "../../../../views/stage/stack/picture/routes.ts";
import { TERMINAL_MESSAGES } from "../../../../views/stage/stack/terminals/messages.ts";
import { columnsOf, keyListOf, ROW_INSET, rowFace, rowGlyph } from "../../../../views/stage/stack/terminals/rows.ts";
import {
  type ChipFace,
  LINE_HEIGHT,
  TERMINAL_FRAME,
  type TerminalFace,
  type TerminalScene,
} from "../../../../views/stage/stack/terminals/scene.ts";
import { wordedLine } from "../../../../views/live/panels/etcd/shell-messages.ts";
import type { DrawStyle } from "../style.ts";
import { text } from "../text.ts";
import { drawHead, drawLeaseBar, drawStoreHead } from "./lock.ts";
import { fitting, glyph, pill, pillWidth } from "../parts.ts";

/** An image cannot scroll, so its rows are lower than the page's. */
const ROW = 21;

export function drawTerminals(style: DrawStyle, { layout, terminals, chips, hiddenChips }: TerminalScene): Shapes {
  const [hidden] = hiddenChips;
  const drawChip = ({ name, box, fault }: ChipFace): Shapes => {
    const { x, y } = centreOf(box);
    const fill = fault === "" ? style["ink-2"] : style.danger;
    return [
      rect(box, 7, style.raised, stroke(fault === "" ? style["line-strong"] : style.danger, 1, fault !== "" && "3 3")),
      text(name, x, y, { size: 13, bold: true, anchor: "middle", fill, room: box.width - 6 }),
    ];
  };
  return [
    drawHead(style, layout.heads.clients, PICTURE_MESSAGES[style.lang].clients),
    chips.map(drawChip),
    hidden && drawChip({ ...hidden, name: `+${hiddenChips.length}` }),
    terminals.map((face) => tag("g", { "data-terminal": face.name }, drawTerminal(style, face))),
  ];
}

function drawTerminal(style: DrawStyle, { name, box, terminal, fault, status, isStalled }: TerminalFace): Shapes {
  const x = box.x + 10;
  const room = box.width - 20;
  const count = Math.floor((box.height - TERMINAL_FRAME.head - 6) / LINE_HEIGHT);
  const lines = terminal.lines.slice(-count).map((line) => wordedLine(line, style.lang));
  const nameWidth = pillWidth(name, {});
  const fill = fault !== "" || isStalled ? style.danger : style["ink-3"];
  return [
    rect(box, 12, style.raised, stroke(style.line, 1.5)),
    pill(name, { x: x + nameWidth / 2, y: box.y + 19 }, { fill: style.ink, ink: style.paper }),
    text(fault || status, x + nameWidth + 8, box.y + 19, { size: 13, fill, room: room - nameWidth - 8 }),
    lines.map(({ stream, text: words }, i) =>
      text(
        `${stream === "typed" ? "$ " : ""}${words.trimEnd()}`,
        x,
        box.y + TERMINAL_FRAME.head + (i + 0.5) * LINE_HEIGHT,
        {
          size: 13,
          mono: true,
          bold: stream === "typed",
          fill: stream === "stderr" ? style.danger : style.ink,
          room,
        },
      ),
    ),
  ];
}

/** The rows around the one that the page scrolls to. The last line counts the others. */
export function drawKeyList(style: DrawStyle, scene: TerminalScene): Shapes {
  const box = boxAt(scene.layout.keys, 0);
  const list = keyListOf(scene);
  const places = Math.floor((box.height - 6) / ROW);
  const count = list.rows.length > places ? places - 1 : places;
  const first = clamp((list.sought?.index ?? 0) - count + 1, 0, Math.max(0, list.rows.length - count));
  const shown = list.rows.slice(first, first + count);
  const columns = columnsOf(box.width);
  const yOf = (i: number): number => box.y + 4 + (i + 0.5) * ROW;
  const quiet = { size: 13, fill: style["ink-3"] };
  const keyX = box.x + ROW_INSET.left;
  const valueX = keyX + columns.key;
  const leaseEnd = valueX + columns.value + columns.revision + columns.lease;
  const untold =
    keyCount(scene.model.store.etcd) -
    [...list.keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put").length;
  const hidden = list.rows.length - shown.length + (list.keys.size >= KEYS_SHOWN ? Math.max(0, untold) : 0);
  const rows = shown.map((row, i) => {
    const face = rowFace(row, list, scene);
    const y = yOf(i);
    const band = { x: box.x + 4, y: y - ROW / 2, width: box.width - 8, height: ROW };
    const bar = { x: leaseEnd - columns.lease, y: y - 4, width: columns.lease - 62, height: 8 };
    return tag("g", { "data-row": face.name }, [
      face.holds && rect(band, 8, style["keeping-wash"]),
      list.changed.has(face.id) && rect(band, 8, style["accent-wash"], stroke(style.cause, 1.5)),
      glyph(rowGlyph(face), { x: box.x + 20, y }, 15, style["ink-3"]),
      text(face.name, keyX, y, { size: 13, mono: true, fill: style.ink, room: columns.key - 6 }),
      text(face.value, valueX, y, { size: 13, mono: true, fill: style["ink-2"], room: columns.value - 6 }),
      columns.revision > 0 &&
        face.revision !== null &&
        text(PICTURE_MESSAGES[style.lang].shortRevision(face.revision), valueX + columns.value, y, quiet),
      bar.width > 0 && drawLeaseBar(style, face, bar, scene.view.at),
      face.lease && text(fitting(face.left, 13, 56), leaseEnd - 6, y, { ...quiet, anchor: "end" }),
      face.watchers && glyph("eye", { x: leaseEnd + 8, y }, 14, style["ink-3"]),
      columns.watchers > 40 && text(face.watchers, leaseEnd + 20, y, { ...quiet, room: columns.watchers - 20 }),
    ]);
  });
  return [
    drawStoreHead(style, scene),
    rect(box, 12, style.raised, stroke(style.line, 1.5)),
    rows,
    hidden > 0 && text(PICTURE_MESSAGES[style.lang].moreKeys(hidden), keyX, yOf(shown.length), quiet),
    list.rows.length === 0 && text(TERMINAL_MESSAGES[style.lang].empty, box.x + 12, yOf(0), quiet),
  ];
}

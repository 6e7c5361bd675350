/** An image cannot scroll, so it shows the last lines of each terminal, and a part of the list. */
import { type ConsoleLine, KEYS_SHOWN } from "../../../../../engine/index.ts";
import { isTableLine } from "../../../stage/console/model.ts";
import { clamp } from "../../marks/geometry.ts";
import { type Face, plate } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { placeIn, words } from "../../marks/pieces.ts";
import { boxAt } from "../../scene/routes.ts";
import type { Type } from "../../marks/text-fit.ts";
import { LINE_HEIGHT, TERMINAL_FRAME, type TerminalFace, TEXT_INSET } from "./faces.ts";
import { LIST_PADDING, listFace, ROW_HEIGHT, ROW_TYPE, rowBox, rowFace } from "./list-faces.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";
import { keyListOf } from "./rows.ts";
import type { TerminalScene } from "./scene.ts";

/** @param worded translates the shell's own notices, and adds the page's hints */
export function stillScreen(
  { ruler }: TerminalScene,
  face: TerminalFace,
  worded: (lines: readonly ConsoleLine[]) => readonly ConsoleLine[],
): Face {
  const { box, terminal, statusLine } = face;
  const { head, padding } = TERMINAL_FRAME;
  const width = box.width - 2 * padding;
  const room = width - 2 * TEXT_INSET;
  const count = Math.floor((box.height - head - padding - (statusLine?.box.height ?? 0)) / LINE_HEIGHT);
  const latest = terminal.lines.findLast(({ stream }) => stream === "typed")?.n ?? Infinity;
  const rows = worded(terminal.lines)
    .slice(-count)
    .flatMap(({ n, stream, text }) => {
      const type: Type = { size: 13, isMono: true, weight: stream === "typed" ? 600 : 400 };
      const whole = `${stream === "typed" ? "$ " : ""}${text.trimEnd()}`;
      const ink = stream === "stderr" ? "danger-ink" : n >= latest || stream === "typed" ? "ink" : "ink-2";
      const parts = isTableLine(text) ? [whole] : ruler.wrap(whole, type, room);
      return parts.map((part) => ({ piece: words(ruler, part.trimEnd(), type, ink, { room }), isLatest: n >= latest }));
    });
  const marks = rows.slice(-count).flatMap(({ piece, isLatest }, i) => {
    const line = { x: box.x + padding, y: box.y + head + i * LINE_HEIGHT, width, height: LINE_HEIGHT };
    return [
      ...(isLatest ? [plate(line, { radius: 0, fill: "accent-wash" })] : []),
      ...placeIn(piece, { ...line, x: line.x + TEXT_INSET }, "start"),
    ];
  });
  return { marks };
}

/**
 * The rows around the one that the page scrolls to. The last line counts the others.
 * @param keyCount the number of keys in the store, of which a replay keeps only some
 */
export function stillList(scene: TerminalScene, keyCount: number): readonly Face[] {
  const { layout, language, ruler } = scene;
  if (scene.table) return [listFace(scene), scene.table];
  const list = keyListOf(scene);
  const { rows } = list;
  const places = Math.floor((boxAt(layout.keys, 0).height - LIST_PADDING) / ROW_HEIGHT);
  const unlisted = unlistedKeys(list, keyCount);
  const needsLastLine = rows.length > places || unlisted > 0;
  const shown = rowsUpToSought(list, needsLastLine ? places - 1 : places);
  const hidden = rows.filter((row) => row.is === "key" && !shown.includes(row)).length + unlisted;
  const more = hidden > 0 ? PICTURE_MESSAGES[language.lang].moreKeys(hidden) : "";
  const note = words(ruler, rows.length === 0 ? TERMINAL_MESSAGES[language.lang].empty : more, ROW_TYPE, "ink-3");
  const last = rowBox(scene, shown.length);
  return [
    listFace(scene),
    ...shown.map((row, place) => rowFace(scene, list, row, place)),
    { marks: placeIn(note, { ...last, x: last.x + TEXT_INSET }, "start") },
  ];
}

type KeyList = ReturnType<typeof keyListOf>;

/** A view that is full has dropped keys. This is the number of those that still exist. */
function unlistedKeys({ keys }: KeyList, keyCount: number): number {
  if (keys.size < KEYS_SHOWN) return 0;
  const existing = [...keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put");
  return Math.max(0, keyCount - existing.length);
}

/** The first rows, or else those that end with the sought one. */
function rowsUpToSought({ rows, sought }: KeyList, count: number): KeyList["rows"] {
  const first = clamp((sought?.index ?? 0) - count + 1, 0, Math.max(0, rows.length - count));
  return rows.slice(first, first + count);
}

/** The counter is not in etcd, so a stale or refused write opens its card over the logs. */
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { type Box, centreOf, clamp, lengthOf, type Point, rounded } from "../marks/geometry.ts";
import type { Incident, IncidentRow } from "../scene/incident.ts";
import { type Face, type Figure, type LineMark, type Mark, type Paint, plate } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, column, place, placeIn, words } from "../marks/pieces.ts";
import { boxAt, coverOf } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import { SIZE_MIN } from "../marks/text-fit.ts";

/** Its own marks lead from the writer's card to this one. */
export interface IncidentFace extends Face {
  readonly box: Box;
  readonly title: string;
  readonly fate: Incident["write"]["fate"];
  readonly header: Face;
  readonly rows: readonly (Figure & Pick<IncidentRow, "event" | "fate">)[];
  /** The lower left corner of the button that offers the next thing to try. */
  readonly offerAt: Point;
  readonly isWide: boolean;
}

const WIDE_FROM = 560;
const LARGE_ROWS_FROM = 100;
const PADDING = {
  wide: { top: 11.6, right: 34, bottom: 14, left: 10 },
  narrow: { top: 6.8, right: 10, bottom: 5, left: 10 },
};
/** A wide card has its header in a column at the left, and a narrow one in a row at the top. */
const HEADER = { width: 184, gap: 20, height: 27, apart: 6.4, closeButton: 12 };
const OFFER_HEIGHT = 32;
/** The columns of a row, in ems, and the gap between them. */
const COLUMNS = { who: 1.7, what: 6.2, gap: 8 };
const WALL = { width: 48, thickness: 9 };

export function incidentFace(scene: SceneContent, incident: Incident, hasOffer = false): IncidentFace {
  const { layout, language, view } = scene;
  const { write, rows } = incident;
  const { file, counter } = LOCK_MESSAGES[language.lang];
  const title = view.lab?.resource?.counter ? counter.file : file;
  const hue = write.fate === "refused" ? "keeping" : "danger";
  const { box, hidesStore } = coverOf(layout);
  const isWide = box.width >= WIDE_FROM;
  const { top, right, bottom, left } = isWide ? PADDING.wide : PADDING.narrow;
  const inner = { x: box.x + left, y: box.y + top, width: box.width - left - right, height: box.height - top - bottom };
  const taken = isWide ? { x: HEADER.width + HEADER.gap, y: 0 } : { x: 0, y: HEADER.height };
  const list = { x: inner.x + taken.x, y: inner.y + taken.y, width: inner.width - taken.x };
  const listHeight = inner.height - taken.y - (hasOffer ? OFFER_HEIGHT : 0);
  const size = isWide && listHeight >= LARGE_ROWS_FROM ? 17 : 14;
  const height = Math.min(1.55 * size, listHeight / rows.length);
  const gap = (listHeight - rows.length * height) / (rows.length + 1);
  return {
    box,
    title,
    isWide,
    fate: write.fate,
    part: ["incident", write.fate],
    offerAt: { x: list.x, y: inner.y + inner.height },
    marks: hidesStore ? [] : arrowOf(scene, incident, box),
    header: {
      marks: [
        plate(box, { radius: 16, fill: "raised", edge: { paint: hue, width: 2.5 }, shadow: "lifted" }),
        ...(isWide ? wideHeader : narrowHeader)(scene, title, incident, inner, `${hue}-ink`),
      ],
    },
    rows: rows.map((row, i) => {
      const line = { ...list, y: list.y + gap + i * (height + gap), height };
      return {
        event: row.event,
        fate: row.fate,
        box: line,
        marks: rowOf(scene, row, line, size, hue, i === rows.length - 1),
      };
    }),
  };
}

/** A stale write gets through, and a refused one meets a wall. */
function arrowOf({ layout, cards }: SceneContent, { write }: Incident, { x: left, y, width }: Box): LineMark[] {
  const own = cards.findIndex(({ id }) => id === write.client);
  const writer = boxAt(layout.cards, own < 0 ? cards.length : own);
  const start = { x: centreOf(writer).x, y: writer.y + writer.height };
  const x = clamp(start.x, left + WALL.width, left + width - WALL.width);
  const across = (start.y + y) / 2;
  const way = rounded([start, { ...start, y: across }, { x, y: across }, { x, y: y - 3 }], 10);
  const arrow: LineMark = { is: "line", path: way, paint: "danger", width: 4.5 };
  if (write.fate === "stale") return [{ ...arrow, arrows: [lengthOf(way)] }];
  const path = [-1, 1].map((side) => ({ x: x + (side * WALL.width) / 2, y: y - 5 }));
  return [arrow, { is: "line", path, paint: "keeping", width: WALL.thickness }];
}

function wideHeader(
  { ruler, language }: SceneContent,
  title: string,
  { value, verdict }: Incident,
  inner: Box,
  ink: Paint,
): Mark[] {
  const box = { ...inner, width: HEADER.width };
  const name = column(
    0,
    words(ruler, title, { size: 15, weight: 700 }, "ink"),
    words(ruler, PICTURE_MESSAGES[language.lang].afterWrite, { size: 13 }, "ink-2"),
  );
  const sentence = words(ruler, verdict, { size: 15 }, ink, { room: box.width - 8, lines: 2 });
  const size = Math.min(72, box.height - name.height - sentence.height - 2 * HEADER.apart);
  const figure = words(ruler, value, ruler.shrink(value, { size, weight: 700 }, box.width - 8), ink);
  return [
    plate({ ...box, x: box.x + box.width - 1, width: 1 }, { radius: 0, fill: "line" }),
    ...placeIn(column(HEADER.apart, name, figure, sentence), box),
  ];
}

function narrowHeader(
  { ruler, language }: SceneContent,
  title: string,
  { value, verdict }: Incident,
  inner: Box,
  ink: Paint,
): Mark[] {
  const name = column(
    0,
    words(ruler, title, { size: 13, weight: 700 }, "ink", { leading: 1 }),
    words(ruler, PICTURE_MESSAGES[language.lang].afterWrite, { size: 13 }, "ink-2", { leading: 1 }),
  );
  const figure = words(ruler, value, { size: 20, weight: 700 }, ink);
  const figureX = inner.x + name.width + HEADER.apart;
  const sentenceX = figureX + figure.width + HEADER.apart;
  const sentence = words(ruler, verdict, { size: 13 }, ink, {
    room: inner.x + inner.width - HEADER.closeButton - sentenceX,
    lines: 2,
    leading: 1,
  });
  const y = inner.y + name.height / 2;
  return [
    ...place(name, { x: inner.x, y }),
    ...place(figure, { x: figureX, y }),
    ...place(sentence, { x: sentenceX, y }),
  ];
}

function rowOf(
  { ruler, language }: SceneContent,
  { who, what, token, fate, fateText }: IncidentRow,
  box: Box,
  size: number,
  hue: Paint,
  isLast: boolean,
): Mark[] {
  const small = Math.max(SIZE_MIN, 0.85 * size);
  const letter = badge(words(ruler, who, { size, weight: 700 }, isLast ? "on-strong" : "ink"), {
    height: box.height,
    widthMin: COLUMNS.who * size,
    radius: 0.4 * size,
    fill: isLast ? "danger" : "sunk",
  });
  const isStruck = fate === "lost" || fate === "refused";
  const action = words(ruler, what, { size }, isStruck ? "ink-3" : "ink", {
    room: COLUMNS.what * size,
    lines: 2,
    isStruck,
  });
  const actionX = box.x + letter.width + COLUMNS.gap;
  const tokenText = token === null ? "" : PICTURE_MESSAGES[language.lang].token(token);
  const verdict = badge(words(ruler, fateText, { size: small, weight: 650 }, "on-strong"), {
    height: Math.min(box.height, 1.55 * small),
    padding: 0.6 * small,
    fill: hue,
  });
  return [
    ...placeIn(letter, box, "start"),
    ...placeIn(action, { ...box, x: actionX }, "start"),
    ...placeIn(
      words(ruler, tokenText, { size: small }, "ink-2"),
      { ...box, x: actionX + COLUMNS.what * size + COLUMNS.gap },
      "start",
    ),
    ...placeIn(fate !== null && verdict, box, "end"),
  ];
}

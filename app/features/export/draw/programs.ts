/** Draws a lock run for exported images: each client's belief, the actual holder, and the file's contents. */
import { clientName, givenName, isDown } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  hasFile,
  holdsAt,
  programsAt,
  type ProgramSnapshot,
  rowAt,
  wakeUpsAt,
} from "../../../../engine/api/replay.ts";
import { cellOf } from "../../../shared/draw/grid.ts";
import { type Rect, rect, type Shapes } from "../../../shared/draw/svg.ts";
import { isClaimTrue } from "../../../views/stage/lock/card-text.ts";
import { CARD_LETTERS, shortLabel } from "../../../views/story/stage/short-label.ts";
import { cardText, holderNames } from "../../../views/story/stage/card-text.ts";
import { stringsFor } from "../../../views/stage/words/prizes.ts";
import { fileAt, leaseFraction } from "../../../views/story/stage/file-state.ts";
import { exchangesAt, timerLinesAt } from "../../../views/story/stage/record/client-notes.ts";
import { RECORD_MESSAGES } from "../../../views/story/stage/record/messages.ts";
import { recordModelAt } from "../../../views/story/stage/record/record-model.ts";
import { type CardDrawing, drawCardFrame, drawCardOrRow } from "./client-card.ts";
import { drawHighlight, type StageFrame } from "./highlight.ts";
import { type ClientNotes, drawNotes, drawRecord, linesOf } from "./record.ts";
import { placesOfDetails } from "./record-layout.ts";
import { drawServerRow } from "./server-row.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { text } from "../../../views/image/text.ts";

const FACTS_HEIGHT = 44;
/** Below this width the cards are stacked, and the strip of facts has room for two things. */
const ROW_WIDTH_MIN = 500;

export function drawPrograms(style: DrawStyle, moment: StageFrame, box: Rect): Shapes {
  const cards = { ...box, height: box.height - FACTS_HEIGHT - 10 };
  const strip = { ...box, y: box.y + box.height - FACTS_HEIGHT, height: FACTS_HEIGHT };
  const drawStrip = box.width >= ROW_WIDTH_MIN ? drawWideStrip : drawNarrowStrip;
  return [drawClients(style, moment, cards), drawStrip(style, moment, strip)];
}

/** How the clients share their box. */
interface Grid {
  readonly columns: number;
  readonly gap: number;
  /** The distance between a client and its highlight. */
  readonly margin: number;
  readonly draw: (style: DrawStyle, card: CardDrawing, box: Rect, program: ProgramSnapshot) => Shapes;
}

function gridOf(count: number, width: number): Grid {
  if (count > CARDS_MAX) return { columns: Math.min(10, count), gap: 6, margin: 3, draw: drawTile };
  if (width < ROW_WIDTH_MIN) return { columns: 1, gap: 6, margin: 3, draw: drawCardOrRow };
  return { columns: count, gap: 20, margin: 5, draw: drawCardOrRow };
}

function drawClients(style: DrawStyle, moment: StageFrame, box: Rect): Shapes {
  const programs = programsAt(moment.replay, moment.at);
  const { columns, gap, margin, draw } = gridOf(programs.length, box.width);
  const record = recordModelAt(moment, style.lang);
  const places = moment.replay.closeUp && placesOfDetails(box, box.width >= ROW_WIDTH_MIN, record && linesOf(record));
  return [
    programs.map((program, i) => {
      const cell = places?.clients[i]?.card ?? cellOf(box, i, columns, Math.ceil(programs.length / columns), gap);
      return [
        draw(style, drawingOf(style, program, moment), cell, program),
        drawHighlight(style, moment, clientName(program.id), cell, Math.min(12, cell.height / 5), margin),
      ];
    }),
    places?.clients.map(({ notes }, i) => programs[i] && drawNotes(style, notesOf(style, programs[i], moment), notes)),
    record && places && drawRecord(style, record, moment.field, places.record),
  ];
}

function drawWideStrip(style: DrawStyle, moment: StageFrame, strip: Rect): Shapes {
  return drawFactsAndServers(style, moment, factsOf(style, moment), strip, 14);
}

/** The servers replace the second fact if a caption points at one of them. */
function drawNarrowStrip(style: DrawStyle, moment: StageFrame, strip: Rect): Shapes {
  const facts = factsOf(style, moment);
  return moment.replay.servers.some(({ id }) => id === moment.highlight)
    ? drawFactsAndServers(style, moment, facts.slice(0, 1), strip, 6)
    : drawFacts(style, moment, facts, strip, 6);
}

function drawFactsAndServers(
  style: DrawStyle,
  moment: StageFrame,
  facts: readonly Fact[],
  strip: Rect,
  gap: number,
): Shapes {
  const { servers, account } = moment.replay;
  const isLabelled = servers.some(({ id }) => moment.labels?.[id] || givenName(account.topology, id));
  const serverWidth = isLabelled ? 130 : servers.length > 5 ? 50 : 74;
  const width = Math.min(strip.width * 0.55, servers.length * serverWidth);
  return [
    drawFacts(style, moment, facts, { ...strip, width: strip.width - (width + gap) }, gap),
    drawServerRow(style, moment, { ...strip, x: strip.x + strip.width - width, width }),
  ];
}

function drawFacts(style: DrawStyle, moment: StageFrame, facts: readonly Fact[], box: Rect, gap: number): Shapes {
  return facts.map((one, i) => {
    const place = cellOf(box, i, facts.length, 1, gap);
    return [fact(style, one, place), drawHighlight(style, moment, one.part, place, 8, 2)];
  });
}

function drawingOf({ strings }: DrawStyle, program: ProgramSnapshot, { replay, at, labels }: StageFrame): CardDrawing {
  const { id, liveness } = program;
  const [says, verdict] = cardText(strings, program, replay, at);
  const isCutOff = holdsAt({ is: "unreachable", who: id }, replay, at);
  return {
    name: clientName(id),
    title: strings.program(clientName(id)),
    label: shortLabel(labels, clientName(id), CARD_LETTERS[replay.programs.length > 2 ? "row" : "pair"]),
    fault: liveness === "paused" ? strings.roles.paused : isCutOff ? strings.split : null,
    says,
    verdict,
    isTrue: isClaimTrue(program),
    isDown: isDown(liveness),
    level: leaseFraction(program, at),
  };
}

/** The low card of this layout leaves out the client's fault, so its notes have it. */
function notesOf(style: DrawStyle, program: ProgramSnapshot, moment: StageFrame): ClientNotes {
  const { replay, at } = moment;
  const strings = RECORD_MESSAGES[style.lang];
  const { fault } = drawingOf(style, program, moment);
  return {
    states: [...(fault === null ? [] : [fault]), ...timerLinesAt(strings, replay, program.id, at)],
    exchanges: exchangesAt(strings, replay, program.id, at),
  };
}

function drawTile(style: DrawStyle, card: CardDrawing, box: Rect, { state }: ProgramSnapshot): Shapes {
  const isDone = state === "done";
  const type = { size: 14, bold: !isDone, fill: isDone ? style.mark : style.ink, room: box.width - 4 };
  return [
    drawCardFrame(style, card, box),
    text(card.label ? `${card.name} ${card.label}` : card.name, box.x + box.width / 2, box.y + box.height / 2, {
      ...type,
      anchor: "middle",
    }),
  ];
}

interface Fact {
  /** Its name as a highlight. */
  readonly part: string;
  readonly name: string;
  readonly is: string;
  readonly isAnomaly?: boolean;
}

function factsOf(style: DrawStyle, { replay, at, highlight, labels }: StageFrame): Fact[] {
  const strings = stringsFor(style.strings, replay);
  const holders = holderNames(strings, replay, at);
  const row = rowAt(replay, at);
  const wrong = row?.expected === undefined ? "" : ` · ${strings.shouldBe(String(row.expected))}`;
  const facts: Fact[] = [
    {
      part: "lock",
      name: row === null ? strings.theLock : `${strings.theLock} · ${strings.lab.version(row.version)}${wrong}`,
      isAnomaly: wrong !== "",
      is: row?.value ?? (holders === "" ? strings.lockFree : strings.lockOf(holders)),
    },
  ];
  if (replay.programs.length > CARDS_MAX && highlight !== "file")
    return [
      ...facts,
      {
        part: "clients",
        name: strings.lab.programs(replay.programs.length),
        is: strings.lab.woken(wakeUpsAt(replay, at)),
      },
    ];
  const { last, lost, refused } = fileAt(replay, at);
  const update = ({ client }: NonNullable<typeof last>): string => strings.update(clientName(client));
  const remark = lost
    ? ` · ${update(lost)} ${strings.lost}`
    : refused
      ? ` · ${update(refused)} ${strings.refused}`
      : "";
  if (replay.account.reads !== undefined) {
    const { value = 0, expected = 0 } = last?.count ?? {};
    const name = [
      labels?.["file"] ?? strings.counter.file,
      value === expected ? [] : strings.shouldBe(String(expected)),
    ]
      .flat()
      .join(" · ");
    facts.push({ part: "file", name, is: String(value), isAnomaly: value !== expected });
  } else if (hasFile(replay))
    facts.push({
      part: "file",
      name: (labels?.["file"] ?? strings.file) + remark,
      is: last ? update(last) : strings.empty,
      isAnomaly: lost !== undefined,
    });
  return facts;
}

function fact(style: DrawStyle, { name, is, isAnomaly = false }: Fact, box: Rect): Shapes {
  const room = box.width - 24;
  return [
    rect(box, 8, isAnomaly ? style["danger-wash"] : style.sunk),
    text(name, box.x + 16, box.y + 12, {
      size: 12,
      fill: isAnomaly ? style.danger : style["ink-2"],
      bold: isAnomaly,
      room,
    }),
    text(is, box.x + 16, box.y + 30, { size: 16, fill: style.ink, bold: true, room }),
  ];
}

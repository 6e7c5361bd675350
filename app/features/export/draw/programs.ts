/** Draws a lock run for exported images: each client's belief, the actual holder, and the file's contents. */
import { clientName } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  hasFile,
  holdsAt,
  programsAt,
  type ProgramSnapshot,
  rowAt,
  wakeUpsAt,
} from "../../../../engine/replay.ts";
import { cellOf, type Rect, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { isClaimTrue } from "../../../views/stage/lock/card-text.ts";
import { cardText, holderNames } from "../../../views/story/stage/card-text.ts";
import { stringsFor } from "../../../views/stage/words/prizes.ts";
import { fileAt, leaseFraction } from "../../../views/story/stage/file-state.ts";
import type { ReplayFrame } from "../../../views/story/stage/server-state.ts";
import { drawHighlight, type StageFrame } from "./highlight.ts";
import { drawServerRow } from "./server-row.ts";
import { type DrawStyle, HATCHING } from "./style.ts";
import { text, twoLines } from "./text.ts";

const FACTS_HEIGHT = 44;
/** Below this width the cards are stacked. */
const ROW_WIDTH_MIN = 500;

/** @param hasRing whether the image also has the servers' ring */
export function drawPrograms(style: DrawStyle, moment: StageFrame, box: Rect, hasRing: boolean): Shapes {
  const programs = programsAt(moment.replay, moment.at);
  const isWide = box.width >= ROW_WIDTH_MIN;
  const isCrowd = programs.length > CARDS_MAX;
  const columns = isCrowd ? Math.min(10, programs.length) : isWide ? programs.length : 1;
  const cards = { ...box, height: box.height - FACTS_HEIGHT - 10 };
  const cell = (i: number): Rect =>
    cellOf(cards, i, columns, Math.ceil(programs.length / columns), isWide && !isCrowd ? 20 : 6);
  const { highlight, replay } = moment;
  // A narrow image has room for two facts, so the servers are there only if a caption points at one of them.
  const hasServers = !hasRing && (isWide || replay.servers.some(({ id }) => id === highlight));
  const facts = factsOf(style, moment).slice(0, hasServers && !isWide ? 1 : 2);
  const serversWidth = hasServers
    ? Math.min(box.width * 0.55, replay.servers.length * (replay.servers.length > 5 ? 50 : 74))
    : 0;
  const gap = isWide ? 14 : 6;
  const strip = {
    ...box,
    width: box.width - (hasServers ? serversWidth + gap : 0),
    y: box.y + box.height - FACTS_HEIGHT,
    height: FACTS_HEIGHT,
  };
  return [
    programs.map((program, i) => [
      background(style, program, moment, cell(i)),
      (isCrowd ? tile : card)(style, program, moment, cell(i)),
      drawHighlight(
        style,
        moment,
        clientName(program.id),
        cell(i),
        Math.min(12, cell(i).height / 5),
        isCrowd || !isWide ? 3 : 5,
      ),
    ]),
    facts.map((one, i) => {
      const place = cellOf(strip, i, facts.length, 1, gap);
      return [fact(style, one, place), drawHighlight(style, moment, one.part, place, 8, 2)];
    }),
    hasServers && drawServerRow(style, moment, { ...strip, x: box.x + box.width - serversWidth, width: serversWidth }),
  ];
}

function background(style: DrawStyle, program: ProgramSnapshot, { at }: ReplayFrame, box: Rect): Shapes {
  const isTrue = isClaimTrue(program);
  const isWrong = isTrue === false;
  const height = box.height * leaseFraction(program, at);
  const round = Math.min(12, box.height / 5);
  const edge = isWrong ? style.danger : isTrue ? style.keeping : style["line-strong"];
  const level = { ...box, y: box.y + box.height - height, height };
  return [
    rect(box, round, isWrong ? HATCHING : style.raised),
    height > 0 && rect(level, round, style["keeping-wash"]),
    height > round &&
      height < box.height - round &&
      rect({ ...level, height: height - round }, 0, style["keeping-wash"]),
    rect(box, round, "none", stroke(edge, isTrue === undefined ? 1.4 : 2.2, isWrong && "7 5")),
  ];
}

function tile(style: DrawStyle, { id, state }: ProgramSnapshot, _: ReplayFrame, { x, y, width, height }: Rect): Shapes {
  const type = { size: 14, bold: state !== "done", fill: state === "done" ? style.mark : style.ink, room: width - 4 };
  return text(clientName(id), x + width / 2, y + height / 2, { ...type, anchor: "middle" });
}

function card(
  style: DrawStyle,
  program: ProgramSnapshot,
  { replay, at }: ReplayFrame,
  { x, y, width, height }: Rect,
): Shapes {
  const [{ id, liveness }, isTrue] = [program, isClaimTrue(program)];
  const [says, verdict] = cardText(style.strings, program, replay, at);
  const tone = isTrue === undefined ? style["ink-2"] : isTrue ? style.keeping : style.danger;
  const badge = (left: number, middle: number, side: number): Shapes => [
    rect({ x: left, y: middle - side / 2, width: side, height: side }, 8, style.raised, stroke(style["ink-2"])),
    text(clientName(id), left + side / 2, middle, { size: side * 0.55, bold: true, fill: style.ink, anchor: "middle" }),
  ];
  if (height < 125) {
    const type = { bold: true, room: width - 62, size: Math.min(21, height * 0.38) };
    return [
      badge(x + 10, y + height / 2, Math.min(32, height - 8)),
      text(says, x + 52, y + height / 2 - (verdict === "" ? 0 : type.size * 0.5), { ...type, fill: style.ink }),
      text(verdict, x + 52, y + height / 2 + type.size * 0.7, { ...type, size: type.size * 0.68, fill: tone }),
    ];
  }
  const fault =
    liveness === "paused"
      ? style.strings.roles.paused
      : holdsAt({ is: "unreachable", who: id }, replay, at)
        ? style.strings.split
        : "";
  const type = { bold: true, room: width - 32, fill: style.ink };
  return [
    badge(x + 16, y + 32, 36),
    text(style.strings.program(clientName(id)), x + 62, y + (fault === "" ? 32 : 24), { ...type, size: 15 }),
    text(fault, x + 62, y + 42, { size: 14, fill: style["ink-2"] }),
    text(says, x + 16, y + height * 0.57, { ...type, size: Math.min(29, width / 10) }),
    twoLines(verdict, x + 16, y + height * 0.82, { ...type, size: Math.min(18, 6 + width / 28), fill: tone }),
  ];
}

interface Fact {
  /** Its name as a highlight. */
  readonly part: string;
  readonly name: string;
  readonly is: string;
  readonly isAnomaly?: boolean;
}

function factsOf(style: DrawStyle, { replay, at, highlight }: StageFrame): Fact[] {
  const strings = stringsFor(style.strings, replay);
  const holders = holderNames(strings, replay, at);
  const facts: Fact[] = [
    {
      part: "lock",
      name: strings.theLock,
      is: rowAt(replay, at)?.value ?? (holders === "" ? strings.lockFree : strings.lockOf(holders)),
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
    const name = [strings.counter.file, value === expected ? [] : strings.shouldBe(String(expected))]
      .flat()
      .join(" · ");
    facts.push({ part: "file", name, is: String(value), isAnomaly: value !== expected });
  } else if (hasFile(replay))
    facts.push({
      part: "file",
      name: strings.file + remark,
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

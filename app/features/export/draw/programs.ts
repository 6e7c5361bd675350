/** A lab: whose the lock is, what each program says and whether that is so, and what the file holds. */
import { clientName } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  hasFile,
  hostsAt,
  isSo,
  type Program,
  programsAt,
  rowAt,
  wakeUpsAt,
} from "../../../../engine/replay.ts";
import { type Box, cellOf, rect, type Shapes, stroke } from "../../../shared/draw/svg.ts";
import { levelOf } from "../../../views/story/level.ts";
import { cardWords, holderNames, wordsFor } from "../../../views/story/stage/card-words.ts";
import { fileAt } from "../../../views/story/stage/file-state.ts";
import type { Watched } from "../../../views/story/stage/server-state.ts";
import { HATCHING, type Pen } from "./pen.ts";
import { text, twoLines } from "./text.ts";

const FACTS_HEIGHT = 44;
/** Below this width cards lie one above the other. */
const ROW_WIDTH_MIN = 500;

export function drawPrograms(pen: Pen, moment: Watched, box: Box): Shapes {
  const programs = programsAt(moment.replay, moment.at);
  const isWide = box.width >= ROW_WIDTH_MIN;
  const isCrowd = programs.length > CARDS_MAX;
  const columns = isCrowd ? Math.min(10, programs.length) : isWide ? programs.length : 1;
  const cards = { ...box, height: box.height - FACTS_HEIGHT - 10 };
  const cell = (i: number): Box =>
    cellOf(cards, i, columns, Math.ceil(programs.length / columns), isWide && !isCrowd ? 20 : 6);
  const facts = factsOf(pen, moment).slice(0, isWide ? 3 : 2);
  const strip = { ...box, y: box.y + box.height - FACTS_HEIGHT, height: FACTS_HEIGHT };
  return [
    programs.map((program, i) => [
      ground(pen, program, moment, cell(i)),
      (isCrowd ? tile : card)(pen, program, moment, cell(i)),
    ]),
    facts.map((one, i) => fact(pen, one, cellOf(strip, i, facts.length, 1, isWide ? 20 : 6))),
  ];
}

function ground(pen: Pen, program: Program, { at }: Watched, box: Box): Shapes {
  const isWrong = program.believes && program.place !== 0;
  const height = box.height * levelOf(program, at);
  const round = Math.min(12, box.height / 5);
  const edge = isWrong ? pen.harm : program.believes ? pen.keeping : pen["line-strong"];
  const level = { ...box, y: box.y + box.height - height, height };
  return [
    rect(box, round, isWrong ? HATCHING : pen.raised),
    height > 0 && rect(level, round, pen["keeping-wash"]),
    height > round && height < box.height - round && rect({ ...level, height: height - round }, 0, pen["keeping-wash"]),
    rect(box, round, "none", stroke(edge, program.believes ? 2.2 : 1.4, isWrong && "7 5")),
  ];
}

function tile(pen: Pen, { id, state }: Program, _: Watched, { x, y, width, height }: Box): Shapes {
  const type = { size: 14, bold: state !== "done", fill: state === "done" ? pen.mark : pen.ink, room: width - 4 };
  return text(clientName(id), x + width / 2, y + height / 2, { ...type, anchor: "middle" });
}

function card(pen: Pen, program: Program, { replay, at }: Watched, { x, y, width, height }: Box): Shapes {
  const { id, believes, place, liveness } = program;
  const [says, verdict] = cardWords(pen.words, program, replay, at);
  const tone = believes ? (place === 0 ? pen.keeping : pen.harm) : pen["ink-2"];
  const badge = (left: number, middle: number, side: number): Shapes => [
    rect({ x: left, y: middle - side / 2, width: side, height: side }, 8, pen.raised, stroke(pen["ink-2"])),
    text(clientName(id), left + side / 2, middle, { size: side * 0.55, bold: true, fill: pen.ink, anchor: "middle" }),
  ];
  if (height < 125) {
    const type = { bold: true, room: width - 62, size: Math.min(21, height * 0.38) };
    return [
      badge(x + 10, y + height / 2, Math.min(32, height - 8)),
      text(says, x + 52, y + height / 2 - (verdict === "" ? 0 : type.size * 0.5), { ...type, fill: pen.ink }),
      text(verdict, x + 52, y + height / 2 + type.size * 0.7, { ...type, size: type.size * 0.68, fill: tone }),
    ];
  }
  const fault =
    liveness === "paused"
      ? pen.words.roles.paused
      : isSo({ is: "unreachable", who: id }, replay, at)
        ? pen.words.split
        : "";
  const type = { bold: true, room: width - 32, fill: pen.ink };
  return [
    badge(x + 16, y + 32, 36),
    text(pen.words.program(clientName(id)), x + 62, y + (fault === "" ? 32 : 24), { ...type, size: 15 }),
    text(fault, x + 62, y + 42, { size: 14, fill: pen["ink-2"] }),
    text(says, x + 16, y + height * 0.57, { ...type, size: Math.min(29, width / 10) }),
    twoLines(verdict, x + 16, y + height * 0.82, { ...type, size: Math.min(18, 6 + width / 28), fill: tone }),
  ];
}

interface Fact {
  readonly name: string;
  readonly is: string;
  readonly harm?: boolean;
}

function factsOf(pen: Pen, { replay, at }: Watched): Fact[] {
  const words = wordsFor(pen.words, replay);
  const holders = holderNames(words, replay, at);
  const facts: Fact[] = [
    { name: words.theLock, is: rowAt(replay, at)?.value ?? (holders === "" ? words.lockFree : words.lockOf(holders)) },
  ];
  if (replay.programs.length > CARDS_MAX)
    return [...facts, { name: words.lab.programs(replay.programs.length), is: words.lab.woken(wakeUpsAt(replay, at)) }];
  const { last, lost, refused } = fileAt(replay, at);
  const update = ({ client }: NonNullable<typeof last>): string => words.update(clientName(client));
  const remark = lost ? ` · ${update(lost)} ${words.lost}` : refused ? ` · ${update(refused)} ${words.refused}` : "";
  if (hasFile(replay))
    facts.push({ name: words.file + remark, is: last ? update(last) : words.empty, harm: lost !== undefined });
  const hosts = hostsAt(replay, at).flatMap(({ id, keeps, liveness }) =>
    keeps === undefined ? [] : `${id} ${liveness !== "running" ? "×" : keeps === null ? "–" : clientName(keeps)}`,
  );
  return hosts.length < 2 ? facts : [...facts, { name: words.lab.hostsLane, is: hosts.join(" · ") }];
}

function fact(pen: Pen, { name, is, harm = false }: Fact, box: Box): Shapes {
  const room = box.width - 24;
  return [
    rect(box, 8, harm ? pen["harm-wash"] : pen.sunk),
    text(name, box.x + 16, box.y + 12, { size: 12, fill: harm ? pen.harm : pen["ink-2"], bold: harm, room }),
    text(is, box.x + 16, box.y + 30, { size: 16, fill: pen.ink, bold: true, room }),
  ];
}

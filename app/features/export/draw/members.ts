/** Draws opened etcd members, for exported images. A narrow image opens only the member where the action is. */
import { clusterAt, type ServerSnapshot } from "../../../../engine/api/replay.ts";
import { cellOf } from "../../../shared/draw/grid.ts";
import { path, type Rect, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import { memberModel } from "../../../views/stage/cluster/model.ts";
import { INSIDE_MESSAGES } from "../../../views/stage/member/messages.ts";
import { insideModel, isSettled, type PartModel } from "../../../views/stage/member/model.ts";
import { transcriptModel } from "../../../views/story/stage/members/transcript.ts";
import { busiestAt, replayFacts, rowOf } from "../../../views/story/stage/members/model.ts";
import { clientTraffic, type Wire, wiresOf } from "../../../views/story/stage/members/wires.ts";
import type { ImageFrame } from "../../../views/image/frame.ts";
import type { StageFrame } from "./highlight.ts";
import { drawCrown, drawTerm, memberColors } from "./member-look.ts";
import { drawServerRow } from "./server-row.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { text, twoLines, widthOf } from "../../../views/image/text.ts";

const GAP = 46;
const PADDING = 7;
/** Each part's top and height, as shares of the member's height. */
const ROWS: Readonly<Record<PartModel["name"], readonly [top: number, height: number]>> = {
  api: [0.1, 0.145],
  raft: [0.31, 0.16],
  wal: [0.535, 0.16],
  store: [0.76, 0.215],
};

export function drawMembers(style: DrawStyle, moment: StageFrame, { inside, isNarrow }: ImageFrame): Shapes {
  const { replay, at } = moment;
  const band = (y: number, height: number): Rect => ({ ...inside, y: inside.y + y, height });
  const { footnote } = INSIDE_MESSAGES[style.lang];
  const small = { size: 11, fill: style["ink-2"] };
  if (isNarrow) {
    const busiest = busiestAt(replay, at);
    return [
      drawCommand(style, moment, band(-8, 20)),
      drawServerRow(style, moment, band(16, 40)),
      busiest && drawMember(style, moment, busiest, band(60, inside.height - 80)),
      twoLines(footnote, inside.x, inside.y + inside.height - 6, { ...small, size: 10, room: inside.width }),
    ];
  }
  const row = rowOf(replay, at);
  const top = band(0, 28);
  const boxOf = (i: number): Rect => cellOf(band(36, inside.height - 36), i, row.length, 1, GAP);
  return [
    twoLines(footnote, inside.x, top.y + 14, { ...small, room: inside.width / 2 - PADDING }),
    drawCommand(style, moment, cellOf(top, 1, 2, 1, PADDING)),
    row.map((server, i) => drawMember(style, moment, server, boxOf(i))),
    wiresOf(row, moment, style.lang).map((wire, i) => drawWire(style, wire, boxOf(i))),
  ];
}

/** The command and the last line of its output share one line. */
function drawCommand(style: DrawStyle, { replay, at }: StageFrame, box: Rect): Shapes {
  const lines = transcriptModel(replay, at, 0).lines.filter((line) => line.text !== "");
  const typed = lines.findLast(({ stream }) => stream === "typed");
  const output = lines.at(-1) === typed ? undefined : lines.at(-1);
  const command = `$ ${typed?.text ?? ""}`;
  const type = { size: 12, mono: true, fill: style.ink };
  const y = box.y + box.height / 2;
  return [
    rect(box, 6, style.sunk, stroke(style.line, 1)),
    text(command, box.x + PADDING, y, { ...type, bold: true }),
    text(output?.text ?? "", box.x + box.width - PADDING, y, {
      ...type,
      fill: output?.stream === "stderr" ? style.danger : style.ink,
      anchor: "end",
      room: box.width - widthOf(command, type) - 3 * PADDING,
    }),
  ];
}

function drawMember(style: DrawStyle, moment: StageFrame, server: ServerSnapshot, box: Rect): Shapes {
  const { replay, at } = moment;
  const member = memberModel(server, clusterAt(replay, at), style.strings);
  const { edge, fill, ink, dashes } = memberColors(style, member.look);
  const left = box.x + PADDING;
  const right = box.x + box.width - PADDING;
  const yOf = (share: number): number => box.y + share * box.height;
  const head = { size: 13, bold: true };
  const name = `${server.id} · ${member.role}`;
  const chip: Rect = { x: left, y: yOf(0.052) - 8.5, width: widthOf(name, head) + 12, height: 17 };
  return tag(
    "g",
    { "data-inside": server.id },
    rect(box, 10, style.raised, stroke(edge, 1.4, dashes)),
    rect(chip, 8.5, fill),
    text(name, left + chip.width / 2, yOf(0.052), { ...head, fill: ink, anchor: "middle" }),
    drawCrown(style, member, { x: box.x + 2, y: box.y + 2 }),
    drawTerm(style, member, { x: left + chip.width + 11, y: yOf(0.052) }),
    text(clientTraffic(server, moment, style.lang), right, yOf(0.052), { ...head, fill: style.accent, anchor: "end" }),
    // Committed entries are applied from Raft's memory, so their line passes the WAL by.
    path(`M${right - 4} ${yOf(ROWS.raft[0] + ROWS.raft[1])}V${yOf(ROWS.store[0] - 0.05)}`, stroke(style["ink-2"], 1)),
    insideModel(replayFacts(server, replay, at), style.lang).parts.map((part) => {
      const [top, height] = ROWS[part.name];
      const width = right - left - (part.name === "wal" ? 12 : 0);
      const isBypass = part.name === "store";
      return [
        text(part.arrow ?? "", isBypass ? right : (left + right) / 2, yOf(top - 0.033), {
          size: 11,
          fill: style["ink-2"],
          anchor: isBypass ? "end" : "middle",
        }),
        drawPart(style, part, { x: left, y: yOf(top), width, height: height * box.height }),
      ];
    }),
  );
}

function drawPart(style: DrawStyle, part: PartModel, box: Rect): Shapes {
  const { name, title, place, isActive, isStopped, entries, lines } = part;
  const left = box.x + PADDING;
  const room = box.width - 2 * PADDING;
  const yOf = (line: number): number => box.y + 1 + ((box.height - 4) * (line + 0.5)) / (name === "store" ? 3 : 2);
  const type = { size: 12, fill: isStopped ? style["ink-2"] : style.ink, room };
  const widths = entries.map((entry) => widthOf(entry.text, type) + 10);
  return [
    rect(
      box,
      6,
      isStopped ? style.sunk : style.raised,
      isActive ? stroke(style.accent, 2.5) : stroke(style["line-strong"], 1, isStopped && "4 3"),
    ),
    text(title, left, yOf(0), { ...type, bold: true }),
    text(place, left + room, yOf(0), { size: 11, fill: style["ink-2"], anchor: "end" }),
    lines.map((line, i) => text(line, left, yOf(i + 1), i === 0 ? type : { ...type, size: 11, fill: style["ink-2"] })),
    entries.map((entry, i) => {
      const x = widths.slice(0, i).reduce((sum, width) => sum + width + 3, left);
      const chip = { x, y: yOf(1) - 7.5, width: widths[i] ?? 0, height: 15 };
      return [
        isSettled(entry)
          ? rect(chip, 3, style["accent-wash"], stroke(style.accent, 1))
          : rect(chip, 3, style.raised, stroke(style["ink-2"], 1, "3 2")),
        text(entry.text, x + chip.width / 2, yOf(1), { ...type, anchor: "middle" }),
      ];
    }),
  ];
}

/** @param member the box of the member to the wire's left */
function drawWire(style: DrawStyle, { state, packets }: Wire, member: Rect): Shapes {
  const x = member.x + member.width;
  const y = member.y + (ROWS.raft[0] + ROWS.raft[1] / 2) * member.height;
  return [
    path(`M${x} ${y}h${GAP}`, stroke(state === "cut" ? style.danger : style.mark, 1.5, state !== undefined && "3 4")),
    packets.map(({ isRightward, place, label }) => [
      path("M-7-6 7 0-7 6-3 0Z", {
        fill: style.accent,
        transform: `translate(${(x + place * GAP).toFixed(1)} ${y.toFixed(1)}) rotate(${isRightward ? 0 : 180})`,
      }),
      text(label, x + GAP / 2, y + (isRightward ? -15 : 15), { size: 11, fill: style.ink, anchor: "middle" }),
    ]),
  ];
}

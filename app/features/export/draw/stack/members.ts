/** The members and their logs, for exported images. */
import { circle, rect, type Shapes, stroke, tag } from "../../../../shared/draw/svg.ts";
import { currentStep } from "../../../../views/stage/stack/chain.ts";
import type { CellFace, LogFace } from "../../../../views/stage/stack/picture/cell-faces.ts";
import { type Box, centreOf, clamp } from "../../../../views/stage/stack/picture/geometry.ts";
import { type MemberFace, SIGNS } from "../../../../views/stage/stack/picture/member-faces.ts";
import { PICTURE_MESSAGES } from "../../../../views/stage/stack/picture/messages.ts";
import { boxAt, countOf, laneAt, tallyOf } from "../../../../views/stage/stack/picture/routes.ts";
import type { Scene } from "../../../../views/stage/stack/picture/scene.ts";
import { drawLog, type EntryDrawing } from "../log.ts";
import { type DrawStyle, HATCHING } from "../style.ts";
import { text } from "../text.ts";
import { fitting, glyph, pill, pillWidth } from "../parts.ts";

export function drawLanes(style: DrawStyle, { members, layout }: Scene): Shapes {
  const washes: Partial<Record<MemberFace["look"], string>> = {
    leader: style["leading-wash"],
    candidate: style["asking-wash"],
    down: "none",
  };
  return members.map(({ look, isAlone }, lane) =>
    rect(
      laneAt(layout, lane).box,
      Math.min(22, layout.laneHeight / 2),
      isAlone ? HATCHING : (washes[look] ?? style.sunk),
      look === "down" ? stroke(style["line-strong"], 1.5, "2 6") : {},
    ),
  );
}

export function drawMembers(style: DrawStyle, scene: Scene): Shapes {
  return scene.members.map((member, lane) =>
    tag("g", { "data-member": member.id }, drawDisc(style, scene, member, lane), drawSlot(style, scene, member, lane)),
  );
}

function drawDisc(
  style: DrawStyle,
  { layout, clock }: Scene,
  { id, look, draining }: MemberFace,
  lane: number,
): Shapes {
  const { x, y } = laneAt(layout, lane).disc;
  const r = layout.radius - 1.5;
  const fills: Partial<Record<MemberFace["look"], string>> = {
    leader: style.leading,
    isolated: style["leading-wash"],
    candidate: style.asking,
    down: style.paper,
  };
  const inks: Partial<Record<MemberFace["look"], string>> = {
    leader: style["on-term"],
    candidate: style.raised,
    down: style["ink-3"],
  };
  const isWrong = look === "down" || look === "isolated";
  const edge = isWrong ? style.danger : look === "pre-vote" ? style.asking : (fills[look] ?? style.following);
  const left = draining === null ? 1 : clamp((draining.to - clock) / (draining.to - draining.from), 0, 1);
  const dashes = isWrong ? "4 4" : left < 1 && `${(2 * Math.PI * r * left).toFixed(0)} 999`;
  const sign = SIGNS[look];
  const corner = { x: x - 0.75 * r, y: y - 0.75 * r };
  const signSize = clamp(r * 0.36, 7, 12);
  return [
    circle(x, y, r, fills[look] ?? style.raised, left < 1 ? stroke(style.line, 3) : {}),
    circle(x, y, r, "none", {
      ...stroke(edge, isWrong ? 2 : 3, dashes),
      transform: `rotate(-90 ${x.toFixed(1)} ${y.toFixed(1)})`,
    }),
    text(id, x, y, { size: clamp(r * 0.75, 13, 22), bold: true, anchor: "middle", fill: inks[look] ?? style.ink }),
    sign && circle(corner.x, corner.y, signSize, look === "down" ? style.danger : style.raised),
    sign && glyph(sign, corner, 1.3 * signSize, look === "down" ? style.raised : style["leading-ink"]),
  ];
}

/** The term, and under or beside it the tally or the most urgent note. */
function drawSlot(style: DrawStyle, { layout }: Scene, member: MemberFace, lane: number): Shapes {
  const { term, tally, isAlone, note, role, look } = member;
  const messages = PICTURE_MESSAGES[style.lang];
  const { slotKind, radius, log } = layout;
  const { disc, slot } = laneAt(layout, lane);
  const hasRow = slotKind === "small" || slotKind === "large";
  const words = slotKind === "coin" ? String(term) : messages.term(term);
  const x = slotKind === "edge" ? disc.x : slot.x + pillWidth(words, {}) / 2;
  const y = disc.y + { edge: radius, coin: 0, small: -12, large: -15 }[slotKind];
  const badge = pill(words, { x, y }, { fill: style.term(term, "wash"), ink: style.term(term, "ink") });
  if (hasRow && tally.length > 0 && !isAlone)
    return [
      badge,
      tallyOf(layout, lane, tally.length).map((box, i) => {
        const centre = centreOf(box);
        const isGranted = tally[i] === "granted";
        return [
          circle(
            centre.x,
            centre.y,
            box.width / 2,
            isGranted ? style.asking : style.raised,
            stroke(style.asking, 1.2, !isGranted && "3 3"),
          ),
          tally[i] !== "asked" &&
            glyph(isGranted ? "tick" : "cross", centre, box.width * 0.7, isGranted ? style.raised : style["ink-3"]),
        ];
      }),
    ];
  const noteX = hasRow ? slot.x + 2 : slot.x + slot.width + 6;
  const noteY = disc.y + { edge: -12, coin: 0, small: 13, large: 15 }[slotKind];
  const usual = hasRow || look === "down" ? [role] : [];
  const said = fitting([...(isAlone ? [messages.noQuorum] : (note?.wordings ?? usual)), ""], 13, log.x - noteX - 3);
  const tones = { plain: style["ink-2"], asking: style.asking, danger: style.danger };
  const fill = tones[isAlone || look === "down" ? "danger" : (note?.tone ?? "plain")];
  return [badge, text(said, noteX, noteY, { size: 13, fill })];
}

export function drawLogs(style: DrawStyle, scene: Scene): Shapes {
  const { layout, logs, first } = scene;
  const { log, heads, isSide } = layout;
  const messages = PICTURE_MESSAGES[style.lang];
  const footY = centreOf(heads.raft).y;
  const quiet = { size: 13, fill: style["ink-3"] };
  const indexes = Array.from({ length: isSide ? Math.max(...logs.map(({ filled }) => filled)) : 0 }, (_, i) => i);
  return [
    logs.map((one, lane) => tag("g", { "data-log": one.id }, drawMemberLog(style, scene, one, lane))),
    text(messages.raft, 0, footY, { size: 15, bold: true, fill: style.ink }),
    text(fitting(messages.raftAbout, 13, log.x - 56), 44, footY, quiet),
    indexes.map((i) => text(String(first + i), log.x + (i + 0.5) * log.pitch, footY, { ...quiet, anchor: "middle" })),
    text(`| ${messages.committed}`, layout.width, footY, { ...quiet, anchor: "end" }),
  ];
}

function drawMemberLog(
  style: DrawStyle,
  scene: Scene,
  { cells, barAt, snapshot, note, filled }: LogFace,
  lane: number,
): Shapes {
  const { layout, first, members } = scene;
  const { pitch, columns, hasTwoLines } = layout.log;
  const boxes = laneAt(layout, lane).cells;
  const start = boxAt(boxes, 0);
  const { y } = centreOf(start);
  const { count = null, look } = members[lane] ?? {};
  const end = centreOf(countOf(layout, lane, filled));
  const room = laneAt(layout, lane).tail.width - 10;
  const tone = { plain: style.ink, asking: style.asking, danger: style.danger }[count?.tone ?? "plain"];
  const remark = snapshot > 0 ? fitting(PICTURE_MESSAGES[style.lang].snapshot, 13, snapshot * pitch) : (note ?? "");
  return [
    tag(
      "g",
      { opacity: look === "down" && 0.5 },
      drawLog(style, {
        isSolid: false,
        remark: { words: remark, box: { ...start, width: (snapshot || columns) * pitch } },
        entries: cells.map((cell) => entryOf(style, scene, cell, boxAt(boxes, cell.index - first), look)),
      }),
      cells.map(({ index, term, namesTerm }) => namesTerm && drawTermName(style, term, boxAt(boxes, index - first))),
    ),
    barAt !== null &&
      rect(
        {
          x: start.x + barAt * pitch - (pitch - start.width) / 2 - 1.5,
          y: start.y - 2,
          width: 3,
          height: start.height + 4,
        },
        1.5,
        style.ink,
      ),
    count && [
      text(fitting(count.figure, 15, room, true), end.x, y - (hasTwoLines ? 7 : 0), {
        size: 15,
        bold: true,
        fill: tone,
        anchor: "middle",
      }),
      hasTwoLines &&
        text(fitting([...count.what, ""], 12, room + 8), end.x, y + 10, { size: 12, fill: tone, anchor: "middle" }),
    ],
  ];
}

function drawTermName(style: DrawStyle, term: number, { x, y }: Box): Shapes {
  return text(PICTURE_MESSAGES[style.lang].term(term), x + 5, y, {
    size: 10,
    bold: true,
    fill: style.term(term, "ink"),
  });
}

function entryOf(
  style: DrawStyle,
  { layout, chain }: Scene,
  cell: CellFace,
  box: Box,
  look: MemberFace["look"] | undefined,
): EntryDrawing {
  const { id, term, isCommitted, name, outcome } = cell;
  const { hasTwoLines } = layout.log;
  const isCause = chain?.entry?.id === id;
  const state = chain && currentStep(chain)?.state;
  const isStuck = !isCommitted && (look === "isolated" || (isCause && (state === "stuck" || state === "failed")));
  const verb = fitting(cell.verb, 13, hasTwoLines ? box.width - 6 : box.width / 2);
  return {
    box,
    term,
    isCommitted,
    outcome,
    outline: isStuck ? style.danger : isCause ? style.cause : null,
    ...(hasTwoLines
      ? { heading: verb, label: name, sign: cell.glyph }
      : { heading: null, label: `${verb} ${name}`.trim() }),
  };
}

/** The servers on their tray. Under each stands its log, or only the lock's holder while the logs are hidden. */
import { notePiece, say, typeOf } from "../folded/lettering.ts";
import type { MemberContent } from "../../model/content.ts";
import type { CellFace } from "../../faces/cell.ts";
import type { LogFace } from "../../faces/log.ts";
import { type MemberFace, memberFace } from "../../faces/member.ts";
import type { Box } from "../../marks/geometry.ts";
import { CARD_EDGE, type Mark, plate, type PlateLook, VACANT_EDGE } from "../../marks/marks.ts";
import { column, placeIn, sign } from "../../marks/pieces.ts";
import { boxAt, laneAt } from "../../scene/routes.ts";
import type { RaftFaces } from "../../scene.ts";
import type { SceneContent } from "../../scene-content.ts";
import { LOG_ROWS } from "./layout.ts";
import { TOUR_MESSAGES } from "./messages.ts";
import { type TourLog, tourLogs, requestWords } from "./requests.ts";

const HOLDING: PlateLook = { fill: "keeping-wash", edge: { paint: "keeping", width: 2 } };
const COUNTED: PlateLook = { fill: "raised", edge: CARD_EDGE };
const UNCOUNTED: PlateLook = { fill: "raised", edge: { paint: "cause", width: 2, style: "dashed" } };
const SWITCHED_OFF: PlateLook = { edge: CARD_EDGE };

export function serverFaces(scene: SceneContent, raft: RaftFaces, tray: Box, hasLogs: boolean): RaftFaces {
  const logs = tourLogs(scene);
  const ground = plate(tray, {
    radius: scene.layout.isPhone ? 16 : 22,
    fill: "sunk",
    edge: { paint: "line", width: 1 },
  });
  return {
    ...raft,
    lanes: { marks: [ground, ...(hasLogs ? [] : logs.flatMap((log, lane) => holderMarks(scene, log, lane)))] },
    origins: { marks: [] },
    members: scene.members.map((member, lane) => serverFace(scene, member, lane)),
    logs: hasLogs ? logs.map((log, lane) => logFace(scene, log, lane)) : [],
    foot: null,
  };
}

/** Only the leader, a candidate and a server with a fault have a role that the lesson names. */
function serverFace(scene: SceneContent, member: MemberContent, lane: number): MemberFace {
  const messages = TOUR_MESSAGES[scene.language.lang];
  const { id, look } = member;
  const isOrdinary = look === "follower" || look === "pre-vote";
  const role = isOrdinary ? [messages.server] : look === "candidate" ? messages.candidate : [member.role];
  const plain = { ...member, term: null, draining: null, role: "", label: `${id}: ${role[0]}` };
  const { slot, disc } = laneAt(scene.layout, lane);
  const paint = look === "down" ? "danger-ink" : look === "candidate" ? "asking" : "ink-2";
  const text = say(scene, role, typeOf(0.62 * scene.layout.radius, isOrdinary ? 400 : 650), paint, slot.width);
  return {
    ...memberFace(scene, plain, lane),
    note: { marks: placeIn(text, { ...slot, y: disc.y, height: 0 }, "start") },
  };
}

function holderMarks(scene: SceneContent, { holder }: TourLog, lane: number): Mark[] {
  const { cells } = laneAt(scene.layout, lane);
  const first = boxAt(cells, 0);
  const box = { ...first, height: boxAt(cells, Infinity).y + first.height - first.y };
  if (holder === undefined || scene.members[lane]?.look === "down")
    return [plate(box, { radius: 12, edge: VACANT_EDGE })];
  const wordings = TOUR_MESSAGES[scene.language.lang].holds(holder.who);
  const text = say(scene, wordings, typeOf(0.21 * box.height, 650), "keeping-ink", box.width - 10);
  return [
    plate(box, { radius: 12, ...HOLDING }),
    ...placeIn(column(2, sign("lock", 0.36 * box.height, "keeping"), text), box),
  ];
}

function logFace(scene: SceneContent, { id, label, requests, holder }: TourLog, lane: number): LogFace {
  const { lang } = scene.language;
  const rows = laneAt(scene.layout, lane).cells;
  const isDown = scene.members[lane]?.look === "down";
  const cells = requests.slice(-LOG_ROWS).map((request, row): CellFace => {
    const { cell } = request;
    const box = boxAt(rows, row);
    const wordings = requestWords(request, lang);
    const [name = ""] = wordings;
    const holds = request === holder && !isDown;
    const look = isDown ? SWITCHED_OFF : holds ? HOLDING : cell.isSolid ? COUNTED : UNCOUNTED;
    const note = holds
      ? ({ wordings, glyph: "lock", paint: "keeping-ink" } as const)
      : ({ wordings, paint: isDown ? "ink-3" : "ink" } as const);
    return {
      ...cell,
      outcome: null,
      ring: undefined,
      label: cell.isSolid ? name : TOUR_MESSAGES[lang].uncounted(name),
      box,
      marks: [
        plate(box, { radius: box.height / 4, ...look }),
        ...placeIn(notePiece(scene, note, 0.52 * box.height, box.width - 8), box),
      ],
    };
  });
  const free = rows
    .slice(cells.length)
    .map((box) => plate(box, { radius: box.height / 4, edge: { ...VACANT_EDGE, width: 1 } }));
  return { id, label, part: ["log", id], marks: free, cells, commitBar: null, count: null, stages: { marks: [] } };
}

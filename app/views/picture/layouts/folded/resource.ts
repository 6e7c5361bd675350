/** What the lock protects, as an object with a line from each client. It tells the fate of the latest write itself. */
import { checksTokens, clientName, type ResourceView, type ResourceWrite } from "../../../../../engine/index.ts";
import type { Note } from "../lesson/notes.ts";
import type { CardContent } from "../../scene/card-content.ts";
import { along, type Box, centreOf, clamp, lengthOf, type Path } from "../../marks/geometry.ts";
import { glyphAt, type Mark, plate, squareAt } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, column, type Piece, place, placeIn, row } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { notePiece, say, typeOf } from "./lettering.ts";
import { FOLDED_WORDS } from "./messages.ts";
import { writePath } from "./routes.ts";

/** The sizes below belong to a resource of one of these two shapes. */
const USUAL = { tall: { width: 290, height: 130 }, band: { width: 460, height: 46 } };
const SIZES = { title: 17, value: 27, news: 19, gate: 16 };
/** In less room, a label would be cut down to its ellipsis. */
const LABEL_ROOM_MIN = 36;

/** The holder's own writes go on after a refusal, which must still be seen for a moment. */
const refusalIn = ({ writes }: ResourceView): ResourceWrite | undefined =>
  writes.slice(-2).findLast(({ fate }) => fate === "refused");

/** Null while all is well. */
export function fateOf({ language }: Pick<SceneContent, "language">, resource: ResourceView): Note | null {
  const messages = FOLDED_WORDS[language.lang];
  const { counter, writes } = resource;
  const damage = { glyph: "cross", paint: "danger-ink" } as const;
  if (counter && counter.value !== counter.accepted)
    return { ...damage, wordings: messages.shouldBe(counter.accepted) };
  const refusal = refusalIn(resource);
  if (refusal !== undefined) {
    const wordings = messages.refused(
      clientName(refusal.client),
      `${refusal.token ?? "–"} < ${refusal.greatest ?? "–"}`,
    );
    return { wordings, glyph: "tick", paint: "keeping-ink" };
  }
  const [last, before] = writes.filter(({ fate }) => fate !== "refused").toReversed();
  if (counter || last?.fate !== "stale") return null;
  const hasOverwritten = before !== undefined && before.client !== last.client;
  return {
    ...damage,
    wordings: hasOverwritten ? messages.lost(clientName(before.client)) : messages.unlocked(clientName(last.client)),
  };
}

export function resourceMarks(scene: SceneContent, resource: ResourceView, box: Box): Mark[] {
  const fate = fateOf(scene, resource);
  const isTall = box.width < 4 * box.height;
  const usual = USUAL[isTall ? "tall" : "band"];
  const scale = clamp(Math.min(box.width / usual.width, box.height / usual.height), 0.6, 1.6);
  return [
    ...resourceFrame(scene, resource, box, Math.min(20 * scale, box.height / 3)),
    ...(isTall ? stacked : inLine)(textsOf(scene, resource, fate, scale), box),
  ];
}

/** The resource without its words. */
export function resourceFrame(scene: SceneContent, resource: ResourceView, box: Box, corner: number): Mark[] {
  const isDamaged = fateOf(scene, resource)?.paint === "danger-ink";
  const edge = isDamaged ? ({ paint: "danger", width: 3 } as const) : ({ paint: "ink", width: 2 } as const);
  return [
    ...scene.cards.flatMap((card) => lineOf(card, resource, writePath(scene.places.get(card.id) ?? box, box))),
    plate(box, { radius: [4, corner, 4, 4], fill: isDamaged ? "danger-wash" : "raised", edge }),
  ];
}

/** Each makes its text for the room that is left. */
type Texts = Record<"title" | "value" | "news" | "gate", (room: number) => Piece | null>;

function textsOf(scene: SceneContent, resource: ResourceView, fate: Note | null, scale: number): Texts {
  const messages = FOLDED_WORDS[scene.language.lang];
  const { counter, writer, greatest } = resource;
  const isChecking = scene.view.lab !== null && checksTokens(scene.view.lab);
  const names = counter ? messages.counter : PICTURE_MESSAGES[scene.language.lang].file;
  const label = scene.labels?.["file"];
  const titlesIn = (room: number): Wordings => (label ? (room < LABEL_ROOM_MIN ? [] : [label]) : [...names, ""]);
  const value = counter ? [String(counter.value)] : writer ? messages.update(clientName(writer)) : messages.empty;
  const gateType = typeOf(SIZES.gate * scale, 700);
  return {
    title: (room) => say(scene, titlesIn(room), typeOf(SIZES.title * scale), "ink-2", room),
    value: (room) => say(scene, value, typeOf(SIZES.value * scale, 700), counter || writer ? "ink" : "ink-3", room),
    news: (room) => fate && notePiece(scene, fate, SIZES.news * scale, room),
    gate(room) {
      const wordings = greatest === null ? messages.checks : messages.highest(greatest);
      const text = say(scene, isChecking ? [...wordings, ""] : [], gateType, "on-strong", room - gateType.size);
      const look = { height: 1.55 * gateType.size, padding: gateType.size / 2, radius: 6, fill: "cause" } as const;
      return text.width === 0 ? null : badge(text, look);
    },
  };
}

/** The gate's tag stands on the lower edge. */
function stacked({ title, value, news, gate }: Texts, box: Box): readonly Mark[] {
  const room = box.width - 14;
  const tag = gate(room - 10);
  const body = { ...box, height: box.height - (tag?.height ?? 0) / 2 };
  const all = column(1, title(room), value(room), news(room));
  return [
    ...placeIn(all.height <= body.height - 4 ? all : column(1, value(room), news(room)), body),
    ...place(tag, { x: centreOf(box).x, y: box.y + box.height }, "middle"),
  ];
}

/** The news has the first claim on the room, and the title the last. */
function inLine({ title, value, news, gate }: Texts, box: Box): readonly Mark[] {
  const gap = 10;
  let room = box.width - 2 * gap;
  const take = (piece: Piece | null): Piece | null => {
    room -= piece?.width ? piece.width + gap : 0;
    return piece;
  };
  const said = take(news(0.55 * room));
  const shown = take(value(room));
  const tag = take(gate(said ? room : 0.65 * room));
  return placeIn(row(gap, title(room), shown, said, tag), box);
}

/** A refused write has a cross at the resource's door, and the latest accepted one an arrow. */
function lineOf({ id, hasPadlock, card }: CardContent, resource: ResourceView, path: Path): Mark[] {
  const length = lengthOf(path);
  if (refusalIn(resource)?.client === id) {
    const side = clamp(length - 6, 16, 28);
    const door = along(path, Math.max(length / 2, length - side / 2 - 2));
    return [
      { is: "line", path, paint: "danger", width: 3 },
      plate(squareAt(door, side), { fill: "danger" }),
      glyphAt("cross", door, 0.6 * side, "on-strong"),
    ];
  }
  const last = resource.writes.findLast(({ fate }) => fate !== "refused");
  const arrows = last?.client === id ? [length - 2] : [];
  if (last?.client === id && last.fate === "stale") return [{ is: "line", path, paint: "danger", width: 3, arrows }];
  if (!hasPadlock) return [{ is: "line", path, paint: "line-strong", width: 1.5, dashes: [2, 6] }];
  return [{ is: "line", path, paint: card.isTrue ? "keeping" : "danger", width: 2.5, arrows }];
}

/** A lock's clients, its keys and the counter's card, for exported images. */
import { cellOf, rect, type Shapes, stroke, tag } from "../../../../shared/draw/svg.ts";
import { LOCK_MESSAGES } from "../../../../views/stage/lock/messages.ts";
import { levelOf } from "../../../../views/stage/stack/key-model.ts";
import { STACK_MESSAGES } from "../../../../views/stage/stack/messages.ts";
import type { CardFace } from "../../../../views/stage/stack/picture/card-faces.ts";
import { type Box, centreOf } from "../../../../views/stage/stack/picture/geometry.ts";
import type { Incident } from "../../../../views/stage/stack/picture/incident.ts";
import { PICTURE_MESSAGES } from "../../../../views/stage/stack/picture/messages.ts";
import { protectedResource, resourceFace } from "../../../../views/stage/stack/picture/resource.ts";
import { boxAt, incidentBox } from "../../../../views/stage/stack/picture/routes.ts";
import type { Scene } from "../../../../views/stage/stack/picture/scene.ts";
import type { KeyFace, LeaseFace } from "../../../../views/stage/stack/picture/store-face.ts";
import { drawCard } from "../client-card.ts";
import type { DrawStyle } from "../style.ts";
import { text, twoLines, widthOf } from "../text.ts";
import { fitting, glyph, pill, pillWidth } from "../parts.ts";

const INSET = 10;

/** A heading at the left, and a remark at the right. */
export function drawHead(style: DrawStyle, box: Box, title: string, remark = "", fill = style["ink-3"]): Shapes {
  const { y } = centreOf(box);
  return [
    text(title, box.x, y, { size: 15, bold: true, fill: style.ink }),
    text(remark, box.x + box.width, y, { size: 14, fill, anchor: "end" }),
  ];
}

export function drawStoreHead(style: DrawStyle, { layout, model }: Scene): Shapes {
  const { member = "", etcd } = model.store;
  const title = PICTURE_MESSAGES[style.lang].storeOf(member);
  return drawHead(style, layout.heads.store, title, STACK_MESSAGES[style.lang].revision(etcd.revision));
}

export function drawClients(style: DrawStyle, { layout, cards, tiles, view }: Scene): Shapes {
  const messages = PICTURE_MESSAGES[style.lang];
  const resource = protectedResource(view);
  const { name, news, fencing, isDamaged } = resource === null ? {} : resourceFace(resource, style.lang);
  const remark = name === undefined ? "" : `${name} · ${news ?? fencing}`;
  return [
    drawHead(style, layout.heads.clients, messages.clients, remark, isDamaged ? style.danger : style["ink-2"]),
    cards.map((card, place) =>
      tag("g", { "data-card": card.name }, drawClient(style, card, boxAt(layout.cards, place))),
    ),
    tiles.length > 0 && drawCount(style, boxAt(layout.cards, cards.length), messages.moreClients(tiles.length)),
  ];
}

function drawCount(style: DrawStyle, box: Box, words: string): Shapes {
  const { x, y } = centreOf(box);
  return [
    rect(box, 12, style.sunk),
    twoLines(words, x, y, { size: 14, fill: style["ink-2"], anchor: "middle", room: box.width - 12 }),
  ];
}

function drawClient(style: DrawStyle, face: CardFace, box: Box): Shapes {
  const { name, says, hasPadlock, token, fault, stamp, card } = face;
  const isTrue = card.isTrue === false ? false : hasPadlock || undefined;
  const bottom = box.y + box.height;
  return [
    drawCard(
      style,
      { name, says, hasPadlock, label: token, fault, isTrue, isDown: card.isDown, level: isTrue ? 1 : 0 },
      box,
    ),
    stamp &&
      pill(
        fitting(stamp.wordings, 12, box.width - 24, true),
        { x: centreOf(box).x, y: bottom + 3 },
        {
          fill: stamp.isTrue ? style.keeping : style.danger,
          ink: style.raised,
          sign: stamp.isTrue ? "tick" : "cross",
          size: 12,
        },
      ),
  ];
}

export function drawKeys(style: DrawStyle, scene: Scene): Shapes {
  const { layout, store, keys, view, model } = scene;
  const messages = PICTURE_MESSAGES[style.lang];
  const bay = boxAt(layout.keys, 0);
  const hidden = store.keys.length - keys.length;
  const isHeld = keys[0]?.holds === true;
  const hasQueue = store.form !== "single" || keys.length > 1;
  const second = boxAt(layout.keys, 1);
  const titleWidth = widthOf(messages.storeOf(model.store.member ?? ""), { size: 15, bold: true });
  const tab = fitting(store.holder, 13, bay.width - titleWidth - 32, true);
  const tabX = bay.x + bay.width - pillWidth(tab, { sign: "lock" }) / 2;
  const remark = store.comparison ? messages.condition(store.comparison.text) : store.watchers;
  return [
    drawStoreHead(style, scene),
    layout.keys
      .slice(keys.length, hasQueue ? undefined : 1)
      .map((box) => rect(box, 12, "none", stroke(style["line-strong"], 1.5, "2 4"))),
    !hasQueue && drawCount(style, { ...second, width: layout.width - second.x }, remark),
    keys.map((key, place) => {
      const box = boxAt(layout.keys, place);
      const watches = place > 0 && key.watches === keys[place - 1]?.id;
      return [
        tag("g", { "data-key": key.letter || key.name }, drawKey(style, key, box, view.at)),
        watches && glyph("left", { x: box.x - layout.keyGap / 2, y: centreOf(box).y }, 16, style["ink-3"]),
      ];
    }),
    hidden > 0 && drawCount(style, boxAt(layout.keys, keys.length), messages.moreKeys(hidden)),
    store.form !== "plain" && rect(bay, 12, "none", stroke(isHeld ? style.keeping : style["line-strong"], 4)),
    isHeld && pill(tab, { x: tabX, y: bay.y - 11 }, { fill: style.keeping, ink: style.raised, sign: "lock" }),
  ];
}

function drawKey(style: DrawStyle, key: KeyFace, box: Box, at: number): Shapes {
  const { letter, ownName, revision, value, lease, left, holds } = key;
  const x = box.x + INSET;
  const room = box.width - 2 * INSET;
  const quiet = { size: 13, fill: style["ink-3"] };
  const bottom = box.y + box.height;
  const hasRevision = room >= 84;
  const hasValue = value !== null && lease === null;
  return [
    rect(box, 12, style.raised, stroke(style.line, 1.5)),
    glyph("key", { x: x + 9, y: box.y + 19 }, 18, style.ink),
    text(`${ownName} ${letter}`.trim(), x + 23, box.y + 19, {
      size: ownName ? 14 : 20,
      bold: true,
      fill: style.ink,
      room: room - (hasRevision ? 66 : 23),
    }),
    hasRevision &&
      text(PICTURE_MESSAGES[style.lang].shortRevision(revision), x + room, box.y + 19, { ...quiet, anchor: "end" }),
    hasValue
      ? text(value, x, bottom - 22, { size: 13, mono: true, fill: style.ink, room })
      : [
          lease !== null && room >= 110 && text(STACK_MESSAGES[style.lang].lease, x, bottom - 28, quiet),
          text(fitting(left, 13, room, true), x + room, bottom - 28, {
            size: 13,
            bold: true,
            fill: style.ink,
            anchor: "end",
          }),
          drawLeaseBar(style, key, { x, y: bottom - 17, width: room, height: 8 }, at, holds),
        ],
  ];
}

export function drawLeaseBar(
  style: DrawStyle,
  { lease, draining }: LeaseFace,
  box: Box,
  at: number,
  holds = false,
): Shapes {
  if (lease === null) return null;
  const level = levelOf(lease, at);
  if (draining === null)
    return rect(box, 4, "none", stroke(level === 0 ? style.danger : style["line-strong"], 1, level > 0 && "2 3"));
  return [
    rect(box, 4, style.line),
    rect({ ...box, width: box.width * level }, 4, holds ? style.keeping : style.following),
  ];
}

export function drawIncident(
  style: DrawStyle,
  { layout, view }: Scene,
  { write, rows, value, verdict }: Incident,
): Shapes {
  const { file, counter } = LOCK_MESSAGES[style.lang];
  const box = incidentBox(layout);
  const hue = write.fate === "stale" ? style.danger : style.keeping;
  const list = { x: box.x + 16, y: box.y + 40, width: box.width - 32, height: box.height - 48 };
  const title = `${view.lab?.resource?.counter ? counter.file : file}: ${value}. ${verdict}`;
  return [
    rect(box, 12, style.raised, stroke(hue, 2.5)),
    text(title, list.x, box.y + 22, { size: 18, bold: true, fill: hue, room: list.width }),
    rows.map(({ who, what, token, fateText }, i) => {
      const { y } = centreOf(cellOf(list, i, 1, Math.max(4, rows.length), 0));
      const words = [`${who} ${what}`, token !== null && PICTURE_MESSAGES[style.lang].token(token)]
        .filter(Boolean)
        .join(" · ");
      return [
        text(words, list.x, y, { size: 15, fill: style.ink }),
        text(fateText, list.x + list.width, y, { size: 15, bold: true, fill: hue, anchor: "end" }),
      ];
    }),
  ];
}

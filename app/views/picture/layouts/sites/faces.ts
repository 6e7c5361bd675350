/** The frames of the sites, and the names of sites and members. */
import { givenName, lostSitesAt, type Site } from "../../../../../engine/index.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import type { CardFace } from "../../faces/card.ts";
import type { FaultTag } from "../../faces/fault-tags.ts";
import type { MemberFace } from "../../faces/member.ts";
import { type Box, centreOf } from "../../marks/geometry.ts";
import { blend, plate, type PlateLook } from "../../marks/marks.ts";
import { badge, figure, type Piece, place, row, sign, words } from "../../marks/pieces.ts";
import type { Type } from "../../marks/text-fit.ts";
import { inkIn, obstacleAt } from "../../scene/clearing.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Layers, RaftFaces } from "../../scene.ts";

const MESSAGES = defineMessages({
  en: {
    isLost: " is lost",
    to: (time: string, site: string) => `${time} to ${site}`,
    away: (range: string) => [`${range} away`, range],
    inSite: (site: string) => `in ${site}`,
    site: (name: string, members: string) => `Site ${name}: ${members}`,
    lost: "lost",
  },
  zh: {
    isLost: " 已断电",
    to: (time, site) => `到 ${site} ${time}`,
    away: (range) => [`相距 ${range}`, range],
    inSite: (site) => `位于 ${site}`,
    site: (name, members) => `站点 ${name}：${members}`,
    lost: "已断电",
  },
});

export const NAME: Type = { size: 14, weight: 650 };
/** A frame reaches this far beyond its lanes, and `TOP` above them. */
export const FRAME_RIM = 3;
const TOP = 9;
const TAG = { type: { size: 13, weight: 700 }, height: 17, padding: 6 } as const;
const SMALL: Type = { size: 13 };
/** The latencies keep this much of a frame's edge, however long the site's name is. */
const LATENCY_ROOM = 84;
/** Below this radius, a member's sign reaches far into its disc. */
const SMALL_DISC = 15;

const FRAME: PlateLook = { radius: 14, edge: { paint: "line-strong", width: 1 } };
const LOST_FRAME: PlateLook = {
  radius: 14,
  fill: blend("danger", "6%", "paper"),
  edge: { paint: "danger", width: 1.5, style: "dashed" },
};

export function siteFaces(scene: SceneContent, layers: Layers): Layers {
  const { raft, clients } = layers;
  return {
    ...layers,
    raft: raft.members.length === 0 ? raft : withFrames(scene, raft),
    clients: clients && { ...clients, cards: clients.cards.map((card) => withSiteName(scene, card)) },
  };
}

function withFrames(scene: SceneContent, raft: RaftFaces): RaftFaces {
  const { view } = scene;
  const lost = lostSitesAt(accountFor(view), view.at);
  const framed = view.topology.sites.flatMap((site) => {
    const box = frameOf(scene, site);
    return box === null ? [] : { site, box, isLost: lost.includes(site) };
  });
  const frames = framed.map(({ box, isLost }) => plate(box, isLost ? LOST_FRAME : FRAME));
  return {
    ...raft,
    lanes: { marks: [...frames, ...raft.lanes.marks] },
    members: raft.members.map((face, lane) => withName(scene, face, lane)),
    sites: framed.flatMap(({ site, box, isLost }) => edgeTags(scene, site, box, isLost)),
  };
}

/** Null once all the site's machines have been removed. */
function frameOf({ layout, members }: SceneContent, site: Site): Box | null {
  const boxes = members.flatMap(({ id }, lane) => (site.members.includes(id) ? laneAt(layout, lane).box : []));
  const [first, last] = [boxes[0], boxes.at(-1)];
  if (first === undefined || last === undefined) return null;
  const y = first.y - TOP;
  return { x: -FRAME_RIM, y, width: layout.width + 2 * FRAME_RIM, height: last.y + last.height + FRAME_RIM - y };
}

/** No wire or link passes to the right of the last disc. */
const clearFrom = ({ layout }: SceneContent): number =>
  laneAt(layout, layout.lanes.length - 1).disc.x + layout.radius + 10;

/** The site's name, and its latency to each site above it, so that each pair appears once. */
function edgeTags(scene: SceneContent, site: Site, frame: Box, isLost: boolean): FaultTag[] {
  const { view, language, layout, model } = scene;
  const messages = MESSAGES[language.lang];
  const [start, end] = [clearFrom(scene) - TAG.padding, layout.width - 10];
  const room = end - start - (site.latencies.length > 0 && !isLost ? LATENCY_ROOM : 0);
  const name = figure(isLost ? lostTag(scene, site, room) : nameTag(scene, site, room), { x: start, y: frame.y });

  const far = site.latencies.map((time, i) => messages.to(language.millis(time), view.topology.sites[i]?.name ?? ""));
  const [least, most] = [Math.min(...site.latencies), Math.max(...site.latencies)];
  const range = (): string => (least < most ? `${least / 1_000}–` : "") + language.millis(most);
  const wordings = far.length === 0 ? [] : [far.join(" · "), ...messages.away(range())];
  const text = scene.ruler.fit([...wordings, ""], SMALL, end - start - name.box.width - 2 * TAG.padding);
  const latency = badge(words(scene.ruler, text, SMALL, "ink-2"), { ...TAG, height: 14, fill: "paper" });

  const about = messages.site(site.name, language.list(site.members.map(model.nameOf)));
  const label = [about, isLost && messages.lost, ...far].filter(Boolean).join(", ");
  return [
    { ...name, label, part: ["site", site.name] },
    ...(text === "" ? [] : [{ ...figure(latency, { x: end, y: frame.y }, "end"), label: "" }]),
  ];
}

function nameTag({ ruler }: SceneContent, { name }: Site, room: number): Piece {
  const text = words(ruler, name, TAG.type, "ink", { room: room - 2 * TAG.padding, isKey: true });
  return badge(text, { ...TAG, fill: "paper", edge: { paint: "line-strong", width: 1 } });
}

function lostTag({ ruler, language }: SceneContent, { name }: Site, room: number): Piece {
  const { isLost } = MESSAGES[language.lang];
  const cross = sign("cross", 11, "on-strong");
  const left = room - 2 * TAG.padding - cross.width - 3 - ruler.roomFor(isLost, TAG.type);
  const text = words(ruler, ruler.abridge(name, TAG.type, left, true) + isLost, TAG.type, "on-strong");
  return badge(row(3, cross, text), { ...TAG, fill: "danger" });
}

function withName(scene: SceneContent, face: MemberFace, lane: number): MemberFace {
  const { view, layout, ruler } = scene;
  const given = givenName(view.topology, face.id);
  if (given === undefined) return face;
  const { disc, slot } = laneAt(layout, lane);
  const hasOwnRow = layout.slotKind === "named";
  const x = clearFrom(scene);
  const room = (hasOwnRow ? layout.log.x : slot.x) - x - 4;
  // All the names drop the same shared words, if one of them has to.
  const all = Object.values(view.topology.names);
  const skipped = [0, 1].findIndex((i) =>
    all.every(({ wordings }) => ruler.roomFor(wordings[i] ?? wordings[0] ?? "", NAME) <= room),
  );
  const choices = given.wordings.slice(Math.min(skipped < 0 ? 1 : skipped, given.wordings.length - 1));
  const text = ruler.fit(choices, NAME, room);
  const { look } = face.disc;
  const ink = look === "down" || look === "removed" ? "ink-2" : "ink";
  const name = words(ruler, text, ruler.shrink(text, NAME, room), ink, {
    room,
    isKey: true,
    isStruck: look === "removed",
  });
  const marks = place(name, { x, y: disc.y - (hasOwnRow ? 10 : 0) });
  // The name stands beside it, so a disc that is too small for its letters can do without them.
  const widest = layout.radius * (layout.radius < SMALL_DISC ? 1.3 : 1.9);
  const onDisc = face.disc.marks.filter((mark) => mark.is !== "text" || mark.box.width <= widest);
  return { ...face, disc: { ...face.disc, marks: onDisc }, note: { marks: [...face.note.marks, ...marks] } };
}

/** It stands in the card's first row, and gives way to the client's own facts. */
function withSiteName({ view, language, ruler }: SceneContent, card: CardFace): CardFace {
  const site = view.topology.sites.find(({ clients }) => clients.includes(card.client.id));
  if (site === undefined) return card;
  const messages = MESSAGES[language.lang];
  const end = { x: (card.menu?.box.x ?? card.box.x + card.box.width - 8) - 2, y: centreOf(card.letter.box).y };
  const taken = [
    card.letter.box,
    ...inkIn([card.padlock, card.facts]).map((box) => ({ ...box, width: box.width + 8 })),
  ];
  const tag = [messages.inSite(site.name), site.name]
    .map((text) => figure(words(ruler, text, SMALL, "ink-2"), end, "end"))
    .find(({ box }) => box.x > card.box.x && obstacleAt(centreOf(box), box, taken) === undefined);
  return {
    ...card,
    client: { ...card.client, label: `${card.client.label}, ${messages.inSite(site.name)}` },
    facts: { marks: [...card.facts.marks, ...(tag?.marks ?? [])] },
  };
}

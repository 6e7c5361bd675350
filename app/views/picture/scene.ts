/** One moment of the whole stack in one layout: all that the picture draws, as plain data. */
import type { LabView } from "../../../engine/index.ts";
import { inkIn } from "./scene/clearing.ts";
import { type ClientsFace, clientsFace } from "./faces/clients.ts";
import { type FaultTag, faultTags } from "./faces/fault-tags.ts";
import { laneMark } from "./faces/lane.ts";
import { type BreakFace, breakFace, isCut, type LinkFace, linkFaces, signsFace } from "./faces/link.ts";
import { type FootFace, footFace, type LogFace, logFace } from "./faces/log.ts";
import { type MemberFace, memberFace } from "./faces/member.ts";
import { originsFace, type StoreFace, storeFace } from "./faces/store.ts";
import { type NumberFace, numberFaces, type TrailFace, trailFace } from "./faces/trail.ts";
import type { Box } from "./marks/geometry.ts";
import type { Face } from "./marks/marks.ts";
import type { Layout } from "./scene/layout.ts";
import type { Moment } from "./scene/moment.ts";
import { lockContent, type SceneContent, type SceneOptions } from "./scene-content.ts";
import { type Trail, trailOf } from "./scene/trail-model.ts";

export interface RaftFaces {
  readonly lanes: Face;
  readonly links: readonly LinkFace[];
  readonly signs: Face;
  readonly origins: Face;
  readonly trail: TrailFace | null;
  readonly members: readonly MemberFace[];
  readonly logs: readonly LogFace[];
  readonly foot: FootFace | null;
  readonly breaks: readonly BreakFace[];
  /** The names and latencies on the sites' frames. */
  readonly sites?: readonly FaultTag[];
  readonly faults: readonly FaultTag[];
}

/** From the bottom to the top. */
export interface Faces {
  readonly raft: RaftFaces;
  /** Null where a story hides them, or terminals and a list take their places. */
  readonly clients: ClientsFace | null;
  readonly store: StoreFace | null;
  readonly numbers: readonly NumberFace[];
}

export type Layers = Omit<Faces, "numbers">;

/** The layout of a described cluster brings the faces of its names and sites, so that other runs do not load them. */
export interface SitedLayout extends Layout {
  readonly withSites: (scene: SceneContent, layers: Layers) => Layers;
}

export interface Scene extends SceneContent {
  readonly faces: Faces;
  /** What a token must not cover. Empty while nothing travels. */
  readonly obstacles: readonly Box[];
}

const BLANK: Face = { marks: [] };

export const HIDDEN: RaftFaces = {
  lanes: BLANK,
  links: [],
  signs: BLANK,
  origins: BLANK,
  trail: null,
  members: [],
  logs: [],
  foot: null,
  breaks: [],
  faults: [],
};

/** @param hides the layers that a story leaves out */
export function sceneOf(moment: Moment, lab: LabView, options: SceneOptions, hides: readonly string[] = []): Scene {
  const whole = lockContent(moment, lab, options);
  const content = hides.includes("lock") ? { ...whole, wires: [], places: new Map() } : whole;
  const clients = hides.includes("lock") ? null : content.head && clientsFace(content, content.head);
  const store = hides.includes("keys") || content.cover?.hidesStore ? null : storeFace(content);
  const solids = [...(clients?.solids ?? []), ...(store?.solids ?? [])];
  return withRaft(content, { clients, store }, solids);
}

/**
 * Adds the members, their logs and the trail to the other two layers.
 * @param solids the parts of those layers that nothing may cover, apart from their texts and signs
 * @param adapt changes the members and logs for another layout
 */
export function withRaft(
  content: SceneContent,
  given: Pick<Faces, "clients" | "store">,
  solids: readonly Box[],
  adapt = (raft: RaftFaces): RaftFaces => raft,
  trail = trailOf(content),
): Scene {
  const { layout } = content;
  const usual = { raft: adapt(raftFaces(content, trail)), ...given };
  const { raft: placed, ...layers } = "withSites" in layout ? (layout as SitedLayout).withSites(content, usual) : usual;
  // The tags of faults take whatever room the rest has left.
  const raft = { ...placed, faults: faultTags(content, placed, layers, solids) };
  if (trail === null && content.hops.length === 0)
    return { ...content, faces: { raft, ...layers, numbers: [] }, obstacles: [] };
  const boxes = [...raft.members.map(({ disc }) => disc), ...(raft.sites ?? []), ...raft.faults].map(({ box }) => box);
  const taken = [...solids, ...boxes, ...inkIn([raft, layers])];
  const numbers = trail === null ? [] : numberFaces(content, trail, taken);
  return { ...content, faces: { raft, ...layers, numbers }, obstacles: [...taken, ...numbers.map(({ box }) => box)] };
}

function raftFaces(scene: SceneContent, trail: Trail | null): RaftFaces {
  const { members, logs, links, wires, layout, cover, isRaftCovered } = scene;
  if (isRaftCovered && !layout.isSide) return HIDDEN;
  return {
    lanes: { marks: members.map((member, lane) => laneMark(scene, member, lane)) },
    links: linkFaces(scene),
    signs: signsFace(scene),
    origins: cover ? BLANK : originsFace(scene),
    trail: trail && trailFace(scene, trail),
    members: isRaftCovered ? [] : members.map((member, lane) => memberFace(scene, member, lane)),
    logs: cover?.hidesLogs ? [] : logs.map((log, lane) => logFace(scene, log, lane)),
    foot: cover?.hidesLogs === false ? null : footFace(scene),
    breaks: [...links, ...wires].filter(isCut).map((link) => breakFace(scene, link)),
    faults: [],
  };
}

/** One moment of the whole stack in one layout: all that the picture draws, as plain data. */
import type { LabView } from "../../../../../engine/index.ts";
import { type ClientsFace, clientsFace } from "./faces/clients.ts";
import { laneMark } from "./faces/lane.ts";
import { type BreakFace, breakFace, isCut, type LinkFace, linkFaces, signsFace } from "./faces/link.ts";
import { type FootFace, footFace, type LogFace, logFace } from "./faces/log.ts";
import { type MemberFace, memberFace } from "./faces/member.ts";
import { originsFace, type StoreFace, storeFace } from "./faces/store.ts";
import { type NumberFace, numberFaces, type TrailFace, trailFace } from "./faces/trail.ts";
import type { Box } from "./geometry.ts";
import type { Face } from "./marks.ts";
import { hasRoomBesideLogs } from "./routes.ts";
import { lockContent, type Moment, type SceneContent, type SceneOptions } from "./scene-content.ts";
import { trailOf } from "./trail-model.ts";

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
}

/** From the bottom to the top. */
export interface Faces {
  readonly raft: RaftFaces;
  /** Null where a story hides them, or terminals and a list take their places. */
  readonly clients: ClientsFace | null;
  readonly store: StoreFace | null;
  readonly numbers: readonly NumberFace[];
}

export interface Scene extends SceneContent {
  readonly faces: Faces;
}

const BLANK: Face = { marks: [] };

const HIDDEN: RaftFaces = {
  lanes: BLANK,
  links: [],
  signs: BLANK,
  origins: BLANK,
  trail: null,
  members: [],
  logs: [],
  foot: null,
  breaks: [],
};

/** @param hides the layers that a story leaves out */
export function sceneOf(moment: Moment, lab: LabView, options: SceneOptions, hides: readonly string[] = []): Scene {
  const whole = lockContent(moment, lab, options);
  const content = hides.includes("lock") ? { ...whole, wires: [], places: new Map() } : whole;
  const clients = hides.includes("lock") ? null : clientsFace(content);
  const store = hides.includes("keys") ? null : storeFace(content);
  const { raft, numbers } = raftFaces(content, hasRoomBesideLogs(content.layout), clients?.bracket?.label.box);
  return { ...content, faces: { raft, clients, store, numbers } };
}

/**
 * @param keepsLogs what covers the members leaves their logs in sight
 * @param label a box that no number may cover
 */
export function raftFaces(scene: SceneContent, keepsLogs: boolean, label?: Box): Pick<Faces, "raft" | "numbers"> {
  const { members, logs, links, wires, isRaftCovered } = scene;
  if (isRaftCovered && !keepsLogs) return { raft: HIDDEN, numbers: [] };
  const trail = trailOf(scene, label);
  const raft: RaftFaces = {
    lanes: { marks: members.map((member, lane) => laneMark(scene, member, lane)) },
    links: linkFaces(scene),
    signs: signsFace(scene),
    origins: originsFace(scene),
    trail: trail && trailFace(scene, trail),
    members: isRaftCovered ? [] : members.map((member, lane) => memberFace(scene, member, lane)),
    logs: logs.map((log, lane) => logFace(scene, log, lane)),
    foot: footFace(scene),
    breaks: [...links, ...wires].filter(isCut).map((link) => breakFace(scene, link)),
  };
  return { raft, numbers: trail === null ? [] : numberFaces(scene, trail) };
}

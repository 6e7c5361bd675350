/** The whole stack at one moment of a replay. A story's stage and an exported image both draw the result. */
import { BEAT, clientName, type Micros } from "../../../engine/index.ts";
import {
  BEAT_OVER,
  clockAt,
  labelWordings,
  type PartLabels,
  type Replay,
  segmentAt,
  type ShownScene,
  type Staging,
  type TimeScale,
} from "../../../engine/api/replay.ts";
import type { Language } from "../../i18n/language.ts";
import { abridgedLabel } from "../../shared/link/labels.ts";
import { laneIds } from "../../shared/view/facts.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import { wordingWithin } from "../../shared/width-in-letters.ts";
import { type Chain, currentStep, isFleeting, lastMove } from "./model/chain.ts";
import { shownHops } from "./model/hops.ts";
import { highlightFace } from "./faces/highlight.ts";
import type { Box } from "./marks/geometry.ts";
import { type Incident, incidentOf, isFresh } from "./scene/incident.ts";
import type { Room } from "./scene/layout.ts";
import type { Figure } from "./marks/marks.ts";
import { PICTURE_MESSAGES } from "./scene/messages.ts";
import type { Moment } from "./scene/moment.ts";
import { protectedResource } from "./scene/resource.ts";
import { boxAt, laneAt } from "./scene/routes.ts";
import type { Scene } from "./scene.ts";
import type { SceneOptions } from "./scene-content.ts";
import type { Ruler } from "./marks/text-fit.ts";
import type { ShownHead } from "./shown-head.ts";
import type { StackModel, StackSystem } from "./model/stack-model.ts";
import type { TerminalScene } from "./layouts/terminals/scene.ts";

export interface ReplayMoment {
  readonly replay: Replay;
  readonly timeScale: TimeScale;
  readonly playbackTime: number;
  readonly at: number;
  readonly playing: boolean;
  readonly scene: ShownScene | undefined;
  readonly staging?: Staging | undefined;
  /** For a still of a live page, which has already chosen the cause. */
  readonly head?: ShownHead | undefined;
  /** The least height that the room has had in this frame. It chooses the layout, which therefore cannot flap. */
  readonly lowest?: number;
}

export interface ReplayedScene<Drawn extends Scene = Scene | TerminalScene> {
  readonly scene: Drawn;
  /** Its card lies over the logs. */
  readonly incident: Incident | null;
}

/** A stop is at either end of a beat, and shows the instant itself. */
export function isInBeat({ timeScale, playbackTime, at, playing }: Omit<ReplayMoment, "scene">): boolean {
  const { from, to, speedChange } = segmentAt(timeScale, playbackTime);
  const part = clockAt(timeScale, playbackTime) - from;
  return at === from && to === from + BEAT && speedChange === "slow" && part < BEAT_OVER && (playing || part > 0);
}

/** Draws the replays of one system. */
export type SceneMaker<Drawn extends Scene = Scene | TerminalScene> = (
  moment: ReplayMoment,
  room: Room,
  language: Language,
  ruler: Ruler,
) => ReplayedScene<Drawn>;

export interface ReplayedCause extends Pick<Moment, "view" | "model">, Pick<ReplayedScene, "incident"> {
  readonly options: SceneOptions;
  /** Its messages are slow enough to be seen. */
  readonly travels: boolean;
  /** The start of the story's scene, on the simulation's clock. */
  readonly since: Micros;
  /** Something has happened to the servers, so they are shown even in a scene about the clients. */
  readonly needsRaft: boolean;
}

export function replayedCause(
  stack: StackSystem,
  moment: ReplayMoment,
  language: Language,
  needsRaftIn: (view: Mirror) => boolean = () => false,
): ReplayedCause {
  const { replay, timeScale, playbackTime, at, playing, head } = moment;
  const { showsEveryWrite = head?.showsEveryWrite, storeOf } = moment.scene ?? {};
  const view = viewAt(replay, at, isInBeat(moment));
  const needsRaft = needsRaftIn(view);
  const dimsRaft = moment.scene?.dimsRaft === true && !needsRaft;
  const labels = moment.staging?.labels;
  const model = withStoreLabel(stack(view, language, { showsEveryWrite, member: storeOf }), labels, language);
  const incident = freshIncident(view, language);
  const travels = !playing || segmentAt(timeScale, playbackTime).speedChange === "slow";
  const isShown = model.chain !== null && incident === null && (travels || !isFleeting(model.chain, view));
  const since = (replay.views?.origin ?? 0) + (moment.scene?.from ?? 0);
  // A user's caption is about one moment, so it keeps the trail that has led there.
  const isStale = moment.scene !== undefined && !moment.scene.moment && hasEndedBefore(model.chain, since);
  const chain = isShown && !isStale && !dimsRaft && head?.hasChain !== false ? model.chain : null;
  const clock = view.at + (playing || view.isInBeat ? clockAt(timeScale, playbackTime) % 1 : 0);
  const hops = incident || dimsRaft ? [] : shownHops(view, chain?.id, travels);
  // In a story, nobody can add the client that would take a free place.
  const hidesFreePlaces = moment.scene !== undefined;
  return {
    view,
    model,
    incident,
    travels,
    since,
    needsRaft,
    options: {
      chain,
      hops,
      clock,
      hasIncident: incident !== null,
      isRaftFaded: dimsRaft,
      hidesFreePlaces,
      labels,
    },
  };
}

/** In letters. The heading shares its row with the store's revision. */
const STORE_LABEL_MAX = 20;

/** A store that is named after its member takes that member's label. ZooKeeper's is named after a path. */
function withStoreLabel(model: StackModel, labels: PartLabels | undefined, { lang }: Language): StackModel {
  const { member, title } = model.store;
  const { storeOf } = PICTURE_MESSAGES[lang];
  const wordings = labelWordings(labels, member ?? "");
  const shortest = wordings.at(-1);
  if (member === undefined || shortest === undefined || title !== storeOf(model.nameOf(member))) return model;
  const label = wordingWithin(wordings, STORE_LABEL_MAX) ?? abridgedLabel(shortest);
  return { ...model, store: { ...model.store, title: storeOf(label) } };
}

export function freshIncident(view: Mirror, { lang }: Language): Incident | null {
  const resource = protectedResource(view);
  const latest = resource && incidentOf(resource, lang);
  return isFresh(latest, view) ? latest : null;
}

const hasEndedBefore = (chain: Chain | null, time: Micros): boolean =>
  chain !== null && currentStep(chain) === undefined && lastMove(chain.legs) < time;

/** Null if the scene does not show that part. */
export function highlightRing(scene: Scene | TerminalScene, name: string | undefined): Figure | null {
  const box = highlightBox(scene, name);
  if (box === null || name === undefined) return null;
  return highlightFace(box, name, [scene.faces, "console" in scene && scene.console]);
}

/** The box of the part that a caption points at. The names are those of `highlightsOf`. */
export function highlightBox(scene: Scene, name: string | undefined): Box | null {
  const { layout, view, places, faces } = scene;
  const around = (first: Box, last: Box): Box => ({
    ...first,
    width: last.x + last.width - first.x,
    height: last.y + last.height - first.y,
  });
  const row = (boxes: readonly Box[]): Box => around(boxAt(boxes, 0), boxAt(boxes, Infinity));
  if (name === "lock" || name === "console") return row(layout.cards);
  if (name === "file") return faces.clients ? (layout.resource ?? scene.head?.chip?.box ?? null) : null;
  if (name === "keys") return row(layout.keys);
  if (name === "logs")
    return around(boxAt(laneAt(layout, 0).cells, 0), boxAt(laneAt(layout, layout.lanes.length - 1).cells, Infinity));
  const lane = laneIds(view).findIndex((id) => id === name);
  if (lane < 0) return [...places].find(([id]) => clientName(id) === name)?.[1] ?? null;
  // A low frame may leave out the servers.
  if (faces.raft.members.length === 0) return null;
  const { disc } = laneAt(layout, lane);
  const { radius } = layout;
  return { x: disc.x - radius, y: disc.y - radius, width: 2 * radius, height: 2 * radius };
}

/** The scenes of a run with lock clients. Each is folded, unfolded, or only its lanes, by its subject and its room. */
import { type LabView, linkFaultOf, networkFaultOf, present } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { laneIds, runsRaft } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { hopsOf } from "../../model/hops.ts";
import { lessonOf } from "../lesson/lesson.ts";
import { isCramped, lanesLayout, withoutStore } from "../lesson/low-rooms.ts";
import { withNameTags } from "../name-tags.ts";
import { type Counts, type Layout, type LayoutMaker, type Room } from "../../scene/layout.ts";
import { protectedResource } from "../../scene/resource.ts";
import { sceneOf } from "../../scene.ts";
import { countsOf, type SceneOptions } from "../../scene-content.ts";
import { type ReplayedCause, replayedCause, type ReplayMoment, type SceneMaker } from "../../replayed-scene.ts";
import type { StackSystem } from "../../model/stack-model.ts";
import { layoutFor } from "../sites/layout.ts";
import type { Details } from "./details.ts";
import { foldedLayout } from "./layout.ts";
import { canFold, focusOf } from "./rules.ts";
import { foldedScene } from "./scene.ts";

/** What a system's lessons add to a scene. */
export type Extension = (
  moment: ReplayMoment,
  cause: ReplayedCause,
  width: number,
  lang: Lang,
) => {
  readonly options: Partial<SceneOptions>;
  /** The room that the unfolded picture needs for that. */
  readonly footers: Partial<Counts>;
  readonly details: Details;
};

/** The lanes of an accordion are at least this high. */
const LANE_MIN = 28;

/** Whether a server has a fault, or nobody leads. */
export function isTroubled(view: Mirror): boolean {
  const ids = laneIds(view);
  return (
    (runsRaft(view) && view.status.leader === null) ||
    ids.some((id) => (view.members.get(id)?.liveness ?? "running") !== "running") ||
    ids.some((from) => ids.some((to) => linkFaultOf(view, { from, to }) !== null)) ||
    networkFaultOf(view) !== null ||
    view.slow.disks.some(({ id }) => ids.includes(id))
  );
}

export function lockScenes(stack: StackSystem, extend: Extension): SceneMaker {
  return (moment, room, language, ruler) => {
    const { scene: shown, staging, replay } = moment;
    // An author has chosen the view for the run as it is, with its own faults.
    const isChosen = shown?.moment !== undefined && replay.userActions.length === 0;
    const cause = replayedCause(stack, moment, language, (view) => !isChosen && isTroubled(view));
    const { view, model, incident, needsRaft } = cause;
    const lab: LabView = present(view.lab, "lock clients");
    const { options: added, footers, details } = extend(moment, cause, room.width, language.lang);
    const options = { ...cause.options, ...added, isAboutRaft: shown?.focus === "logs" };
    const counts = countsOf(view, lab, model, options.chain);
    const parts = { view, model, language, ruler };
    const layOut = layoutFor(view.topology, ruler);

    const focus = focusOf(shown, staging);
    // An image of a live run shows what its page does. The counts of the moment must not make the picture flap.
    const lasting = { ...counts, keys: counts.clients, ...(!staging?.folds && footers) };
    const isLow = shown !== undefined && isCramped({ ...room, height: moment.lowest ?? room.height }, lasting, layOut);
    if (isLow && focus === "logs") {
      const scene = sceneOf({ ...parts, layout: lanesLayout(room, counts, layOut) }, lab, withoutStore(options), [
        "lock",
        "keys",
      ]);
      return { scene: withNameTags(scene), incident: null };
    }
    if (canFold(counts) && (isLow || (focus === "clients" && !needsRaft))) {
      const hasResource = protectedResource(view) !== null;
      const layout = foldedLayout(room, {
        ...counts,
        hasResource,
        hasTallKeys: options.additions?.besideKey !== undefined,
      });
      const folded = { ...parts, layout, details, lesson: lessonOf(moment, cause) };
      return { scene: withNameTags(foldedScene(folded, lab, withWrites(options, view))), incident: null };
    }
    const opened = focus === "clients" || staging?.folds ? accordion(room, counts, footers, layOut) : undefined;
    const layout = opened ?? layOut(room, { ...counts, ...footers });
    return { scene: withNameTags(sceneOf({ ...parts, layout }, lab, options, shown?.hides)), incident };
  };
}

/** The resource tells a write's fate itself, so no card covers the picture, and a write travels in any scene. */
function withWrites(options: SceneOptions, view: Mirror): SceneOptions {
  const others = options.hops.filter(({ kind }) => kind !== "update");
  return { ...options, hasIncident: false, hops: [...others, ...hopsOf(view).filter(({ kind }) => kind === "update")] };
}

/**
 * A folded picture opens with the lanes between its clients and its keys, so that nothing crosses the stage. The notes
 * give way first, and it is undefined if the lanes have no room even then.
 */
function accordion(room: Room, counts: Counts, footers: Partial<Counts>, layOut: LayoutMaker): Layout | undefined {
  return [footers, {}]
    .map((rows) => layOut(room, { ...counts, ...rows, isStacked: true }))
    .find(({ height, laneHeight }) => height <= room.height + 1 && laneHeight >= LANE_MIN);
}

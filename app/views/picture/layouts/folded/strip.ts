/** The folded Raft: the members in a row on a tray, and one entry of the member whose store is shown. */
import { runsRaft } from "../../../../shared/view/facts.ts";
import { hopOf } from "../../model/hops.ts";
import { memberFace } from "../../faces/member.ts";
import type { Box } from "../../marks/geometry.ts";
import { placeOfKey } from "../../scene/hop-routes.ts";
import { plate } from "../../marks/marks.ts";
import { place } from "../../marks/pieces.ts";
import { boxAt, laneAt } from "../../scene/routes.ts";
import type { RaftFaces } from "../../scene.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Trail, TrailNumber } from "../../scene/trail-model.ts";
import { say, typeOf } from "./lettering.ts";
import { FOLDED_WORDS } from "./messages.ts";

export function stripFaces(scene: SceneContent, raft: RaftFaces, tray: Box): RaftFaces {
  const { layout, members, model, view, language, first } = scene;
  const { log, stair, radius, slotKind } = layout;
  const shown = log.columns === 0 ? undefined : (raft.logs.find(({ id }) => id === model.store.member) ?? raft.logs[0]);
  const count = runsRaft(view) ? members.find(({ id }) => id === shown?.id)?.count : null;
  const last = laneAt(layout, members.length - 1).disc;
  const latest = first < model.lanes.last ? "" : FOLDED_WORDS[language.lang].latest;
  const label = say(
    scene,
    [count ? `${count.figure[0]} ${count.what[0]}` : latest, count?.figure[0] ?? "", ""],
    typeOf(14),
    count?.tone === "danger" ? "danger-ink" : "ink-3",
    log.x - 10 - (last.x + stair.x - radius),
  );
  return {
    ...raft,
    lanes: {
      marks: [
        plate(tray, { radius: layout.isPhone ? 16 : 22, fill: "sunk", edge: { paint: "line", width: 1 } }),
        ...place(shown !== undefined && shown.cells.length > 0 && label, { x: log.x - 10, y: last.y }, "end"),
      ],
    },
    origins: { marks: [] },
    members: members.map((member, lane) => {
      // A member's note may reach up to its log, and here the next disc stands in that place.
      const next = slotKind === "edge" ? 0 : laneAt(layout, lane).disc.x + stair.x - radius - 10;
      const x = Math.min(next, shown ? log.x : layout.width - 6);
      return memberFace({ ...scene, layout: { ...layout, log: { ...log, x } } }, member, lane);
    }),
    logs: shown ? [{ ...shown, marks: [], commitBar: null, count: null, stages: { marks: [] } }] : [],
    foot: null,
  };
}

/** The copies' lines would tangle the strip. Their number, and the commit's, stand above the entry. */
export function stripTrail(scene: SceneContent, trail: Trail | null): Trail | null {
  const { chain, layout } = scene;
  if (trail === null || chain === null) return null;
  const { log, width } = layout;
  const copies = new Set(chain.legs.flatMap(({ id, kind }) => (kind === "copy" ? id : [])));
  const y = laneAt(layout, 0).box.y - 2;
  return {
    ...trail,
    lines: trail.lines.filter(({ id }) => !copies.has(id)),
    numbers: [...expiryNumber(scene), ...trail.numbers].map((number) => {
      const name = chain.steps[number.n - 1]?.name;
      const x = Math.min(width, log.x + log.pitch) - (name === "copies" ? 48 : 18);
      return name === "copies" || name === "commits" ? { ...number, x, y } : number;
    }),
  };
}

/** An expiry begins at its key. It has no line, because the deletion comes back by the same way. */
function expiryNumber(scene: SceneContent): TrailNumber[] {
  const { chain, view, layout } = scene;
  const leg = chain?.kind === "expiry" ? chain.legs.find(({ kind }) => kind === "propose") : undefined;
  if (leg === undefined) return [];
  const key = boxAt(layout.keys, placeOfKey(scene, hopOf(leg, view)));
  return [{ n: 1, isFailed: false, x: key.x + 0.45 * key.width, y: key.y }];
}

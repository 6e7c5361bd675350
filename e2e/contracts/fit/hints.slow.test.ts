/** The hint that says what a click on a member will do. */
import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { viewAt } from "../../../app/shared/view/replayed.ts";
import { centreOf } from "../../../app/views/picture/marks/geometry.ts";
import { obstacleAt } from "../../../app/views/picture/scene/clearing.ts";
import { hintBox } from "../../../app/views/picture/scene/hint.ts";
import { SECOND } from "../../../engine/index.ts";
import { labOf, who } from "../../../engine/labs/cases/parts.ts";
import { cluster } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { labPlot } from "../../../engine/story/scripts/locks/parts.ts";
import { RULERS } from "./fonts.ts";
import { pictureOf } from "./pictures.ts";

await loadLang("en");

const ROOMS = [
  { width: 358, height: 560 },
  { width: 646, height: 380 },
  { width: 1_200, height: 565 },
  { width: 1_800, height: 820 },
];

it.each([3, 5, 7, 9])("covers none of %i members, in the lanes or on the ring", (servers) => {
  const lock = labPlot(labOf("etcd-fair", "mended", [who(0.1), who(0.2)], {}, { servers }), 0.5);
  const covering = [lock, { ...lock, spec: cluster(1, { members: servers }) }].flatMap((plot) => {
    const view = viewAt(recordReplay(ALL_SYSTEMS, { ...plot, hasStack: true }), SECOND / 4);
    return ROOMS.flatMap((room) => {
      const { scene } = pictureOf(view, { room, language: languageOf("en"), ruler: RULERS.Inter, hasControls: true });
      const { members } = scene.faces.raft;
      expect(members).toHaveLength(servers);
      const discs = members.map(({ disc }) => disc.box);
      return members.flatMap(({ id, disc }) => {
        const hint = hintBox(scene, disc.box, `Click to restart ${id}`);
        return obstacleAt(centreOf(hint), hint, discs) ? `${id} at ${room.width} px` : [];
      });
    });
  });
  expect(covering).toEqual([]);
});

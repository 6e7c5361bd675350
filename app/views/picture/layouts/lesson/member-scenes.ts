import { laneIds } from "../../../../shared/view/facts.ts";
import { replayedCause, type SceneMaker } from "../../replayed-scene.ts";
import { withRaft } from "../../scene.ts";
import { raftContent } from "../../scene-content.ts";
import { etcdStack } from "../../systems/etcd/stack.ts";
import { withNameTags } from "../name-tags.ts";
import { layoutFor } from "../sites/layout.ts";
import { lanesLayout, withoutStore } from "./low-rooms.ts";

/** The members of a run on etcd, without its clients and its store. */
export const memberScenes: SceneMaker = (moment, room, language, ruler) => {
  const { view, model, incident, options } = replayedCause(etcdStack, moment, language);
  const counts = { members: laneIds(view).length, clients: 3, keys: 3 };
  const layout = lanesLayout(room, counts, layoutFor(view.topology, ruler));
  const lanes = raftContent({ view, model, language, ruler, layout }, withoutStore(options));
  return { scene: withNameTags(withRaft(lanes, { clients: null, store: null }, [])), incident };
};

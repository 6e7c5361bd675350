/** When the picture of a lock folds. The editor asks too, so this file loads no drawing. */
import type { ShownScene, Staging } from "../../../../../engine/api/replay.ts";

const MOST = { clients: 4, members: 9 };

/** Each client needs a column, and each server a place in the strip. */
export const canFold = ({ clients, members }: typeof MOST): boolean =>
  clients <= MOST.clients && members <= MOST.members;

export const focusOf = (scene: ShownScene | undefined, staging: Staging | undefined): ShownScene["focus"] =>
  scene?.focus ?? (staging?.folds || scene?.dimsRaft ? "clients" : undefined);

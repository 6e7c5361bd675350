import type { Staging } from "../../../engine/api/replay.ts";
import type { Topic } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";

const TOPICS: Readonly<Record<NonNullable<Staging["subject"]>, readonly Topic["kind"][]>> = {
  clients: ["holder", "elected", "expiry", "lost-write", "refused-write", "violation"],
  servers: ["leader", "no-leader", "refused-vote", "violation"],
  store: ["lost-write", "violation"],
};

/** Whether the moment's "Why?" concerns the lesson's subject. A reader who has crashed the leader has chosen another. */
export function isOnSubject(player: ReplayPlayback): boolean {
  const { subject } = player.story.script.staging ?? {};
  const kind = player.topic()?.kind;
  if (subject === undefined || kind === undefined) return true;
  return TOPICS[subject].includes(kind) || (kind === "no-leader" && player.state.replay.userActions.length > 0);
}

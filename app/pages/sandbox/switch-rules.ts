/** Starts the Raft page's cluster again under other rules, in a new history entry. */
import type { RunSpec } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { startFromLogs } from "../../playback/live/stack.ts";
import { FIRST_SPEC } from "../../playback/live/subjects.ts";
import { withRules } from "../../playback/live/with-rules.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { runUrl } from "../../shared/url/location.ts";
import type { RaftRules } from "../../shared/view/raft-rules.ts";
import type { Session } from "./session.ts";

export async function switchRules(session: Session, player: LivePlayback, rules: RaftRules): Promise<void> {
  const { spec: before, labels } = readRunState(player.runId);
  const spec: RunSpec = { seed: before.seed, config: withRules(before.config, rules) };
  await session.openBeside(urlFor(spec, rules), async (plays: boolean): Promise<void> => {
    if (spec.config.initialLogs !== undefined) await startFromLogs(player, spec, labels);
    else if ((await player.restart(spec)) && plays) player.play();
  });
}

/** A teacher may copy the address bar, so the URL says as much about the run as parameters can. */
function urlFor({ seed, config: { members, timing, timers } }: RunSpec, rules: RaftRules): string {
  return runUrl({
    sandbox: "raft",
    rules,
    ...(members !== FIRST_SPEC.config.members && { members: String(members) }),
    ...(timing !== FIRST_SPEC.config.timing && { timing }),
    ...(timers && { timers: `${timers.heartbeatMs},${timers.electionMs}` }),
    ...(seed !== FIRST_SPEC.seed && { seed: String(seed) }),
  });
}

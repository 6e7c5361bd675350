/** The way from two believers to a lost update, and on to the fence that stops it. */
import type { RunState } from "../../../../playback/store/run-state.ts";
import { isStepping, shownView } from "../../../../playback/store/selectors.ts";
import { type StaleWriteStep, staleWriteStep } from "../../lock/stale-write.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";

export function guideStepIn(state: RunState): StaleWriteStep | null {
  const view = shownView(state);
  const { lab } = view;
  const { params, source } = state.spec.config.lab ?? {};
  // A user's program decides by itself when it writes.
  const writes = source === undefined && (params?.writes.length ?? 0) > 0;
  if (lab === null || protectedResource(view) === null) return null;
  return staleWriteStep(lab, writes && lab.clients.length > 1 && lab.held.some(({ leases }) => leases !== undefined));
}

export type GuideStage = "invites" | "continues";

/** The bar invites nobody before the first two believers, and only the counter's card has the finer points. */
export function guideStage(state: RunState): GuideStage | null {
  const step = isStepping(state) ? null : guideStepIn(state);
  const { lab } = shownView(state);
  if (step?.is === "pause") return lab !== null && lab.overlaps.length > 0 ? "invites" : null;
  if (step?.is === "stale") return step.write.token !== null && lab?.resource?.fenced === false ? "invites" : null;
  return step?.is === "wait" || step?.is === "resume" || step?.is === "unseen" ? "continues" : null;
}

/** What the live player needs to know about a run of lock clients. */
import type { Micros } from "../../../engine/index.ts";
import type { RunState } from "../store/run-state.ts";
import { originOf } from "../store/selectors.ts";

/** The earliest time to seek to. A lock story's servers start before its clock does, at negative times. */
export const earliestOf = (state: RunState): Micros => (state.spec.config.lab === undefined ? 0 : originOf(state));

/** The time that the clocks show. They wait while the servers warm up, and behind the frozen picture of a staged moment. */
export const shownTimeOf = (state: RunState): Micros => Math.max(earliestOf(state), (state.frozen ?? state.view).at);

/** Whether a client may have been held back by stepping, and must be released before everyone can run. */
export const hasHeldClients = ({ view }: RunState): boolean =>
  view.lab?.clients.some(({ held, liveness }) => held && liveness === "running") ?? false;

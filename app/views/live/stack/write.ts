/** Writes x=1, x=2 and so on, for the Raft page's buttons and its key. */
import { create } from "zustand";
import type { ProcessId } from "../../../../engine/index.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { readRunState, type RunState } from "../../../playback/store/run-state.ts";
import { leaderId } from "../../../shared/view/facts.ts";

/** While the run is paused, a write is not in the view yet, but the next one must still get a new value. */
export interface LastSent {
  readonly spec: RunState["spec"] | null;
  readonly at: number;
  readonly count: number;
}

export const useLastSent = create<LastSent>(() => ({ spec: null, at: -1, count: 0 }));

export function nextCount({ spec, view }: RunState, sent: LastSent): number {
  const writes = [...view.clients.values()].flatMap((client) => client.requests);
  const counts = writes.map(({ value }) => Number(/^x=(\d{1,9})$/.exec(value ?? "")?.[1] ?? 0));
  return Math.max(0, ...counts, spec === sent.spec && view.at === sent.at ? sent.count : 0) + 1;
}

/** @param member default: the newest leader */
export function writeNext(player: LivePlayback, member?: ProcessId): void {
  const state = readRunState(player.runId);
  const { spec, view } = state;
  const [client] = view.clientIds;
  if (client === undefined || view.register === null) return;
  const count = nextCount(state, useLastSent.getState());
  useLastSent.setState({ spec, at: view.at, count });
  void player.dispatch({
    type: "write",
    client,
    member: member ?? leaderId(view),
    value: `x=${count}`,
    immediate: true,
  });
}

/** The part of a playback that the diagram uses. */
import { createStore } from "zustand/vanilla";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { Playback } from "../../playback/playback.ts";

export type Playhead = Pick<Playback, "position" | "subscribe" | "seek" | "toggle" | "recording" | "compute">;

/** For a run that must not stop, the diagram has a playhead of its own. Playing follows the run again. */
export function detachedPlayhead(run: Playback): Playhead {
  const recorded = () => {
    const { recordEndsAt: end } = run.info();
    return { ...run.position(), ...(end !== undefined && { at: end, end }) };
  };
  const here = () => ({ ...recorded(), playing: false });
  const own = createStore(here);
  const position = () => (own.getState().playing ? recorded() : own.getState());
  return {
    position,
    recording: () => run.recording(),
    // Real clients would notice if their run's worker did other work.
    compute: computeOnWorker,
    seek: async (at) => own.setState({ ...position(), at, playing: false }),
    toggle: () => own.setState({ ...here(), playing: !own.getState().playing }),
    subscribe(listener) {
      const subscriptions = [own.subscribe(listener), run.subscribe(() => own.getState().playing && listener())];
      return () => subscriptions.forEach((unsubscribe) => unsubscribe());
    },
  };
}

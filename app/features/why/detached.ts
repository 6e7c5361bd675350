import { createStore } from "zustand/vanilla";
import type { Source } from "./source.ts";

/** For a run that must go on: the diagram stands and moves by a playhead of its own, and "play" follows the run again. */
export function detached(run: Source): Source {
  const here = () => ({ ...run.moment(), playing: false });
  const own = createStore(here);
  const moment = () => (own.getState().playing ? run.moment() : own.getState());
  return {
    ...run,
    moment,
    seek: (at) => own.setState({ ...moment(), at, playing: false }),
    toggle: () => own.setState({ ...here(), playing: !own.getState().playing }),
    subscribe(listener) {
      const stops = [own.subscribe(listener), run.subscribe(() => own.getState().playing && listener())];
      return () => stops.forEach((stop) => stop());
    },
  };
}

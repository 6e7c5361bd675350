/** Time as the protocols see it. The fault matrix replaces it with simulated time. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";

export interface ProtocolClock {
  nowMs(): number;
  /** @returns a function that cancels the timer */
  after(ms: number, fire: () => void): () => void;
}

export const WALL_CLOCK: ProtocolClock = {
  nowMs: () => performance.now(),
  after: (ms, fire) => {
    const timer = setTimeout(fire, ms).unref();
    return () => clearTimeout(timer);
  },
};

import { useEffect, useMemo, useSyncExternalStore } from "react";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { runsStore } from "../../../../playback/store/run-state.ts";
import { isMoving } from "../../../../playback/store/selectors.ts";
import type { Motion } from "../../../picture/paint/motion.ts";
import { useIsGatewayBusy } from "../../external/gateway-status.ts";
import { usePrefersStill } from "./use-cause.ts";

function onVisibility(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

/** The live player's clock, for the picture's animations. Null while they must not run. */
export function useMotion(): Motion | null {
  const player = usePlayer();
  const isHidden = useSyncExternalStore(onVisibility, () => document.hidden);
  const prefersStill = usePrefersStill();
  const isBusy = useIsGatewayBusy();
  const isOn = useRunState(isMoving) && !isHidden && !prefersStill && !isBusy;
  const { motion, notify } = useMemo(() => {
    const listeners = new Set<() => void>();
    const subscribe = (listener: () => void): (() => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    };
    const notifyAll = (): void => {
      for (const listener of listeners) listener();
    };
    return { motion: { clock: () => player.clock(), subscribe }, notify: notifyAll };
  }, [player]);
  // The store changes with each view, and with each change of speed.
  useEffect(() => (isOn ? runsStore.subscribe(notify) : undefined), [isOn, notify]);
  return isOn ? motion : null;
}

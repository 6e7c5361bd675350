/** On a slow network, any download delays the engine's. What a first picture can do without therefore waits for it. */
import { type ReactNode, use, useEffect, useState } from "react";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { awaitsEngine } from "../../playback/store/selectors.ts";
import { WhileLoading } from "../boundary/lazy-panel.tsx";

/** For lazy panels, which load when they are first rendered. Meanwhile it shows their placeholder. */
export function AfterStart({ children }: { readonly children: ReactNode }): ReactNode {
  return useRunState(awaitsEngine) ? use(WhileLoading) : children;
}

/** What each loader has returned, so that a component that is mounted later has it in its first render. */
const loaded = new WeakMap<object, unknown>();

/**
 * Loads a module once the engine has started. A download that has failed is tried again, and reported, when the module
 * is needed.
 *
 * @returns undefined until it has loaded
 */
export function useAfterStart<Module>(load: () => Promise<Module>, isNeeded = false): Module | undefined {
  const player = usePlayer();
  const isStarting = useRunState(awaitsEngine);
  const [module, setModule] = useState(() => loaded.get(load) as Module | undefined);
  useEffect(() => {
    if (isStarting && !isNeeded) return;
    load().then(
      (result) => {
        loaded.set(load, result);
        setModule(result);
      },
      (error: unknown) => isNeeded && player.reportError(error),
    );
  }, [isNeeded, isStarting, load, player]);
  return module;
}

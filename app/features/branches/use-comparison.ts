import { useCallback } from "react";
import { type Both, present } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { loadLang } from "../../i18n/language.ts";
import { useLang } from "../../i18n/store.ts";
import { withMasks } from "../../playback/outgoing.ts";
import type { Compute, Playback } from "../../playback/playback.ts";
import { usePlayback } from "../../playback/use.ts";
import { useAsync } from "../../shared/ui/use-async.ts";

/**
 * Simulates the two compared runs side by side. `fork` is undefined until that has finished.
 * @param branch identifies the other branch, so that the simulation is repeated only when that changes
 */
export function useComparison(branch: unknown) {
  const [playback, lang] = [usePlayback(), useLang()];
  const result = useAsync(
    useCallback(async () => {
      const [compared] = await Promise.all([playback.comparedRuns(), loadLang(lang)]);
      if (compared === null) return undefined;
      const { origin } = playback.position();
      return {
        compared,
        fork: await playback.compute((engine) => engine.compare(compared.runs, origin, compared.until)),
      };
    }, [playback, lang]),
    branch,
  );
  return result instanceof Error
    ? { compared: undefined, fork: result }
    : { compared: undefined, fork: undefined, ...result };
}

/** The comparison for an image. It is the one on screen, unless the branches have secrets. */
export async function maskedComparison(
  playback: Playback,
  shown: ForkComparison,
  names: Both<string>,
): Promise<{ readonly fork: ForkComparison; readonly names: Both<string> }> {
  const compute: Compute = (task) => playback.compute(task);
  const { runs, until } = present(await playback.comparedRuns(), "two branches");
  const { run, masked } = await withMasks(
    { ...runs[0], name: names[0], futures: [{ ...runs[1], name: names[1] }] },
    compute,
  );
  if (masked.length === 0) return { fork: shown, names };
  const other = { ...present(run.futures[0], "the other branch"), spec: run.spec };
  const { origin } = playback.position();
  return {
    fork: await compute((engine) => engine.compare([run, other], origin, until)),
    names: [run.name, other.name],
  };
}

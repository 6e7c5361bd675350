import { useCallback } from "react";
import { loadLang } from "../../i18n/language.ts";
import { useLang } from "../../i18n/store.ts";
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

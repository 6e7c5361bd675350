import { useCallback, useMemo } from "react";
import type { RunScene } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useView, useRunState, useRunId } from "../../../../playback/live/use.ts";
import { useThrottled } from "../../../../playback/live/use-throttled.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { type NoteText, noteText } from "../../../picture/headline/note-text.ts";

/** `shown` has the scenes up to the playhead. `all` adds the later ones that have already been simulated. */
export function useScenes(): { readonly shown: readonly RunScene[]; readonly all: readonly RunScene[] } {
  const shown = useView(({ scenes }) => scenes);
  const known = useRunState(({ furthest }) => furthest.scenes);
  const scenes = useMemo(() => {
    const current = shown.at(-1)?.n ?? 0;
    return { shown, all: [...shown, ...known.filter(({ n }) => n > current)] };
  }, [shown, known]);
  return useThrottled(scenes);
}

export function useSceneText(): (scene: RunScene) => NoteText {
  const language = useLanguage();
  const runId = useRunId();
  const actionTimes = useRunState((state) => state.actionTimes);
  return useCallback(
    (scene) => noteText(scene, accountFor(readRunState(runId).furthest), language, actionTimes.includes(scene.at)),
    [runId, language, actionTimes],
  );
}

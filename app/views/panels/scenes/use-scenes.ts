import { useCallback, useMemo } from "react";
import type { RunScene } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { withProgramNames } from "../program-names.ts";
import { useView, useWorld, useWorldId } from "../../../playback/store/use.ts";
import { usePaced } from "../../../shared/ui/use-paced.ts";
import { type Told, tell } from "./tell.ts";

/** Words that change faster cannot be read. */
const READABLE_MS = 150;

/** The scenes up to the moment shown; and all, with those that the run has already been through after it. */
export function useScenes(): { readonly shown: readonly RunScene[]; readonly all: readonly RunScene[] } {
  const shown = useView(({ scenes }) => scenes);
  const known = useWorld(({ furthest }) => furthest.scenes);
  const scenes = useMemo(() => {
    const present = shown.at(-1)?.n ?? 0;
    return { shown, all: [...shown, ...known.filter(({ n }) => n > present)] };
  }, [shown, known]);
  return usePaced(scenes, READABLE_MS);
}

export function useTell(): (scene: RunScene) => Told {
  const language = useLanguage();
  const world = useWorldId();
  const acted = useWorld((world) => world.acted);
  const inLab = useView(({ lab }) => lab !== null);
  return useCallback(
    (scene) => tell(withProgramNames(scene, world), language, acted.includes(scene.at), inLab),
    [world, language, acted, inLab],
  );
}

import { usePaced } from "../../../shared/ui/use-paced.ts";
import { useScenes, useTell } from "./use-scenes.ts";

/** About as long as a scene takes to say. */
const SPOKEN_MS = 2_500;

/** Says each new scene to a screen reader, whichever tab is open. */
export default function Announcer() {
  const tell = useTell();
  const scene = usePaced(useScenes().shown.at(-1), SPOKEN_MS);
  return (
    <div className="heard" aria-live="polite" aria-atomic>
      {scene === undefined ? null : `${scene.n}. ${tell(scene).title}`}
    </div>
  );
}

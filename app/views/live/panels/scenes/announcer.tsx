import { useEffect, useMemo, useState } from "react";
import { throttle } from "../../../../shared/ui/throttle.ts";
import { useScenes, useSceneText } from "./use-scenes.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { politenessOf } from "../../../../playback/store/selectors.ts";

/** Roughly the time that a screen reader needs for one scene. */
const SPOKEN_MS = 2_500;

/** Announces each new scene to screen readers, whichever panel is open. */
export default function Announcer() {
  const describeScene = useSceneText();
  const politeness = useRunState(politenessOf);
  const latest = useScenes().shown.at(-1);
  const [scene, setScene] = useState(latest);
  const announce = useMemo(() => throttle(SPOKEN_MS, setScene), []);
  useEffect(() => announce.call(latest), [announce, latest]);
  useEffect(() => announce.cancel, [announce]);
  return (
    <div className="sr-only" aria-live={politeness} aria-atomic>
      {scene === undefined ? null : `${scene.n}. ${describeScene(scene).title}`}
    </div>
  );
}

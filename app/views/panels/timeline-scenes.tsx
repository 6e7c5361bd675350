import type { RunScene } from "../../../engine/index.ts";
import { useScenes, useSceneText } from "./scenes/use-scenes.ts";
import css from "./timeline.module.css";

/** In pixels, at a 16 px root font. */
const DISC_ROOM = 22;

/** Scene numbers on the timeline. If they overlap, the current scene wins, then faults, then the latest. */
export function TimelineScenes({ x, scale }: { readonly x: (at: number) => number; readonly scale: number }) {
  const { shown, all } = useScenes();
  const tell = useSceneText();
  const drawn: RunScene[] = [];
  for (const scene of [...shown.slice(-1), ...all.filter(({ means }) => means === "harm"), ...all.toReversed()])
    if (drawn.every(({ at }) => Math.abs(x(at) - x(scene.at)) >= DISC_ROOM * scale)) drawn.push(scene);
  return drawn.map((scene) => (
    <span
      key={scene.n}
      className={css["scene"]}
      data-at={scene.at}
      data-now={scene === shown.at(-1) ? "" : undefined}
      title={tell(scene).title}
      style={{ left: x(scene.at) }}
    >
      {scene.n}
    </span>
  ));
}

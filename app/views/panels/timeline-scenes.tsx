import type { RunScene } from "../../../engine/index.ts";
import { useScenes, useTell } from "./scenes/use-scenes.ts";
import css from "./timeline.module.css";

/** At 16 px root type. */
const DISC_ROOM = 22;

/** The scenes' numbers at their instants. Where they crowd, the present one stays, then faults, then the latest. */
export function TimelineScenes({ x, scale }: { readonly x: (at: number) => number; readonly scale: number }) {
  const { shown, all } = useScenes();
  const tell = useTell();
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

import { memo } from "react";
import { isDown, type ProcessId } from "../../../engine/index.ts";
import { livenessOf } from "../../playback/store/selectors.ts";
import { useView } from "../../playback/store/use.ts";
import { type StageLayout, TRACK_GAP, TRACK_WIDTH } from "./geometry.ts";
import css from "./stage.module.css";

/** The static ring behind a member's timer. It is SVG, so that it is not redrawn on each frame. */
export const Track = memo(function Track({ id, layout }: { readonly id: ProcessId; readonly layout: StageLayout }) {
  const liveness = useView(livenessOf(id));
  const place = layout.places.get(id);
  if (place === undefined) return null;
  const down = isDown(liveness);
  return (
    <circle
      className={css["track"]}
      data-down={down ? "" : undefined}
      cx={place.x}
      cy={place.y}
      r={layout.disc + TRACK_GAP * layout.scale}
      strokeWidth={TRACK_WIDTH * layout.scale}
    />
  );
});

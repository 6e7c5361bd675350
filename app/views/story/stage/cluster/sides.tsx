import { clusterAt } from "../../../../../engine/replay.ts";
import { sideModels } from "../../../stage/cluster/model.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useStoryStrings } from "../../../stage/words/strings.ts";
import type { Ring } from "../ring.ts";
import { BACKGROUND_SCALE, outlineOf, sideLabels } from "./partition.ts";
import css from "./sides.module.css";

/** During a partition, draws a background behind each side, labelled with whether it has a quorum. */
export function Sides({ ring }: { readonly ring: Ring }) {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const sides = sideModels(clusterAt(replay, at), strings);
  if (sides.length === 0) return null;
  return (
    <>
      <svg className={css["grounds"]} strokeWidth={2 * BACKGROUND_SCALE * ring.radius} aria-hidden>
        {sides.map((side) => (
          <path key={side.ids[0]} d={outlineOf(side, ring)} data-decides={side.hasQuorum} />
        ))}
      </svg>
      <p className={css["says"]} data-many={sides.length > 2 ? "" : undefined}>
        {sideLabels(sides, ring).map(({ label, hasQuorum, corner }, i) => (
          <b key={i} data-decides={hasQuorum} data-corner={corner}>
            {label}
          </b>
        ))}
      </p>
    </>
  );
}

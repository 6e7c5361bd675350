/** Draws the sides of a partition. Each says whether it has a quorum. */
import { useShallow } from "zustand/react/shallow";
import { useView } from "../../../playback/live/use.ts";
import { clusterOf } from "../../../shared/view/facts.ts";
import { sideModels } from "../../stage/cluster/model.ts";
import { useStoryStrings } from "../../stage/words/messages.ts";
import type { PartitionArea, StageLayout } from "./geometry.ts";
import css from "./grounds.module.css";

export default function PartitionAreas({ layout }: { readonly layout: StageLayout }) {
  return layout.grounds.map((ground) => <Side key={ground.ids.join()} ground={ground} />);
}

function Side({ ground: { ids, x, y, width, height } }: { readonly ground: PartitionArea }) {
  const strings = useStoryStrings();
  const [label, hasQuorum] = useView(
    useShallow((view) => {
      const side = sideModels(clusterOf(view), strings).find((one) => one.ids[0] === ids[0]);
      return [side?.label, side?.hasQuorum] as const;
    }),
  );
  return (
    <div
      className={css["ground"]}
      data-quorum={hasQuorum}
      style={{ left: x, top: y, width, height }}
      role="group"
      aria-label={ids.join(" ")}
    >
      {label}
    </div>
  );
}

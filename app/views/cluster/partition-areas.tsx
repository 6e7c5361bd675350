/** Draws the sides of a partition. Each says whether it has a quorum. */
import { isQuorum, type ProcessId } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { useView } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { storedConfOf } from "../../playback/store/selectors.ts";
import type { PartitionArea, StageLayout } from "./geometry.ts";
import css from "./grounds.module.css";

export default function PartitionAreas({ layout }: { readonly layout: StageLayout }) {
  return layout.grounds.map((ground) => <Side key={ground.ids.join()} ground={ground} />);
}

function Side({ ground: { ids, x, y, width, height } }: { readonly ground: PartitionArea }) {
  const text = useText();
  const can = useView((view) => quorumOf(view, ids).can);
  const label = useView((view) => text(`side.${can}`, quorumOf(view, ids)));
  return (
    <div
      className={css["ground"]}
      data-can={can}
      style={{ left: x, top: y, width, height }}
      role="group"
      aria-label={ids.join(" ")}
    >
      {label}
    </div>
  );
}

/** Whether a side has a quorum. Only running voters count, and systems without elections have none. */
export function quorumOf(view: Mirror, ids: readonly string[]) {
  const conf = storedConfOf(view);
  if (conf === null) return { can: "apart", count: ids.length, all: view.memberIds.length } as const;
  const isHere = (id: ProcessId): boolean => ids.includes(id) && view.members.get(id)?.liveness === "running";
  const voters = [...new Set([...conf.voters, ...conf.votersOutgoing])];
  return {
    can: isQuorum(conf, isHere) ? "decide" : "nothing",
    count: voters.filter(isHere).length,
    all: voters.length,
  } as const;
}

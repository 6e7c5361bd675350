import { picturedIn } from "../../../engine/index.ts";
import { useView } from "../../playback/live/use.ts";
import LatestEvents from "../../views/live/panels/latest-events.tsx";
import Timeline from "../../views/live/timeline/timeline.tsx";
import css from "./drawer.module.css";

/** The bar has only two bands, so the lanes and the latest event are in the drawer. */
export default function TimelinePanel() {
  // Raft only stands in for ZooKeeper's protocol, so its events are left out there.
  const showsRaft = useView(picturedIn) !== "zookeeper";
  return (
    <div className={css["timeline"]}>
      <Timeline />
      <LatestEvents showsRaft={showsRaft} />
    </div>
  );
}

import LatestEvents from "../../views/live/panels/latest-events.tsx";
import Timeline from "../../views/live/timeline/timeline.tsx";
import css from "./drawer.module.css";

/** The picture's bar has only two bands, so the lanes and the latest event are in the drawer. */
export default function TimelinePanel() {
  return (
    <div className={css["timeline"]}>
      <Timeline showsServers={false} />
      <LatestEvents showsRaft />
    </div>
  );
}

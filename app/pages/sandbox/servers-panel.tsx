import { RaftControls } from "../../views/live/raft/raft-view.tsx";
import css from "./servers-panel.module.css";

/** The servers of a lock that has no picture, with their links and their faults. */
export default function ServersPanel() {
  return (
    <div className={css["servers"]}>
      <RaftControls />
    </div>
  );
}

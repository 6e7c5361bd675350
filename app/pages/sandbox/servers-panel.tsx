import { RaftControls } from "../../views/live/raft/raft-view.tsx";

/** The servers of a lock that has no picture, with their links and their faults. */
export default function ServersPanel() {
  return (
    <div style={{ display: "flex", flexDirection: "column", gap: "0.75rem", minHeight: "32rem" }}>
      <RaftControls />
    </div>
  );
}

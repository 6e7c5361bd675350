/** The Raft sandbox, whose state machine is a single register. */
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { raftLanes } from "../../views/raft/lanes.ts";
import { RaftControls, RaftSubject } from "../../views/raft/raft-view.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel-state.ts";

const WritePanel = lazyPanel(() => import("../../views/panels/write-panel.tsx"));

const PANELS: readonly Panel[] = [{ id: "write", drawer: "details", title: "Write", content: <WritePanel /> }];

export function RaftPage() {
  return <Frame controls={<RaftControls />} subject={<RaftSubject />} lanes={raftLanes} panels={PANELS} />;
}

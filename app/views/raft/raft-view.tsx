/** The two columns of the Raft view. The etcd and lock sandboxes show it when their cluster is expanded. */
import { Stage } from "../cluster/stage.tsx";
import StageTools from "../cluster/stage-tools.tsx";
import LogPanel from "../panels/log-panel.tsx";
import { Card } from "../sandbox/parts.tsx";

export function RaftControls() {
  return (
    <>
      <Stage />
      <StageTools />
    </>
  );
}

export function RaftSubject() {
  return (
    <Card title="Replicated log" panel="log">
      <LogPanel />
    </Card>
  );
}

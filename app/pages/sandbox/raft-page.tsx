/** The Raft sandbox, whose state machine is a single register. */
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel.ts";

const WritePanel = lazyPanel(() => import("../../views/panels/write-panel.tsx"));

const PANELS: readonly Panel[] = [{ id: "write", tab: "state", content: <WritePanel /> }];

export function RaftPage() {
  return (
    <Frame
      panels={PANELS}
      first={"present" in document.documentElement.dataset ? "write" : "scenes"}
      writesIn="write"
    />
  );
}

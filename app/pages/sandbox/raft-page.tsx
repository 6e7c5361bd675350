/** The Raft sandbox, whose state machine is a single register. */
import { useMemo } from "react";
import { useText } from "../../i18n/use-text.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { RaftControls, RaftSubject } from "../../views/raft/raft-view.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel-state.ts";

const WritePanel = lazyPanel(() => import("../../views/panels/write-panel.tsx"));

export function RaftPage() {
  const text = useText();
  const panels = useMemo(
    (): readonly Panel[] => [{ id: "write", drawer: "details", title: text("write.heading"), content: <WritePanel /> }],
    [text],
  );
  return <Frame controls={<RaftControls />} subject={<RaftSubject />} panels={panels} />;
}

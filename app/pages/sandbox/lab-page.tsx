/** The lock sandbox, with panels for the lock's state, the clients' code, stories and setup. */
import { useMemo } from "react";
import { consoleOf } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { Debugger } from "../../views/debugger/debugger.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel-state.ts";
import { MiniCluster } from "../../views/sandbox/mini-cluster.tsx";
import { Card, Headline } from "../../views/sandbox/parts.tsx";
import { clusterLane, type LaneSource, networkLanes } from "../../views/timeline/live-lanes.ts";

const LockPanel = lazyPanel(() => import("../../views/panels/lock/lock-panel.tsx"));
const TerminalsPanel = lazyPanel(() => import("../../views/panels/lab/terminals-panel.tsx"));
const SetupPanel = lazyPanel(() => import("../../views/panels/lab/setup-panel.tsx"));
const ComparePanel = lazyPanel(() => import("../../views/panels/lab/compare-panel.tsx"));
const StoriesPanel = lazyPanel(() => import("../../views/panels/lab/stories-panel.tsx"));

const lanes: LaneSource = (run, end, language) => [
  clusterLane(run, end, language),
  ...networkLanes(run, end, language),
];

export default function LabPage() {
  const text = useText();
  const { lab } = useRunState((state) => state.spec).config;
  const tool = lab && consoleOf(lab);
  const panels = useMemo(
    (): readonly Panel[] => [
      ...(tool
        ? [{ id: "terminals", drawer: "details", title: tool.name, content: <TerminalsPanel tool={tool} /> } as const]
        : []),
      { id: "stories", drawer: "details", title: text("tab.stories"), content: <StoriesPanel /> },
      {
        id: "compare",
        drawer: "details",
        title: text("tab.compare"),
        content: <ComparePanel />,
      },
      { id: "setup", drawer: "settings", title: text("tab.setup"), open: true, content: <SetupPanel /> },
    ],
    [text, tool],
  );
  return (
    <Frame
      controls={
        <>
          <Headline title="Locks" />
          <Debugger />
        </>
      }
      subject={
        <Card title="Lock queue" panel="lock" actions={<MiniCluster />}>
          <LockPanel />
        </Card>
      }
      lanes={lanes}
      panels={panels}
    />
  );
}

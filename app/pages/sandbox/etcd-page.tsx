/** The etcd sandbox, with panels for the console, keys, requests, leases, watches and storage. */
import { useMemo } from "react";
import { useText } from "../../i18n/use-text.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { StageExtension } from "../../views/cluster/extension.ts";
import { ExternalRequestsPanel } from "../../views/external/requests-panel.tsx";
import { useExternalExtension } from "../../views/external/layer.tsx";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel-state.ts";
import { MiniCluster } from "../../views/sandbox/mini-cluster.tsx";
import { Card, Headline } from "../../views/sandbox/parts.tsx";
import { clusterLane, type LaneSource, networkLanes } from "../../views/timeline/live-lanes.ts";

const ConsolePanel = lazyPanel(() => import("../../views/panels/etcd/console-panel.tsx"));
const KeysPanel = lazyPanel(() => import("../../views/panels/etcd/keys-panel.tsx"));
const LeasesPanel = lazyPanel(() => import("../../views/panels/etcd/leases-panel.tsx"));
const WatchesPanel = lazyPanel(() => import("../../views/panels/etcd/watches-panel.tsx"));
const StoragePanel = lazyPanel(() => import("../../views/panels/etcd/storage-panel.tsx"));
const RequestsPanel = lazyPanel(() => import("../../views/panels/etcd/requests-panel.tsx"));

const lanes: LaneSource = (run, end, language) => [
  clusterLane(run, end, language),
  ...networkLanes(run, end, language),
];
const EXTERNAL_REQUESTS: Panel = {
  id: "asked",
  drawer: "details",
  title: "Requests",
  content: <ExternalRequestsPanel />,
};

export default function EtcdPage() {
  const text = useText();
  const extension = useExternalExtension();
  const panels = useMemo(
    (): readonly Panel[] => [
      { id: "requests", drawer: "details", title: text("tab.requests"), content: <RequestsPanel /> },
      { id: "leases", drawer: "details", title: text("tab.leases"), content: <LeasesPanel /> },
      { id: "watches", drawer: "details", title: text("tab.watches"), content: <WatchesPanel /> },
      { id: "storage", drawer: "details", title: text("tab.storage"), content: <StoragePanel /> },
    ],
    [text],
  );
  return (
    <StageExtension value={extension}>
      <Frame
        controls={
          <>
            <Headline title="etcd" />
            <div data-panel="console">
              <ConsolePanel />
            </div>
          </>
        }
        subject={
          <Card title="Key-value store" panel="keys" actions={<MiniCluster />}>
            <KeysPanel />
          </Card>
        }
        lanes={lanes}
        panels={extension ? [EXTERNAL_REQUESTS, ...panels] : panels}
      />
    </StageExtension>
  );
}

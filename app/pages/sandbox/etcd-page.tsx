/** The etcd sandbox, with panels for the console, keys, requests, leases, watches and storage. */
import { useMemo } from "react";
import { useText } from "../../i18n/use-text.ts";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { StageExtension } from "../../views/cluster/extension.ts";
import { LocksLane } from "../../views/external/lane.tsx";
import { ExternalRequestsPanel } from "../../views/external/requests-panel.tsx";
import { useExternalExtension } from "../../views/external/layer.tsx";
import { OwnLane } from "../../views/panels/own-lane.ts";
import { Frame } from "./frame.tsx";
import type { Panel } from "./side.tsx";

const ConsolePanel = lazyPanel(() => import("../../views/panels/etcd/console-panel.tsx"));
const KeysPanel = lazyPanel(() => import("../../views/panels/etcd/keys-panel.tsx"));
const LeasesPanel = lazyPanel(() => import("../../views/panels/etcd/leases-panel.tsx"));
const WatchesPanel = lazyPanel(() => import("../../views/panels/etcd/watches-panel.tsx"));
const StoragePanel = lazyPanel(() => import("../../views/panels/etcd/storage-panel.tsx"));
const RequestsPanel = lazyPanel(() => import("../../views/panels/etcd/requests-panel.tsx"));

const EXTERNAL_LANE = { Lane: LocksLane };
const EXTERNAL_REQUESTS: Panel = { id: "asked", tab: "story", content: <ExternalRequestsPanel /> };

export default function EtcdPage() {
  const text = useText();
  const extension = useExternalExtension();
  const panels = useMemo(
    (): readonly Panel[] => [
      { id: "console", tab: "code", content: <ConsolePanel /> },
      { id: "keys", tab: "state", title: text("tab.keys"), open: true, content: <KeysPanel /> },
      { id: "requests", tab: "code", title: text("tab.requests"), content: <RequestsPanel /> },
      { id: "leases", tab: "state", title: text("tab.leases"), content: <LeasesPanel /> },
      { id: "watches", tab: "state", title: text("tab.watches"), content: <WatchesPanel /> },
      { id: "storage", tab: "state", title: text("tab.storage"), content: <StoragePanel /> },
    ],
    [text],
  );
  return (
    <StageExtension value={extension}>
      <OwnLane value={extension && EXTERNAL_LANE}>
        <Frame
          panels={extension ? [EXTERNAL_REQUESTS, ...panels] : panels}
          first={extension ? "scenes" : "console"}
          writesIn="console"
        />
      </OwnLane>
    </StageExtension>
  );
}

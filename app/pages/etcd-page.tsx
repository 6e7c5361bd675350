/** An etcd cluster: its keyspace, leases and watches, the way of each request, and a console. */
import { useMemo } from "react";
import { lazyWorded } from "../i18n/lazy-worded.ts";
import { useText } from "../i18n/use-text.ts";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel.ts";

const ConsolePanel = lazyWorded(() => import("../panels/etcd/console-panel.tsx"));
const KeysPanel = lazyWorded(() => import("../panels/etcd/keys-panel.tsx"));
const LeasesPanel = lazyWorded(() => import("../panels/etcd/leases-panel.tsx"));
const WatchesPanel = lazyWorded(() => import("../panels/etcd/watches-panel.tsx"));
const StoragePanel = lazyWorded(() => import("../panels/etcd/storage-panel.tsx"));
const RequestsPanel = lazyWorded(() => import("../panels/etcd/requests-panel.tsx"));

export default function EtcdPage() {
  const text = useText();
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
  return <Frame panels={panels} first="console" writesIn="console" />;
}

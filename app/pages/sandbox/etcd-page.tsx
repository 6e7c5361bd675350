/** The etcd sandbox: the console beside the store. The gateway's page is the same, with external clients. */
import { useMessages } from "../../i18n/store.ts";
import { useRunState } from "../../playback/live/use.ts";
import { firstPanel, lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { useExternalStrings } from "../../views/live/external/messages.ts";
import { STORE_MESSAGES } from "../../views/live/store/messages.ts";
import { Frame } from "./frame.tsx";
import type { Panel } from "./panel-state.ts";

const Headline = firstPanel(async () => ({ default: (await import("./etcd-plain.tsx")).Headline }));
const Side = firstPanel(async () => ({ default: (await import("./etcd-plain.tsx")).Side }));
const Drawing = firstPanel(async () => ({ default: (await import("./etcd-plain.tsx")).Drawing }));
const ExternalRequestsPanel = lazyPanel(async () => ({
  default: (await import("../../views/live/external/requests-panel.tsx")).ExternalRequestsPanel,
}));
const HistoryPanel = lazyPanel(() => import("../../views/live/panels/etcd/history-panel.tsx"));
const LeasesPanel = lazyPanel(() => import("../../views/live/panels/etcd/leases-panel.tsx"));
const WatchesPanel = lazyPanel(() => import("../../views/live/panels/etcd/watches-panel.tsx"));
const MembersPanel = lazyPanel(() => import("../../views/live/members/members-panel.tsx"));
const StoragePanel = lazyPanel(() => import("../../views/live/panels/etcd/storage-panel.tsx"));
const RequestsPanel = lazyPanel(() => import("../../views/live/panels/etcd/requests-panel.tsx"));

export default function EtcdPage() {
  const messages = useMessages(STORE_MESSAGES);
  const external = useExternalStrings();
  const hasExternalClients = useRunState(({ spec }) => spec.config.etcd?.outside !== undefined);
  const panels: Panel[] = [
    { id: "history", drawer: "details", title: messages.history, content: <HistoryPanel /> },
    { id: "leases", drawer: "details", title: messages.tabLeases, content: <LeasesPanel /> },
    { id: "watches", drawer: "details", title: messages.tabWatches, content: <WatchesPanel /> },
    { id: "requests", drawer: "details", title: messages.tabRequests, content: <RequestsPanel /> },
    { id: "inside", drawer: "details", title: messages.tabMembers, content: <MembersPanel /> },
    { id: "storage", drawer: "details", title: messages.tabStorage, content: <StoragePanel /> },
  ];
  if (hasExternalClients)
    panels.unshift({
      id: "asked",
      drawer: "details",
      title: external.panel,
      open: true,
      content: <ExternalRequestsPanel />,
    });
  return <Frame plain={{ Headline, side: <Side />, drawing: <Drawing /> }} panels={panels} />;
}

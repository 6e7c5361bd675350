/** The subject of the etcd sandbox: keys, leases and watches on one revision axis. */
import { type ReactNode, Suspense, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { EtcdView } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import Unstarted from "../cluster/recovery/unstarted.tsx";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import { MiniCluster } from "../sandbox/mini-cluster.tsx";
import { Card } from "../sandbox/parts.tsx";
import { AxisBackground, AxisHeader } from "./axis-header.tsx";
import { revisionAxis } from "./axis.ts";
import type { MenuTarget } from "./client-card.tsx";
import { KeyTable } from "./key-table.tsx";
import { nextToExpire } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";
import { OmittedKeys } from "./omitted-keys.tsx";
import { keyRows } from "./rows.ts";
import css from "./store.module.css";
import { WatchTable } from "./watch-table.tsx";

const ClientMenu = lazyPanel(() => import("./client-menu.tsx"));
/** The same element every time, so that it does not render again with the store. */
const CLUSTER = <MiniCluster />;

/** @param children shown between the header and the keys */
export function StoreCard({ children }: { readonly children?: ReactNode }) {
  const messages = useMessages(STORE_MESSAGES);
  const view = useThrottledView();
  const { etcd } = view;
  const subtitle = etcd && (
    <span>
      {messages.revision(etcd.revision)}
      {etcd.compactRevision > 0 ? ` · ${messages.compactedTo(etcd.compactRevision)}` : null}
    </span>
  );
  return (
    <Card title={messages.title} panel="keys" subtitle={subtitle} actions={CLUSTER}>
      <div className={css["notice"]}>
        <Unstarted />
      </div>
      {children}
      {etcd === null ? null : <Store view={view} etcd={etcd} />}
    </Card>
  );
}

function Store({ view, etcd }: { readonly view: Mirror; readonly etcd: EtcdView }) {
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const [query, setQuery] = useState("");
  // The newest revision on the axis while the user looks at earlier ones.
  const [pinned, setPinned] = useState<number | null>(null);
  const [menu, setMenu] = useState<MenuTarget | null>(null);
  const last = Math.min(etcd.revision, pinned ?? etcd.revision);
  const width = size?.width ?? 0;
  const axis = useMemo(() => revisionAxis(last, width, scale), [last, width, scale]);
  const rows = useMemo(() => keyRows(etcd, query), [etcd, query]);
  const scroller = useRef<HTMLDivElement>(null);
  // The user's own change is scrolled into view.
  useLayoutEffect(() => {
    const box = scroller.current;
    const row = box?.querySelector(`[data-own-revision="${etcd.revision}"]`)?.getBoundingClientRect();
    if (!box || row === undefined) return;
    const { top, bottom } = box.getBoundingClientRect();
    box.scrollTop += Math.max(0, row.bottom - bottom) + Math.min(0, row.top - top);
  }, [etcd.revision]);
  return (
    <div
      ref={measure}
      className={css["store"]}
      data-narrow={axis.isNarrow ? "" : undefined}
      style={{ "--name": `${axis.name}px`, "--axis": `${axis.width}px`, "--next": `${axis.next}px` }}
    >
      <AxisHeader {...{ axis, etcd, query }} onQuery={setQuery} onPin={setPinned} />
      <div className={css["plot"]}>
        <AxisBackground axis={axis} etcd={etcd} hasNext={nextToExpire(view) !== undefined} />
        <div ref={scroller} className={css["keys"]}>
          <KeyTable {...{ view, etcd, axis }} groups={rows.groups} onMenu={setMenu} />
          <OmittedKeys {...{ etcd, rows, query }} />
        </div>
        <WatchTable {...{ view, etcd, axis, query }} onMenu={setMenu} />
      </div>
      <Suspense>{menu && <ClientMenu target={menu} onClose={() => setMenu(null)} />}</Suspense>
    </div>
  );
}

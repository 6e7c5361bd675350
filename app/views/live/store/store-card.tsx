/** The subject of the etcd sandbox: keys, leases and watches on one revision axis. */
import { type ReactNode, use, useLayoutEffect, useMemo, useRef, useState } from "react";
import { type EtcdView, isTerminal } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import Unstarted from "../cluster/recovery/unstarted.tsx";
import { useSelectedKey } from "../panels/etcd/selected-key.ts";
import { useKeySearch } from "../panels/etcd/use-key-search.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { MiniCluster } from "../sandbox/mini-cluster.tsx";
import { Card } from "../sandbox/parts.tsx";
import type { StoreModel } from "../../stage/store/model.ts";
import { keyGroups } from "../../stage/store/rows.ts";
import { StoreGrid } from "../../stage/store/store-grid.tsx";
import { revisionAxis } from "./axis.ts";
import type { MenuTarget } from "./client-menu.tsx";
import css from "./controls.module.css";
import { STORE_MESSAGES } from "./messages.ts";
import { Pager } from "./pager.tsx";
import { keyRows, omissions, watchRows } from "./rows.ts";
import { leaseState, watchRow } from "./store-model.ts";
import QueueCards from "./queue-cards.tsx";

const ClientMenu = lazyPanel(() => import("./client-menu.tsx"));
/** The same element every time, so that it does not render again with the store. */
const CLUSTER = <MiniCluster />;

/** A store with more keys than this gets a search field. */
const KEYS_AT_A_GLANCE = 8;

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
      {etcd === null ? null : <QueueCards view={view} etcd={etcd} />}
      {etcd === null ? null : <Store view={view} etcd={etcd} />}
    </Card>
  );
}

interface StoreProps {
  readonly view: Mirror;
  readonly etcd: EtcdView;
  /** In the whole-stack view, a click follows a key or a lease. */
  readonly following?: {
    readonly marks: StoreModel["marks"];
    readonly toggle: (kind: "key" | "lease", id: string) => void;
  };
}

export function Store({ view, etcd, following }: StoreProps) {
  const language = useLanguage();
  const messages = useMessages(STORE_MESSAGES);
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const showHistory = (key: string): void => {
    useSelectedKey.setState({ key });
    show("history");
  };
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const [query, setQuery] = useState("");
  // The newest revision on the axis while the user looks at earlier ones.
  const [pinned, setPinned] = useState<number | null>(null);
  const [menu, setMenu] = useState<MenuTarget | null>(null);
  const { revision, compactRevision } = etcd;
  const axis = revisionAxis(Math.min(revision, pinned ?? revision), (size?.width ?? 0) / (16 * scale));
  const found = useKeySearch(etcd, query);
  // The engine searches the latest keyspace, which a member that is behind does not have.
  const keys = revision === view.etcd?.revision ? found : etcd.keys;
  const rows = useMemo(() => keyRows({ ...etcd, keys }, query), [etcd, keys, query]);
  const watched = watchRows(etcd, query);
  const source = { view, etcd, lang: language.lang };
  const leases = rows.leases.map((lease) => leaseState(lease, source));
  const groups = keyGroups(rows.keys, leases, language.lang, true);
  const watches = watched.rows.map((watch) => watchRow(watch, source));
  const scroller = useScrollToAnnounced(etcd);
  return (
    <div ref={measure} className={css["store"]} data-compact={following ? "" : undefined}>
      <StoreGrid
        model={{ revision, compactRevision, axis, groups, watches, marks: following?.marks }}
        search={
          etcd.keys.size <= KEYS_AT_A_GLANCE && query === "" ? (
            <span />
          ) : (
            <input
              type="search"
              value={query}
              aria-label={messages.find}
              placeholder={messages.find}
              autoCapitalize="off"
              spellCheck={false}
              onChange={(event) => setQuery(event.target.value)}
            />
          )
        }
        pager={<Pager axis={axis} revision={revision} onPin={setPinned} />}
        keysNote={omissions(etcd, rows, query, language)}
        watchesNote={watched.hidden > 0 && messages.moreWatches(watched.hidden)}
        scroller={scroller}
        {...(hasDrawers && { onKey: showHistory })}
        {...(following && { onKey: (key: string) => following.toggle("key", key) })}
        onCard={(card, element, byKey) => {
          if (card.lease !== null && !following?.marks?.lease.has(card.lease)) following?.toggle("lease", card.lease);
          setMenu({ ...card, element, byKey });
        }}
      />
      {menu && <ClientMenu target={menu} onClose={() => setMenu(null)} />}
    </div>
  );
}

/**
 * Scrolls to the keys that the user has just changed in the console, or that went with a lease, because the headline
 * announces those. Returns a ref for the scrolling element.
 */
function useScrollToAnnounced(etcd: EtcdView) {
  const { keys, revision } = etcd;
  const scroller = useRef<HTMLDivElement>(null);
  const selector = [...keys.values()]
    .filter(({ changes }) => {
      const last = changes.at(-1);
      return last?.revision === revision && (isTerminal(etcd, last.client) || last.client === null);
    })
    .map(({ id }) => `[data-key="${CSS.escape(id)}"]`)
    .join();
  useLayoutEffect(() => {
    const box = scroller.current;
    if (box === null || selector === "") return undefined;
    // Measuring here would lay out the page once for each render, and there can be several in a frame.
    const frame = requestAnimationFrame(() => {
      // The first row is scrolled to last, in case they do not all fit.
      for (const row of [...box.querySelectorAll(selector)].reverse()) {
        const [own, { top, bottom }] = [row.getBoundingClientRect(), box.getBoundingClientRect()];
        box.scrollTop += Math.max(0, own.bottom - bottom) + Math.min(0, own.top - top);
      }
    });
    return () => cancelAnimationFrame(frame);
  }, [selector]);
  return scroller;
}

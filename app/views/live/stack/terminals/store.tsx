/** The live store's list, with its search, its history, and a way to read a long row whole. */
import { useState } from "react";
import { KEYS_LISTED, KEYS_SHOWN } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useView } from "../../../../playback/live/use.ts";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { unstarted } from "../../cluster/recovery/problems.ts";
import { ConnectHint } from "../../external/client-list.tsx";
import { useGateway } from "../../external/gateway-status.ts";
import { keyCount } from "../../panels/etcd/keyspace.ts";
import { useKeySearch } from "../../panels/etcd/use-key-search.ts";
import { storeOf, storeOn } from "../../../picture/systems/etcd/member-store.ts";
import { STACK_MESSAGES } from "../../../picture/model/messages.ts";
import { openingOf, type PictureProps } from "../../../picture/paint/controls.ts";
import type { Point } from "../../../picture/marks/geometry.ts";
import { Glyph } from "../../../picture/paint/glyph.tsx";
import { StoreList } from "../../../picture/layouts/terminals/key-list.tsx";
import { keyListOf, type RowContent } from "../../../picture/layouts/terminals/rows.ts";
import { STORE_MESSAGES } from "../../store/messages.ts";
import type { EtcdLayers } from "../etcd/system.ts";
import { TYPING_MESSAGES } from "./messages.ts";
import css from "./terminals.module.css";

const History = lazyPanel(async () => ({ default: (await import("../../store/store-card.tsx")).Store }));
const Unstarted = lazyPanel(() => import("../../cluster/recovery/unstarted.tsx"));
const Popover = lazyPanel(async () => ({ default: (await import("../../../../shared/ui/popover.tsx")).PopoverAt }));

interface Props extends PictureProps {
  readonly layers: EtcdLayers;
  readonly hasHint: boolean;
  /** The gateway's page says there how to connect. */
  readonly hasVacancy: boolean;
}

export function LiveStore({ layers: { view, etcd, model, following }, hasHint, hasVacancy, ...props }: Props) {
  const { lang, number } = useLanguage();
  const messages = TYPING_MESSAGES[lang];
  const { find, noMatch } = STORE_MESSAGES[lang];
  const [showsHistory, setShowsHistory] = useState(false);
  const [query, setQuery] = useState<string | null>(null);
  const [whole, setWhole] = useState<(Point & { readonly row: RowContent }) | null>(null);
  const found = useKeySearch(etcd, query ?? "", true);
  const store =
    found === etcd.keys
      ? storeOf(view, model.store.member)
      : storeOn(view, { ...etcd, keys: found }, model.store.member);
  const list = keyListOf(props.scene, { keys: store.etcd.keys, query: query ?? "", hasHint });
  const total = keyCount(etcd);
  const awaitsClient = useGateway() === "open" && etcd.programs?.size === 0 && !hasVacancy;
  const hasUnstarted = useView((now) => unstarted(now).length > 0);
  const notes = [
    storeOf(view, model.store.member).isIncomplete && STACK_MESSAGES[lang].incomplete,
    query && list.rows.length === 0 && noMatch,
    !query && total > KEYS_SHOWN + KEYS_LISTED && messages.someKeys(number(KEYS_SHOWN + KEYS_LISTED), number(total)),
  ].filter(Boolean);
  const notice = (notes.length > 0 || hasUnstarted || awaitsClient) && (
    <div className={css["notice"]}>
      {hasUnstarted && <Unstarted />}
      {awaitsClient && <ConnectHint />}
      {notes.join(" ")}
    </div>
  );
  const tabs = (
    <>
      <div className={css["tabs"]}>
        {[false, true].map((isHistory) => (
          <button
            key={String(isHistory)}
            type="button"
            aria-pressed={isHistory === showsHistory}
            onClick={() => setShowsHistory(isHistory)}
          >
            {isHistory ? messages.history : messages.keys}
          </button>
        ))}
      </div>
      {!showsHistory && (
        <button type="button" className={css["find"]} aria-label={find} title={find} onClick={() => setQuery("")}>
          <Glyph name="search" />
        </button>
      )}
    </>
  );
  const field = (
    <input
      // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that the user has just pressed
      autoFocus
      type="search"
      className={css["search"]}
      value={query ?? ""}
      aria-label={find}
      placeholder={find}
      autoCapitalize="off"
      spellCheck={false}
      onChange={({ target }) => setQuery(target.value)}
      onBlur={() => query === "" && setQuery(null)}
      onKeyDown={({ key }) => key === "Escape" && setQuery(null)}
    />
  );
  return (
    <>
      <StoreList
        {...{ ...props, list, notice }}
        tools={query === null ? tabs : field}
        instead={
          showsHistory ? <History {...{ view, following }} etcd={storeOf(view, model.store.member).etcd} /> : undefined
        }
        onWhole={(row, event) => setWhole({ ...openingOf(event), row })}
      />
      {whole && (
        <Popover label={whole.row.name} x={whole.x} y={whole.y} onClose={() => setWhole(null)}>
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard scrolling needs the focus */}
          <div className={css["whole"]} tabIndex={0}>
            <b>{whole.row.name}</b> <p>{whole.row.whole}</p>
          </div>
        </Popover>
      )}
    </>
  );
}

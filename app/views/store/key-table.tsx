/** A row for each key, with a bar for each of its values. The keys of one lease are wired to its card. */
import { memo, type ReactNode, use } from "react";
import type { EtcdView, KeyView, ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { useSelectedKey } from "../panels/etcd/selected-key.ts";
import { changeSpans, type RevisionAxis } from "./axis.ts";
import type { MenuTarget } from "./client-card.tsx";
import { Columns } from "./columns.tsx";
import { LeaseCard } from "./lease-card.tsx";
import { nextToExpire } from "./leases.ts";
import { STORE_MESSAGES } from "./messages.ts";
import type { KeyGroup } from "./rows.ts";
import css from "./store.module.css";

interface Props {
  readonly view: Mirror;
  readonly etcd: EtcdView;
  readonly axis: RevisionAxis;
  readonly groups: readonly KeyGroup[];
  readonly onMenu: (target: MenuTarget) => void;
}

export function KeyTable({ view, etcd, axis, groups, onMenu }: Props) {
  const messages = useMessages(STORE_MESSAGES);
  const next = nextToExpire(view);
  if (groups.length === 0) return null;
  return (
    <table aria-label={messages.keys}>
      <Columns headings={[messages.keys, messages.values, messages.leases]} />
      {groups.map(({ id, kind, lease, keys }) => {
        const leaseCell = (
          <td rowSpan={Math.max(1, keys.length)} className={css["side"]}>
            {lease !== undefined ? (
              <LeaseCard {...{ view, etcd, lease, onMenu }} isTall={keys.length > 1} />
            ) : kind === "deleted" ? null : (
              <span>{kind === "lease" ? id : messages.noLease}</span>
            )}
          </td>
        );
        return (
          <tbody key={id} data-kind={kind}>
            {keys.length === 0 ? (
              <tr>
                <th scope="row">
                  <span className={css["name"]}>{messages.keysWithoutRow(lease?.keys.length ?? 0)}</span>
                </th>
                <td aria-label={messages.notShown} />
                {leaseCell}
              </tr>
            ) : null}
            {keys.map((key, i) => (
              <KeyRow key={key.id} view={key} axis={axis} isNext={id === next} user={etcd.console?.id}>
                {i === 0 ? leaseCell : null}
              </KeyRow>
            ))}
          </tbody>
        );
      })}
    </table>
  );
}

interface RowProps {
  readonly view: KeyView;
  readonly axis: RevisionAxis;
  readonly isNext: boolean;
  readonly user: ProcessId | undefined;
  readonly children: ReactNode;
}

const KeyRow = memo(function KeyRow({ view: { id, changes }, axis, isNext, user, children }: RowProps) {
  const messages = useMessages(STORE_MESSAGES);
  const show = use(ShowPanel);
  const last = changes.at(-1);
  if (last === undefined) return null;
  const select = (): void => {
    useSelectedKey.setState({ key: id });
    show("history");
  };
  return (
    <tr data-state={last.type} data-own-revision={last.client === user ? last.revision : undefined}>
      <th scope="row">
        <button type="button" className={css["name"]} title={id} aria-label={id} onClick={select}>
          <code>{id}</code>
        </button>
      </th>
      <td>
        <span className="sr-only">
          {last.type === "put" ? messages.written(last.value, last.revision) : messages.deletedAt(last.revision)}
        </span>
        <div className={css["track"]} aria-hidden>
          {changeSpans(changes, axis).map(({ change, left, width, isCurrent, isClipped }) => (
            <span
              key={change.revision}
              className={css[change.type === "put" ? "bar" : "tombstone"]}
              style={{ left, width }}
              data-current={isCurrent ? "" : undefined}
              data-clipped={isClipped ? "" : undefined}
              title={
                change.type === "put"
                  ? messages.written(change.value, change.revision)
                  : messages.deletedAt(change.revision)
              }
            >
              {change.type === "put" ? <code>{change.value}</code> : <span>{messages.deleted}</span>}
            </span>
          ))}
          <span className={css["wire"]}>{isNext ? <span>{messages.willDelete}</span> : null}</span>
        </div>
      </td>
      {children}
    </tr>
  );
});

/** The Key history panel: every change of one key, and the result of a read at any revision that is not compacted. */
import { type ReactNode, useState } from "react";
import type { EtcdView, KeyChange } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Range } from "../../../../shared/ui/field.tsx";
import { ETCD_MESSAGES } from "./messages.ts";
import { useSelectedKey } from "./selected-key.ts";
import { useThrottledView } from "../../../../playback/live/use-throttled.ts";
import css from "./etcd.module.css";
import { changeAt, keyCount, keysInOrder } from "./keyspace.ts";
import { useKeySearch } from "./use-key-search.ts";

export default function HistoryPanel() {
  const { etcd } = useThrottledView();
  if (etcd === null) return null;
  return (
    <div className={css["pad"]}>
      <KeyHistory etcd={etcd} />
      <KeysAtRevision etcd={etcd} />
    </div>
  );
}

function KeyHistory({ etcd }: { readonly etcd: EtcdView }) {
  const messages = useMessages(ETCD_MESSAGES);
  const selected = useSelectedKey(({ key }) => key) ?? "";
  const key = useKeySearch(etcd, selected).get(selected);
  if (key === undefined) return <Note>{messages.keysHint}</Note>;
  const { id, changes, cut } = key;
  return (
    <>
      <code className={css["key"]}>{id}</code>
      <ChangeTable
        label={messages.keysHistory(id)}
        heading={messages.keysChange}
        rows={changes.toReversed().map((change) => [change.type.toUpperCase(), change])}
      />
      {cut ? <p className={css["quiet"]}>{messages.keysCut(changes.length)}</p> : null}
    </>
  );
}

function KeysAtRevision({ etcd }: { readonly etcd: EtcdView }) {
  const messages = useMessages(ETCD_MESSAGES);
  const [chosen, setChosen] = useState<number | null>(null);
  const oldest = Math.max(1, etcd.compactRevision);
  // The selected revision may have been compacted.
  const revision = chosen === null || chosen >= etcd.revision ? etcd.revision : Math.max(oldest, chosen);
  const isCurrent = revision === etcd.revision;
  const rows = keysInOrder(etcd).flatMap((key): Row[] => {
    const change = changeAt(key, revision);
    return change === null ? [] : [[key.id, change]];
  });
  return (
    <>
      <div className={css["slider"]}>
        <Range
          label={messages.keysRevision}
          value={revision}
          min={oldest}
          max={Math.max(oldest + 1, etcd.revision)}
          step={1}
          valueText={isCurrent ? messages.keysNow(revision) : messages.keysOf(revision, etcd.revision)}
          onChange={(to) => setChosen(to >= etcd.revision ? null : to)}
        />
        <Button disabled={isCurrent} onClick={() => setChosen(null)}>
          {messages.keysToNow}
        </Button>
      </div>
      {etcd.compactRevision > 0 ? <Note>{messages.keysCompacted(etcd.compactRevision)}</Note> : null}
      {keyCount(etcd) > etcd.keys.size ? <Note>{messages.keysSome(etcd.keys.size)}</Note> : null}
      {rows.length === 0 ? (
        <Note>{messages.keysNone}</Note>
      ) : (
        <ChangeTable label={messages.keysTable(revision)} heading={messages.keysKey} rows={rows} />
      )}
    </>
  );
}

function Note({ children }: { readonly children: ReactNode }) {
  return <p className={css["quiet"]}>{children}</p>;
}

type Row = readonly [heading: string, change: KeyChange];

interface TableProps {
  readonly label: string;
  readonly heading: string;
  readonly rows: readonly Row[];
}

function ChangeTable({ label, heading, rows }: TableProps) {
  const messages = useMessages(ETCD_MESSAGES);
  const columns = (["value", "create", "mod", "version", "lease"] as const).map((name) => messages.keysColumn[name]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard scrolling needs the focus
    <div className={css["scroll"]} tabIndex={0} role="group" aria-label={label}>
      <table className={css["table"]} aria-label={label}>
        <thead>
          <tr>
            {[heading, ...columns].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, { value, createRevision, revision, sub, version, lease }]) => (
            <tr key={`${revision}.${sub}`}>
              <th scope="row" title={name}>
                <code>{name}</code>
              </th>
              <td title={value}>
                <code>{value}</code>
              </td>
              <td>{createRevision}</td>
              <td>{revision}</td>
              <td>{version}</td>
              <td>{lease === null ? "–" : <code>{lease}</code>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

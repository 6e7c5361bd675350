/** A row for each key, with a bar for each of its values. The keys of one lease are wired to its card. */
import { useMessages } from "../../../i18n/store.ts";
import { changeSpans, extent } from "./axis.ts";
import { SideCard } from "./card.tsx";
import { Columns } from "./columns.tsx";
import { GRID_MESSAGES } from "./messages.ts";
import { type Change, type KeyRow, type StoreActions, type StoreModel } from "./model.ts";
import css from "./store.module.css";

export function KeyTable({ model, onKey, onCard }: StoreActions & { readonly model: StoreModel }) {
  const messages = useMessages(GRID_MESSAGES);
  return (
    <table aria-label={messages.keys}>
      <Columns headings={[messages.keys, messages.values, messages.leases]} />
      {model.groups.map(({ id, kind, keys, side, placeholder, isNext = false }) => {
        const sideCell = (
          <td
            rowSpan={Math.max(1, keys.length)}
            className={css["side"]}
            data-marked={model.marks?.lease.has(id) ? "" : undefined}
          >
            {typeof side === "string" ? <span>{side}</span> : <SideCard card={side} onCard={onCard} />}
          </td>
        );
        return (
          <tbody key={id} data-kind={kind}>
            {keys.length === 0 ? (
              <tr>
                <th scope="row">
                  <span className={css["name"]}>{placeholder}</span>
                </th>
                <td aria-label={messages.notShown} />
                {sideCell}
              </tr>
            ) : null}
            {keys.map((key, i) => (
              <tr key={key.id} data-key={key.id} data-state={key.changes.at(-1)?.type ?? "future"}>
                <th scope="row">
                  {onKey === undefined ? (
                    <span className={css["name"]} title={key.id}>
                      <code>
                        <bdi dir="ltr">{key.id}</bdi>
                      </code>
                    </span>
                  ) : (
                    <button
                      type="button"
                      className={css["name"]}
                      title={key.id}
                      aria-label={key.id}
                      aria-pressed={model.marks?.key.has(key.id)}
                      onClick={() => onKey(key.id)}
                    >
                      <code>
                        <bdi dir="ltr">{key.id}</bdi>
                      </code>
                    </button>
                  )}
                </th>
                <Values row={key} model={model} isNext={isNext} />
                {i === 0 ? sideCell : null}
              </tr>
            ))}
          </tbody>
        );
      })}
    </table>
  );
}

interface ValuesProps {
  readonly row: KeyRow;
  readonly model: StoreModel;
  readonly isNext: boolean;
}

function Values({ row: { changes }, model, isNext }: ValuesProps) {
  const messages = useMessages(GRID_MESSAGES);
  const describe = ({ type, value, revision }: Change): string =>
    type === "put" ? messages.written(value, revision) : messages.deletedAt(revision);
  const spans = changeSpans(changes, model);
  const last = changes.at(-1);
  if (last === undefined) return <td aria-label={messages.notShown} />;
  return (
    <td>
      <span className="sr-only">
        {[last, ...spans.flatMap(({ change }) => (change === last ? [] : change)).reverse()].map(describe).join(", ")}
      </span>
      <div className={css["track"]} aria-hidden>
        {spans.map(({ change, style, isCurrent, isClipped }) => (
          <span
            key={change.revision}
            className={css[change.type === "put" ? "bar" : "tombstone"]}
            style={style}
            data-current={isCurrent ? "" : undefined}
            data-clipped={isClipped ? "" : undefined}
            title={describe(change)}
          >
            {change.type === "put" ? <code>{change.value}</code> : <span>{messages.deleted}</span>}
          </span>
        ))}
        <span className={css["wire"]} style={{ left: extent(model.axis, model.revision + 1).left }}>
          {isNext ? <span>{messages.willDelete}</span> : null}
        </span>
      </div>
    </td>
  );
}

/** The record in which the servers keep the lock. It stands between the two clients. */
import { useLang, useMessages } from "../../../../i18n/store.ts";
import { useReplayFrame, useReplayState } from "../../../../playback/replay/use.ts";
import { RECORD_MESSAGES } from "./messages.ts";
import { type RecordCell, recordModelAt } from "./record-model.ts";
import css from "./record.module.css";

export function RecordCard() {
  const model = recordModelAt(useReplayFrame(), useLang());
  const named = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.field);
  const { server } = useMessages(RECORD_MESSAGES);
  if (model === undefined) return null;
  const { title, columns, rows } = model;
  const isNamed = (field: string | undefined): "" | undefined => (named && field === named ? "" : undefined);
  return (
    <figure className={css["record"]} data-record>
      <figcaption>{title}</figcaption>
      {columns === undefined ? (
        <dl>
          {rows.map(({ label, cells, field, isSession }, place) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a place stays when its session changes
            <div
              key={place}
              data-session={isSession}
              data-named={isNamed(field)}
              aria-hidden={label === "" || undefined}
            >
              <dt>{label}</dt>
              <dd>
                {cells.map((cell) => (
                  <Value key={cell.text} cell={cell} />
                ))}
              </dd>
            </div>
          ))}
        </dl>
      ) : (
        <table>
          <thead>
            <tr>
              <td aria-label={server} />
              {columns.map(({ label, field }) => (
                <th key={field} scope="col" data-field={field} data-named={isNamed(field)}>
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ label, cells }) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {cells.map((cell) => (
                  <td key={cell.field ?? ""} colSpan={cell.field ? 1 : columns.length} data-named={isNamed(cell.field)}>
                    <Value cell={{ ...cell, before: undefined }} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </figure>
  );
}

function Value({ cell: { text, before, isNew, tone } }: { readonly cell: RecordCell }) {
  return (
    <span className={css["value"]} data-new={isNew ? "" : undefined} data-tone={tone}>
      {before === undefined ? null : <small>{before} → </small>}
      {text}
    </span>
  );
}

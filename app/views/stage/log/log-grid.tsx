/** The members' logs, with one column per index so that conflicting entries line up. */
import type { ReactNode } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { termHue } from "../../../shared/draw/term-hue.ts";
import "../../../shared/ui/css.ts";
import css from "./log.module.css";
import { LOG_MESSAGES } from "./messages.ts";
import { type LogCursor, type LogModel, type LogRow, rowLayout, shortChange } from "./model.ts";

interface Props {
  readonly model: LogModel;
  readonly cursor?: LogCursor | null;
  readonly onPoint?: (cursor: LogCursor | null) => void;
  /** Replaces the name and status at the start of each row. */
  readonly headOf?: ((row: LogRow) => ReactNode) | undefined;
}

/** The number of empty columns that fit both a button and a note. */
const NOTE_BESIDE_BUTTON = 3;

const flag = (on: boolean | undefined): "" | undefined => (on === true ? "" : undefined);

export function LogGrid({ label, ...props }: Props & { readonly label: string }) {
  const messages = useMessages(LOG_MESSAGES);
  const { first, columns, namesEveryTerm, showsOnlyTerms, fields, rows, footer } = props.model;
  return (
    <table
      className={css["grid"]}
      aria-label={label}
      data-fields={fields.length}
      data-every-term={flag(namesEveryTerm)}
      data-only-terms={flag(showsOnlyTerms)}
      style={{ "--columns": columns, "--fields": fields.length }}
    >
      <thead>
        <tr>
          <th scope="col">{props.headOf ? label : messages.index}</th>
          {Array.from({ length: columns }, (_, i) => (
            <th key={i} scope="col" data-index="">
              {first + i}
            </th>
          ))}
          {fields.map((field) => (
            <th key={field} scope="col">
              {field}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={row.id} row={row} {...props} />
        ))}
      </tbody>
      {footer && (
        <tfoot>
          <tr>
            {footer.map((text, i) =>
              i === 0 ? (
                <th key={i} scope="row">
                  {text}
                </th>
              ) : (
                <td key={i}>{text}</td>
              ),
            )}
          </tr>
        </tfoot>
      )}
    </table>
  );
}

function Row({ model, row, cursor, onPoint, headOf }: Props & { readonly row: LogRow }) {
  const messages = useMessages(LOG_MESSAGES);
  const { id, role, status, fields, note, action } = row;
  const { before, entries, after, markerAt } = rowLayout(model, row);
  // Few columns mean a narrow grid, in which one column is too small for a button or a note.
  const hasRoom = after >= (model.columns < 5 ? 2 : 1);
  const span = (count: number) => ({ colSpan: count, style: { gridColumn: `span ${count}` } });
  const pointing = (index: number | null) => {
    const point = (): void => onPoint?.(index === null ? null : { id, index });
    const isPointed = cursor?.id === id && cursor.index === index;
    return { "data-pointed": flag(isPointed), onPointerEnter: point, onPointerDown: point };
  };
  const button = action && !headOf && (
    <button type="button" aria-label={`${action.label} ${id}`} onClick={action.run}>
      {action.label}
    </button>
  );
  return (
    <tr data-row={id} data-role={role} data-marker={flag(markerAt !== null)} style={{ "--marker": markerAt ?? 0 }}>
      <th
        scope="row"
        className={headOf ? undefined : css["name"]}
        aria-label={`${id} ${status}`}
        onPointerEnter={() => onPoint?.(null)}
      >
        {headOf?.(row) ?? (
          <div>
            <b>{id}</b> <span>{status}</span>
          </div>
        )}
      </th>
      {before === 0 ? null : (
        <td className={css["cell"]} data-is="gone" {...span(before)} {...pointing(model.first + before - 1)}>
          <div>
            <span title={row.hasSnapshot ? messages.snapshot : undefined}>
              {row.hasSnapshot ? messages.snapshot : "…"}
            </span>
          </div>
        </td>
      )}
      {entries.map(({ index, term, kind, label, isCommitted, isMarked, namesTerm }) => (
        <td
          key={index}
          className={css["cell"]}
          data-is={isCommitted ? "committed" : "open"}
          data-kind={kind}
          data-marked={flag(isMarked)}
          data-term=""
          style={{ "--term-hue": termHue(term) }}
          {...pointing(index)}
        >
          <div>
            {namesTerm ? (
              <small>
                <span>{messages.term} </span>
                {term}
              </small>
            ) : null}{" "}
            <b title={label === "" ? undefined : label} data-short={kind === "config" ? shortChange(label) : undefined}>
              {kind === "write" ? label : <span>{kind === "no-op" ? messages.noOp : label}</span>}
            </b>
          </div>
          {isCommitted ? null : <span className="sr-only">{messages.uncommitted}</span>}
        </td>
      ))}
      {after === 0 ? null : (
        <td className={css["note"]} {...span(after)} {...pointing(null)}>
          {hasRoom ? button : null}
          {!hasRoom || (button && after < NOTE_BESIDE_BUTTON) ? null : <span title={note}>{note}</span>}
        </td>
      )}
      {button && !hasRoom ? (
        <td className={css["note"]} {...span(fields.length)} {...pointing(null)}>
          {button}
        </td>
      ) : (
        fields.map(({ text, isViolation }, i) => (
          <td
            key={i}
            className={css["field"]}
            data-field=""
            title={text}
            data-violation={flag(isViolation)}
            {...pointing(null)}
          >
            {text}
          </td>
        ))
      )}
    </tr>
  );
}

/** @param children shown at the end of the line */
export function LogLegend({ hasNoOp = true, children }: { readonly hasNoOp?: boolean; readonly children?: ReactNode }) {
  const messages = useMessages(LOG_MESSAGES);
  return (
    <div className={css["legend"]}>
      <span data-key="commit">commitIndex</span>
      <span data-key="open">{messages.uncommitted}</span>
      {hasNoOp && (
        <span data-key="no-op">
          {messages.noOp}
          <span data-long="">{messages.noOpMeaning}</span>
        </span>
      )}
      {children}
    </div>
  );
}

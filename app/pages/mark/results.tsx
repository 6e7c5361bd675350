/** The progress of marking, and the table of verdicts. */
import { memo } from "react";
import { useStore } from "zustand";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import css from "./mark.module.css";
import type { Marking, Row } from "./marking.ts";
import { MARK_MESSAGES } from "./messages.ts";
import { relevantRows } from "./relevant-rows.ts";
import { countsOf, csvOf, identicalGroups, lineOf } from "./report.ts";

export function Results({ marking }: { readonly marking: Marking }) {
  const messages = useMessages(MARK_MESSAGES);
  const lang = useLang();
  const { headings, rows: allRows, isRunning } = useStore(marking.store);
  const rows = relevantRows(allRows);
  if (rows.length === 0) return null;
  const { source, challenge } = marking.named;
  const { columns } = messages;
  const hasFaults = challenge.kind === "break";
  const { done, solved } = countsOf(rows);
  const identical = identicalGroups(rows);
  const fileName = typeof source === "string" ? `${source}.marks.csv` : "marks.csv";
  const save = (): void => saveFile(new Blob([csvOf(rows, headings, lang)], { type: "text/csv" }), fileName);
  return (
    <>
      <div className={css["bar"]}>
        <b role="status" aria-busy={isRunning}>
          {messages.progress(done, rows.length, solved)}
        </b>
        {isRunning && <progress aria-label={messages.title} max={rows.length} value={done} />}
        {done < rows.length && (
          <Button onClick={() => (isRunning ? marking.cancel() : marking.resume())}>
            {isRunning ? messages.cancel : messages.resume}
          </Button>
        )}
        <Button onClick={save}>{messages.save}</Button>
      </div>
      {rows.length < allRows.length && <p>{messages.leftOut(allRows.length - rows.length)}</p>}
      <table className={css["results"]} aria-label={messages.results}>
        <thead>
          <tr>
            <th data-column="name">{columns.name}</th>
            <th data-column="verdict">{columns.verdict}</th>
            {hasFaults && <th>{columns.faults}</th>}
            <th>{columns.identical}</th>
            <th data-column="notes">{columns.notes}</th>
            <th>{columns.watch}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <ResultRow key={index} group={identical.get(row.answerKey)} {...{ row, index, hasFaults }} />
          ))}
        </tbody>
      </table>
    </>
  );
}

interface RowProps {
  readonly row: Row;
  readonly index: number;
  readonly group: number | undefined;
  readonly hasFaults: boolean;
}

const ResultRow = memo(function ResultRow({ row, index, group, hasFaults }: RowProps) {
  const { columns } = useMessages(MARK_MESSAGES);
  const line = lineOf(row, index, group, useLang());
  return (
    <tr>
      <th scope="row">{line.name}</th>
      <td data-outcome={row.verdict?.outcome}>{line.verdict}</td>
      {hasFaults && <td data-label={columns.faults}>{line.faults}</td>}
      <td data-label={columns.identical}>{line.identical}</td>
      <td>{line.notes}</td>
      <td>
        {line.watch && (
          <a href={line.watch} target="_blank" rel="noreferrer" aria-label={`${columns.watch}: ${line.name}`}>
            {columns.watch}
          </a>
        )}
      </td>
    </tr>
  );
});

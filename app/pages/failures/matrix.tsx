/** The table of results: a row for each line of pseudo-code, and a column for each kind of fault. */
import { useMemo, useState } from "react";
import type { SearchResults } from "../../../engine/api/fault-search.ts";
import { declarationOf, driverOffset, type LabConfig, placeOf } from "../../../engine/api/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { Code } from "../../views/code/code-pane.tsx";
import { highlightLines } from "../../views/code/highlight.ts";
import { localizeComment } from "../../views/live/panels/code/comments.ts";
import { programName } from "../../views/live/panels/lab/names.ts";
import { faultTitle } from "../../views/report/lab-terms.ts";
import css from "./matrix.module.css";
import { matrixOf, type ProgramRows, type Row } from "../../views/report/matrix-model.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import pageCss from "./page.module.css";
import { moveFocus, type Selection, SIGNS } from "./report-card.tsx";

interface Props {
  readonly lab: LabConfig;
  readonly results: SearchResults;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection) => void;
}

export function Matrix(props: Props) {
  const { lab, results, selection } = props;
  const { kinds, checked } = results.plan;
  const messages = useMessages(SEARCH_MESSAGES);
  const [chosen, setChosen] = useState(selection?.property);
  const property = checked.find((one) => one === chosen) ?? checked[0] ?? "no-progress";
  const matrix = useMemo(() => matrixOf(lab, results, property), [lab, results, property]);
  const clickable = matrix.flatMap(({ rows }) =>
    rows.flatMap(({ cells, skipped }) => cells.flatMap(({ id, cell }) => (cell?.example && !skipped ? id : []))),
  );
  const tabStop = clickable.find((id) => id === selection?.id) ?? clickable[0];
  return (
    <>
      <div className={pageCss["tabs"]} role="group" aria-label={messages.property}>
        {checked.map((each) => (
          <button key={each} type="button" aria-pressed={each === property} onClick={() => setChosen(each)}>
            {messages.properties[each]}
          </button>
        ))}
      </div>
      <table className={css["matrix"]} aria-label={messages.byLine} style={{ "--columns": kinds.length }}>
        <thead>
          <tr>
            <th scope="col">{messages.corner}</th>
            {kinds.map((kind) => (
              <th key={kind} scope="col">
                <span>{faultTitle(messages, lab, kind)}</span>
              </th>
            ))}
          </tr>
        </thead>
        {matrix.map((program) => (
          <Program
            key={program.program}
            {...props}
            {...program}
            {...{ property, tabStop }}
            isNamed={matrix.length > 1}
          />
        ))}
      </table>
    </>
  );
}

type RowsProps = Props & Pick<Selection, "property"> & { readonly tabStop: string | undefined };

function Program({ program, rows, isNamed, ...props }: RowsProps & ProgramRows & { readonly isNamed: boolean }) {
  const language = useLanguage();
  const lines = rows.map(({ text }) => (props.lab.source ? text : localizeComment(text, language.lang)));
  const source = lines.map((text) => text.trimStart()).join("\n");
  const syntax = props.lab.source ? "typescript" : "pseudo";
  const tokens = useMemo(() => highlightLines(source, syntax), [source, syntax]);
  const messages = useMessages(SEARCH_MESSAGES);
  const separatorLine = driverOffset(props.lab.source?.text ?? "");
  const declared = declarationOf(program);
  return (
    <tbody>
      {isNamed ? (
        <tr>
          <th scope="rowgroup" colSpan={props.results.plan.kinds.length + 1}>
            {declared === undefined ? program : programName(language, declared.lock.id, declared.variant)}
          </th>
        </tr>
      ) : null}
      {rows.map((row, i) =>
        row.line === separatorLine ? (
          <tr key={row.line}>
            <th scope="rowgroup" colSpan={props.results.plan.kinds.length + 1}>
              {messages.driver}
            </th>
          </tr>
        ) : (
          <tr key={row.line ?? row.text}>
            <th
              scope="row"
              data-selected={row.cells.some(({ id }) => id === props.selection?.id) ? "" : undefined}
              data-off={row.skipped === "off" ? "" : undefined}
              style={{ "--indent": row.text.length - row.text.trimStart().length }}
            >
              <span className={css["number"]}>{row.line && placeOf(props.lab.source?.text ?? "", row.line).line}</span>{" "}
              <Code tokens={tokens[i] ?? []} />
            </th>
            <Cells {...props} row={row} />
          </tr>
        ),
      )}
    </tbody>
  );
}

function Cells({ row, lab, property, selection, tabStop, onSelect }: RowsProps & { readonly row: Row }) {
  const messages = useMessages(SEARCH_MESSAGES);
  if (row.skipped !== null)
    return (
      <td colSpan={row.cells.length} className={css["whole"]} data-state={row.skipped}>
        <span className={row.skipped === "no-step" ? "sr-only" : undefined}>{messages.skipped[row.skipped]}</span>
      </td>
    );
  const place = row.line === null ? row.text : messages.line(placeOf(lab.source?.text ?? "", row.line));
  return row.cells.map(({ id, kind, cell }) => {
    const word = cell === null ? messages.skipped.fault : `${messages.verdicts[cell.verdict]} ${messages.detail(cell)}`;
    const label = `${faultTitle(messages, lab, kind)}, ${place}: ${word}`;
    return (
      <td key={id}>
        {cell?.example === undefined ? (
          <span className={css["cell"]} data-state={cell?.verdict} title={word}>
            <span aria-hidden>{cell && SIGNS[cell.verdict]}</span>
            <span className="sr-only">{word}</span>
          </span>
        ) : (
          <button
            type="button"
            className={css["cell"]}
            data-state={cell.verdict}
            aria-label={label}
            title={label}
            aria-pressed={id === selection?.id}
            tabIndex={id === tabStop ? 0 : -1}
            onClick={() => onSelect({ id, property, example: cell.example })}
            onKeyDown={moveFocus}
          >
            {SIGNS[cell.verdict]}
          </button>
        )}
      </td>
    );
  });
}

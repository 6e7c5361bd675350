/** The table of results: a row for each line of pseudo-code, and a column for each kind of fault. */
import { type KeyboardEvent, useMemo } from "react";
import { type LabConfig, type LabFaultKind, declarationOf } from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { Code } from "../../views/panels/code/code-pane.tsx";
import { highlightLines } from "../../views/panels/code/highlight.ts";
import { programName } from "../../views/panels/lab/names.ts";
import { faultTitle } from "./lab-terms.ts";
import css from "./matrix.module.css";
import { type Cell, cellsOf, type CellState, type ProgramRows, type Row } from "./matrix-model.ts";
import { SEARCH_MESSAGES } from "./messages.ts";

const SIGNS: Readonly<Record<CellState, string>> = {
  safe: "✓",
  violated: "✕",
  pending: "…",
  "not-tested": "?",
  "no-request": "–",
  "not-reached": "",
  "no-step": "",
};

interface Props {
  readonly lab: LabConfig;
  readonly kinds: readonly LabFaultKind[];
  readonly matrix: readonly ProgramRows[];
  /** The ids of the cells that are violated without fencing. Empty unless this search has fencing. */
  readonly violatedBefore: ReadonlySet<string>;
  readonly selected: string | undefined;
  readonly onSelect: (cell: Cell) => void;
}

export function Matrix({ matrix, ...props }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const cells = cellsOf(matrix);
  const clickable = cells.filter(({ example }) => example !== undefined);
  const tabStop = (clickable.find(({ id }) => id === props.selected) ?? clickable[0])?.id;
  const legend = (["safe", "violated", "pending", "not-tested", "no-request"] as const).filter(
    (state, i) => i < 2 || cells.some((cell) => cell.state === state),
  );
  return (
    <>
      <table className={css["matrix"]} aria-label={messages.matrix} style={{ "--columns": props.kinds.length }}>
        <thead>
          <tr>
            <th scope="col">{messages.corner}</th>
            {props.kinds.map((kind) => (
              <th key={kind} scope="col">
                <span>{faultTitle(messages, props.lab, kind)}</span>
              </th>
            ))}
          </tr>
        </thead>
        {matrix.map((program) => (
          <Program key={program.program} {...props} {...program} tabStop={tabStop} isNamed={matrix.length > 1} />
        ))}
      </table>
      <ul className={css["legend"]}>
        {legend.map((state) => (
          <li key={state}>
            <span className={css["cell"]} data-state={state} aria-hidden>
              {SIGNS[state]}
            </span>
            {messages.states[state]}
          </li>
        ))}
        <li>{messages.clickHint}</li>
      </ul>
    </>
  );
}

type RowsProps = Omit<Props, "matrix"> & { readonly tabStop: string | undefined };

function Program({ program, rows, isNamed, ...props }: RowsProps & ProgramRows & { readonly isNamed: boolean }) {
  const language = useLanguage();
  const source = rows.map(({ text }) => text.trimStart()).join("\n");
  const tokens = useMemo(() => highlightLines(source, "pseudo"), [source]);
  const declared = declarationOf(program);
  return (
    <tbody>
      {isNamed ? (
        <tr>
          <th scope="rowgroup" colSpan={props.kinds.length + 1}>
            {declared === undefined ? program : programName(language, declared.lock.id, declared.variant)}
          </th>
        </tr>
      ) : null}
      {rows.map((row, i) => (
        <tr key={row.line ?? row.text}>
          <th
            scope="row"
            data-selected={row.cells.some(({ id }) => id === props.selected) ? "" : undefined}
            style={{ "--indent": row.text.length - row.text.trimStart().length }}
          >
            <span className={css["number"]}>{row.line}</span> <Code tokens={tokens[i] ?? []} />
          </th>
          <Cells {...props} row={row} />
        </tr>
      ))}
    </tbody>
  );
}

function Cells({ row, lab, violatedBefore, selected, tabStop, onSelect }: RowsProps & { readonly row: Row }) {
  const messages = useMessages(SEARCH_MESSAGES);
  const [first] = row.cells;
  if (first?.state === "no-step" || first?.state === "not-reached")
    return (
      <td colSpan={row.cells.length} className={css["whole"]} data-state={first.state}>
        <span className={first.state === "no-step" ? "sr-only" : undefined}>{messages.states[first.state]}</span>
      </td>
    );
  return row.cells.map((cell) => {
    const { id, kind, state, needsPair, violations, runs } = cell;
    const isFixed = state === "safe" && violatedBefore.has(id);
    const word = isFixed ? messages.fixed : needsPair ? messages.withPair : messages.states[state];
    const place = row.line === null ? row.text : messages.line(row.line);
    const stateText = needsPair ? `${messages.states.violated} (${word})` : word;
    const label = messages.cell(faultTitle(messages, lab, kind), place, stateText, violations, runs);
    return (
      <td key={id}>
        {cell.example === undefined ? (
          <span className={css["cell"]} data-state={state} title={word}>
            <span aria-hidden>{SIGNS[state]}</span>
            <span className="sr-only">{word}</span>
          </span>
        ) : (
          <button
            type="button"
            className={css["cell"]}
            data-state={state}
            data-fixed={isFixed ? "" : undefined}
            aria-label={label}
            title={label}
            aria-pressed={id === selected}
            tabIndex={id === tabStop ? 0 : -1}
            onClick={() => onSelect(cell)}
            onKeyDown={moveFocus}
          >
            <span>{needsPair ? `${SIGNS[state]}²` : SIGNS[state]}</span>
            {isFixed || state === "violated" ? <b>{word}</b> : null}
          </button>
        )}
      </td>
    );
  });
}

/** The table is one tab stop, and the arrow keys move between the cells that have runs. */
function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const { key, currentTarget: button } = event;
  if (!key.startsWith("Arrow")) return;
  event.preventDefault();
  const isVertical = key === "ArrowUp" || key === "ArrowDown";
  const line = [...(button.closest(isVertical ? "table" : "tr")?.querySelectorAll("button") ?? [])].filter(
    (other) => !isVertical || other.closest("td")?.cellIndex === button.closest("td")?.cellIndex,
  );
  line[line.indexOf(button) + (key === "ArrowDown" || key === "ArrowRight" ? 1 : -1)]?.focus();
}

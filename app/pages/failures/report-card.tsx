/** The report card: every kind of fault against the three properties, with what its verdicts mean. */
import type { KeyboardEvent } from "react";
import { clientName } from "../../../engine/index.ts";
import {
  type FailureKind,
  type FoundMistake,
  type LabTrialResult,
  type PlacedCell,
  PROPERTIES,
  type SearchResults,
  type Verdict,
} from "../../../engine/api/fault-search.ts";
import { fencingOf, type LabConfig } from "../../../engine/api/lock-labs.ts";
import type { ShownCell } from "../../../engine/api/catalogue.ts";
import { useMessages } from "../../i18n/store.ts";
import { runUrl } from "../../shared/url/location.ts";
import { faultTitle, serverRoleOf, verdictWord } from "../../views/report/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./report-card.module.css";
import { runsOf } from "./search.ts";

export const SIGNS: Readonly<Record<Verdict, string>> = {
  held: "✓",
  violated: "✕",
  unavoidable: "△",
  "known-bug": "!",
  pending: "…",
  "not-tested": "–",
  "does-not-apply": "",
};
const ERRORS_LISTED = 2;

const caseUrl = (story: string): string => runUrl({ sandbox: "", story });

/** A cell of the card or of the matrix, and the run that stands for it. */
export interface Selection {
  readonly id: string;
  readonly property: FailureKind;
  readonly example: LabTrialResult | undefined;
  /** A mistake's text names the clients of its run, so that run is not shrunk. */
  readonly mistake?: FoundMistake;
}

export const selectionOf = ({ row, property, example }: PlacedCell): Selection => ({
  id: `${row} ${property}`,
  property,
  example,
});

interface Props {
  readonly lab: LabConfig;
  readonly card: readonly ShownCell[];
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection) => void;
  /** In a comparison: this card's name, and the other card. */
  readonly caption?: string;
  readonly beside?: readonly PlacedCell[];
}

export function ReportCard({ lab, card, selection, onSelect, caption, beside }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const clickable = card.filter((cell) => cell.example && !cell.case).map((cell) => selectionOf(cell).id);
  const tabStop = clickable.find((id) => id === selection?.id) ?? clickable[0];
  const cellAt = (cell: ShownCell) => {
    const { verdict, row, property, example } = cell;
    const own = selectionOf(cell);
    const rival = beside?.[card.indexOf(cell)]?.verdict ?? verdict;
    const throws = verdict === "held" && (cell.hangs ?? cell.throws) !== undefined;
    const attributes = {
      className: css["cell"],
      "data-state": verdict,
      "data-recorded": cell.isRecorded && "",
      "data-throws": throws ? "" : undefined,
      "data-differs": rival !== verdict && rival !== "pending" && verdict !== "pending" ? "" : undefined,
    };
    const word = verdictWord(messages, cell);
    const detail = cell.isRecorded ? messages.recorded : messages.detail(cell);
    const label = `${faultTitle(messages, lab, row)}, ${messages.properties[property]}: ${word} ${detail}`;
    const content = (
      <>
        <span aria-hidden>{SIGNS[verdict]}</span> <b>{word}</b> <small>{detail}</small>
      </>
    );
    if (cell.case !== undefined)
      return (
        <a {...attributes} aria-label={label} href={caseUrl(cell.case)} onKeyDown={moveFocus}>
          {content}
        </a>
      );
    if (example === undefined) return <span {...attributes}>{content}</span>;
    return (
      <button
        type="button"
        {...attributes}
        aria-label={label}
        aria-pressed={own.id === selection?.id && example === selection.example}
        tabIndex={own.id === tabStop ? 0 : -1}
        onClick={() => onSelect(own)}
        onKeyDown={moveFocus}
      >
        {content}
      </button>
    );
  };
  return (
    <div className={css["frame"]}>
      <table className={css["card"]} aria-label={caption ?? messages.byFault}>
        {caption && <caption>{caption}</caption>}
        <thead>
          <tr>
            <th scope="col">{messages.fault}</th>
            {PROPERTIES.map((property) => (
              <th key={property} scope="col">
                {messages.properties[property]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...new Set(card.map(({ row }) => row))].map((row) => (
            <tr key={row}>
              <th scope="row">{faultTitle(messages, lab, row)}</th>
              {card.map((cell) => cell.row === row && <td key={cell.property}>{cellAt(cell)}</td>)}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function CardSummary({ card }: Pick<Props, "card">) {
  const messages = useMessages(SEARCH_MESSAGES);
  const faults = (cells: readonly PlacedCell[]): number =>
    new Set(cells.flatMap(({ row }) => (row === "none" ? [] : row))).size;
  const red = card.filter(({ verdict }) => verdict === "violated");
  // The faults are then not what breaks it.
  if (red.some(({ row }) => row === "none"))
    return (
      <p>
        <b data-violated="">{messages.needsNoFault}</b>
      </p>
    );
  const violated = faults(red);
  return (
    <p>
      <b data-violated={violated > 0 ? "" : undefined}>{messages.outOf(violated, faults(card))}</b> {messages.breakIt}
    </p>
  );
}

export function CardNotes({ lab, card, results }: Pick<Props, "lab" | "card"> & { readonly results: SearchResults }) {
  const messages = useMessages(SEARCH_MESSAGES);
  const has = (verdict: Verdict): boolean => card.some((cell) => cell.verdict === verdict);
  const runs = [...results.plan.baselines, ...runsOf(results)];
  const weaker = new Set(runs.flatMap(({ failsWith = [] }) => failsWith));
  const withError = runs.flatMap(({ troubles }) => troubles.find(({ error }) => error !== null) ?? []);
  const unfinished = runs.filter(({ troubles }) => troubles.some(({ ending }) => ending === "never")).length;
  const quitters = (results.plan.baselines[0]?.troubles ?? []).flatMap(({ client, ending }) =>
    ending === "gave-up" ? clientName(client) : [],
  );
  const errors = [...new Set(withError.map(({ error }) => error?.replace(/^Error: /, "").split(":")[0]))];
  const reasons = card.flatMap((cell) => (cell.reason ? messages.whyUntested(cell.reason, cell.property) : []));
  const isFenced = results.plan.hasTokens && fencingOf(lab) !== "off";
  const known = card.filter(
    (cell, i) => cell.case !== undefined && card.findIndex((one) => one.case === cell.case) === i,
  );
  const notes = [
    has("unavoidable") && [messages.verdicts.unavoidable, messages.whyUnavoidable],
    reasons.length > 0 && [messages.verdicts["not-tested"], [...new Set(reasons)].join(" ")],
    lab.resource === "counter" && !results.plan.hasTokens && [messages.fencing, messages.noToken],
    isFenced &&
      weaker.has("off") && [messages.fencing, weaker.has("writes") ? messages.needsReads : messages.needsFencing],
    errors.length > 0 && [
      messages.errors,
      messages.endsWith(withError.length, errors.slice(0, ERRORS_LISTED).join(", ")),
    ],
    quitters.length > 0 && [messages.gaveUp, messages.givesUp(quitters)],
    unfinished > 0 && [messages.unfinished, messages.neverEnds(unfinished)],
  ];
  return (
    <ul className={css["notes"]}>
      {known.map(({ row, case: id = "" }) => (
        <li key={id}>
          <b>{messages.verdicts["known-bug"] + messages.colon}</b> {messages.knownAbout}{" "}
          <a href={caseUrl(id)}>
            {messages.knownCase(row === "none" ? "" : messages.faultName(row, serverRoleOf(lab)))}
          </a>
        </li>
      ))}
      {notes.map(
        (note) =>
          note && (
            <li key={note[0]}>
              <b>{note[0] + messages.colon}</b> {note[1]}
            </li>
          ),
      )}
    </ul>
  );
}

/** The table is one tab stop, and the arrow keys move between the cells that have runs. */
export function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget: button } = event;
  if (!key.startsWith("Arrow")) return;
  event.preventDefault();
  const isVertical = key === "ArrowUp" || key === "ArrowDown";
  const line = [
    ...(button.closest(isVertical ? "table" : "tr")?.querySelectorAll<HTMLElement>("button, a") ?? []),
  ].filter((other) => !isVertical || other.closest("td")?.cellIndex === button.closest("td")?.cellIndex);
  line[line.indexOf(button) + (key === "ArrowDown" || key === "ArrowRight" ? 1 : -1)]?.focus();
}

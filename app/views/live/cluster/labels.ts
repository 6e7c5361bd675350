/** Formats the stage's labels for messages. */
import { shorten } from "../../../shared/shorten.ts";
import type { Flight, LogCell, SimulationView } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt, entryLabel } from "../../../shared/view/entries.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

/** A message's short label on the stage. Null if its icon is enough. */
export function flightLabel(language: Language, flight: Flight, broken: boolean): string | null {
  const { text } = language;
  if (broken && flight.lost !== null) return text(`flight.lost.${flight.lost}`);
  switch (flight.kind) {
    case "vote-request":
    case "pre-vote-request":
      return `${text(`flight.${flight.kind}`)} (${flight.term})`;
    case "vote-granted":
    case "vote-refused":
    case "append-refused":
    case "timeout-now":
    case "forward":
      return text(`flight.${flight.kind}`);
    case "snapshot":
      return CLUSTER_MESSAGES[language.lang].flightSnapshotUpTo(Number(flight.figures["lastIndex"] ?? 0));
    case "request":
    case "response": {
      const { rule, value } = flight.figures;
      if (rule !== undefined) return language.translateText("rule", String(rule), {});
      return value === undefined ? null : plainLabel(language, String(value));
    }
    default:
      return null;
  }
}

/** Replaces the names of HTTP/2 frames and watch ids with their meaning. The message's popover keeps the raw form. */
export function plainLabel({ lang }: Language, value: string): string {
  const { frames, cancelWatch } = CLUSTER_MESSAGES[lang];
  return /^cancel \d+$/.test(value) ? cancelWatch : (new Map(Object.entries(frames)).get(value) ?? value);
}

/** Labels an entry, or the snapshot that has replaced it if `cell` is undefined. */
export function cellLabel({ lang, text }: Language, cell: LogCell | undefined): string {
  return cell === undefined ? text("flight.snapshot") : entryLabel(cell, CLUSTER_MESSAGES[lang].noOp);
}

/** The first entry of an append, and how many follow. */
export function carriedLabel(
  language: Language,
  view: SimulationView,
  { from, figures, entryTerms, entryCount }: Flight,
): string | null {
  const cell = cellAt(view.logs.get(from), Number(figures["prevIndex"]) + 1);
  if (cell === undefined || cell.term !== entryTerms[0]) return null;
  const name = cellLabel(language, cell);
  const label =
    cell.kind === "no-op" && entryCount === 1 ? `${name}, ${CLUSTER_MESSAGES[language.lang].term(cell.term)}` : name;
  return entryCount > 1 ? `${shorten(label, 10)} +${entryCount - 1}` : label;
}

import { type Flight, type FlightKind, type Micros, nameOf } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export const FLIGHT_MESSAGES = defineMessages({
  en: {
    flightEntries: (count: number) => (count === 1 ? "append 1 entry" : `append ${count} entries`),
    flightTitle: (kind: string, from: string, to: string) => `${kind}, ${from} to ${to}`,
    moreEntries: (count: number) => `and ${count} more`,
    flightHeld: "held manually",
    flightStalled: "stalled: its link is cut",
  },
  zh: {
    flightEntries: (count) => `追加 ${count} 个条目`,
    flightTitle: (kind, from, to) => `${kind}，${from} 到 ${to}`,
    moreEntries: (count) => `另有 ${count} 个`,
    flightHeld: "被手动扣住",
    flightStalled: "等待：链路被切断",
  },
});

export function flightName({ lang, text }: Language, flight: Pick<Flight, "kind" | "entryCount">): string {
  return flight.kind === "append" && flight.entryCount > 0
    ? FLIGHT_MESSAGES[lang].flightEntries(flight.entryCount)
    : text(`flight.${flight.kind}`);
}

export function flightTitle(language: Language, flight: Flight, view: Mirror): string {
  return FLIGHT_MESSAGES[language.lang].flightTitle(
    flightName(language, flight),
    nameOf(view, flight.from, "title"),
    nameOf(view, flight.to, "title"),
  );
}

/** One line for each entry that an append carries. The view keeps only the first few. */
export function carriedEntries({ lang, text }: Language, { entryTerms, entryCount, figures }: Flight): string[] {
  const first = Number(figures["prevIndex"]) + 1;
  const lines = entryTerms.map((term, i) => text("entry.place", { term, index: first + i }));
  // A forwarded proposal has no term or index yet.
  if (lines.length === 0) return entryCount > 0 ? [String(entryCount)] : [];
  return entryCount > lines.length ? [...lines, FLIGHT_MESSAGES[lang].moreEntries(entryCount - lines.length)] : lines;
}

/** Messages on a connection are only stalled by a cut link, and continue when it heals. */
const CONNECTED: ReadonlySet<FlightKind> = new Set<FlightKind>(["connect", "request", "response", "close"]);

export function arrivalText({ lang, seconds }: Language, { kind, arrivesAt, heldAt }: Flight, origin: Micros): string {
  const messages = FLIGHT_MESSAGES[lang];
  if (heldAt !== null) return CONNECTED.has(kind) ? messages.flightStalled : messages.flightHeld;
  return arrivesAt === null ? messages.flightStalled : seconds(arrivesAt - origin);
}

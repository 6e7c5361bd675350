/** A message's name in lists and tooltips. */
import type { Flight } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";

export function flightName({ text }: Language, flight: Flight): string {
  return flight.kind === "append" && flight.entryCount > 0
    ? text("flight.entries", { count: flight.entryCount })
    : text(`flight.${flight.kind}`);
}

export function flightTitle(language: Language, flight: Flight): string {
  return language.text("flight.title", { kind: flightName(language, flight), from: flight.from, to: flight.to });
}

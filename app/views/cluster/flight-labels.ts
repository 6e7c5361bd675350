import type { Flight, FlightKind, Micros } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

export function flightName({ lang, text }: Language, flight: Pick<Flight, "kind" | "entryCount">): string {
  return flight.kind === "append" && flight.entryCount > 0
    ? CLUSTER_MESSAGES[lang].flightEntries(flight.entryCount)
    : text(`flight.${flight.kind}`);
}

export function flightTitle(language: Language, flight: Flight): string {
  return CLUSTER_MESSAGES[language.lang].flightTitle(flightName(language, flight), flight.from, flight.to);
}

/** Messages on a connection are only stalled by a cut link, and continue when it heals. */
const CONNECTED: ReadonlySet<FlightKind> = new Set<FlightKind>(["connect", "request", "response", "close"]);

export function arrivalText({ lang, seconds }: Language, { kind, arrivesAt, heldAt }: Flight, origin: Micros): string {
  const messages = CLUSTER_MESSAGES[lang];
  if (heldAt !== null) return CONNECTED.has(kind) ? messages.flightStalled : messages.flightHeld;
  return arrivesAt === null ? messages.flightStalled : seconds(arrivesAt - origin);
}

import type { Flight, FlightKind, Micros } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";

export function flightName({ text }: Language, flight: Pick<Flight, "kind" | "entryCount">): string {
  return flight.kind === "append" && flight.entryCount > 0
    ? text("flight.entries", { count: flight.entryCount })
    : text(`flight.${flight.kind}`);
}

export function flightTitle(language: Language, flight: Flight): string {
  return language.text("flight.title", { kind: flightName(language, flight), from: flight.from, to: flight.to });
}

/** Messages on a connection are only stalled by a cut link, and continue when it heals. */
const CONNECTED: ReadonlySet<FlightKind> = new Set<FlightKind>(["connect", "request", "response", "close"]);

export function arrivalText({ text, seconds }: Language, { kind, arrivesAt, heldAt }: Flight, origin: Micros): string {
  if (heldAt !== null) return text(CONNECTED.has(kind) ? "flight.stalled" : "flight.held");
  return arrivesAt === null ? text("flight.stalled") : seconds(arrivesAt - origin);
}

/** Formats a message's arrival time, or the reason that it is delayed. */
import type { Flight, FlightKind, Micros } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";

/** Messages on a connection are only stalled by a cut link, and continue when it heals. */
const CONNECTED: ReadonlySet<FlightKind> = new Set<FlightKind>(["connect", "request", "response", "close"]);

export function arrivalText({ text, seconds }: Language, { kind, arrivesAt, heldAt }: Flight, origin: Micros): string {
  if (heldAt !== null) return text(CONNECTED.has(kind) ? "flight.stalled" : "flight.held");
  return arrivesAt === null ? text("flight.stalled") : seconds(arrivesAt - origin);
}

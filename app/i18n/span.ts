import type { Language } from "./language.ts";

/** Microseconds in the unit that reads best: "4 s", "500 ms". */
export function formatSpan({ seconds, millis }: Language, micros: number): string {
  return micros % 1_000_000 === 0 ? seconds(micros, 0) : millis(micros);
}

import type { Language } from "./language.ts";

/** Microseconds in the unit that reads best: "4 s", "500 ms". */
export function formatSpan({ seconds, millis }: Language, micros: number): string {
  return micros % 1_000_000 === 0 ? seconds(micros, 0) : millis(micros);
}

/** Like `formatSpan`, but to a tenth of a second, or below a second to a millisecond: "1.5 s", "310 ms". */
export function formatRoughSpan(language: Language, micros: number): string {
  if (micros < 999_500) return language.millis(Math.max(1, Math.round(micros / 1_000)) * 1_000);
  const tenths = Math.round(micros / 100_000);
  return language.seconds(tenths * 100_000, tenths % 10 === 0 ? 0 : 1);
}

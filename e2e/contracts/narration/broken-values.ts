/** Finds the texts into which a missing value or a failed calculation has been formatted. */
const BROKEN_VALUE = /Infinity|NaN|undefined|\[object /;

/** The strings in plain data, at any depth, that hold such a value. */
export function brokenTextsIn(data: unknown): string[] {
  if (typeof data === "string") return BROKEN_VALUE.test(data) ? [data] : [];
  return typeof data === "object" && data !== null ? Object.values(data).flatMap(brokenTextsIn) : [];
}

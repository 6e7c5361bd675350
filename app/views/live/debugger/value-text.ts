import { withClientNames } from "../../../../engine/index.ts";

/** Matches strings too, so that the digits in them stay as they are. */
const LONG_FRACTION = /"(?:[^"\\]|\\.)*"?|\d+\.\d*(?:0{6}|9{6})\d{0,3}\b/g;

/** A variable's value without the noise of floating-point arithmetic. The trace has the exact value, and is hashed. */
export function valueText(value: string): string {
  return withClientNames(value).replaceAll(LONG_FRACTION, (text) =>
    text.startsWith('"') ? text : String(Number(Number(text).toPrecision(12))),
  );
}

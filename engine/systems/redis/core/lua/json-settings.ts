/** The `cjson` settings that a script can change, and their defaults. */

/** The metatable key that marks a table as an array, even when the table is empty. */
export const ARRAY_MARK = "__is_cjson_array";

export interface JsonSettings {
  sparseConvert: boolean;
  sparseRatio: number;
  sparseSafe: number;
  encodeDepth: number;
  decodeDepth: number;
  precision: number;
  keepBuffer: boolean;
  encodeInvalid: "off" | "on" | "null";
  decodeInvalid: "off" | "on";
  markArrays: "off" | "on";
}

export function jsonSettings(): JsonSettings {
  return {
    sparseConvert: false,
    sparseRatio: 2,
    sparseSafe: 10,
    encodeDepth: 1_000,
    decodeDepth: 1_000,
    precision: 14,
    keepBuffer: true,
    encodeInvalid: "off",
    decodeInvalid: "on",
    markArrays: "off",
  };
}

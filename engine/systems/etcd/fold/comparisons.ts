/**
 * A transaction's response says only which branch ran. This finds the comparison that decided it, from the history of
 * the keys.
 */
import { leaseHex, NO_LEASE } from "../core/api/ids.ts";
import type { Compare, RequestOp, TxnResponse } from "../core/api/messages.ts";
import type { RequestOf } from "../core/api/methods.ts";
import { spanText } from "../core/mvcc/span.ts";
import { keyText, shortText } from "../key-text.ts";
import {
  fieldOf,
  type Comparison,
  type DecidingComparison,
  type KeyChange,
  type TxnView,
  VALUE_SHOWN,
} from "../view.ts";

/** A key at one revision. Null if it did not exist, and undefined if that part of its history is gone. */
export type KeyAt = (key: string, revision: number) => KeyChange | null | undefined;

const OPERATORS = { EQUAL: "=", NOT_EQUAL: "!=", GREATER: ">", LESS: "<" } as const;
/** Display text that was escaped or shortened, and so may stand for several values. */
const INEXACT = /[\\…]/;
/** Only for these characters is the order of the text the order of the bytes. */
const ASCII = /^[ -~]*$/;

export function txnViewOf({ compare = [], success = [], failure = [] }: Partial<RequestOf<"KV/Txn">>): TxnView {
  return { comparisons: compare.map(comparisonOf), success: success.map(opText), failure: failure.map(opText) };
}

function opText({ requestPut, requestRange, requestDeleteRange }: RequestOp): string {
  if (requestPut) return `put ${keyText(requestPut.key)}`;
  if (requestRange) return `get ${spanText(requestRange, keyText)}`;
  return requestDeleteRange ? `del ${spanText(requestDeleteRange, keyText)}` : "txn";
}

/** Null for a comparison of a range, which has no single actual value. */
function comparisonOf(compare: Compare): Comparison | null {
  if (compare.rangeEnd || compare.result === "UNRECOGNIZED") return null;
  const about = { key: keyText(compare.key), operator: OPERATORS[compare.result] };
  switch (compare.target) {
    case "CREATE":
      return { ...about, field: "create_revision", operand: String(compare.createRevision ?? 0) };
    case "MOD":
      return { ...about, field: "mod_revision", operand: String(compare.modRevision ?? 0) };
    case "VERSION":
      return { ...about, field: "version", operand: String(compare.version ?? 0) };
    case "LEASE":
      return { ...about, field: "lease", operand: leaseHex(compare.lease ?? NO_LEASE) };
    case "VALUE":
      return { ...about, field: "value", operand: shortText(compare.value ?? "", VALUE_SHOWN) };
    case "UNRECOGNIZED":
      return null;
  }
}

/** The first false comparison, or the first of all if the transaction succeeded. Null if the history cannot tell. */
export function decidingComparison(
  { comparisons }: TxnView,
  response: TxnResponse,
  keyAt: KeyAt,
): DecidingComparison | null {
  // The comparisons saw the store before the transaction's own writes.
  const revision = (response.header?.revision ?? 0) - Number(hasWritten(response));
  const all = comparisons.map((comparison) => {
    const key = comparison === null ? undefined : keyAt(comparison.key, revision);
    if (comparison === null || key === undefined) return null;
    return { ...comparison, actual: key && fieldOf(key, comparison.field) };
  });
  if (response.succeeded) return all[0] ?? null;
  const suspects = all.filter((one) => one === null || holds(one) !== true);
  if (suspects.length === 1) return suspects[0] ?? null;
  return suspects.find((one) => one !== null && holds(one) === false) ?? null;
}

function hasWritten({ responses }: TxnResponse): boolean {
  return responses.some(
    ({ responsePut, responseDeleteRange, responseTxn }) =>
      Boolean(responsePut) ||
      (responseDeleteRange?.deleted ?? 0) > 0 ||
      (responseTxn ? hasWritten(responseTxn) : false),
  );
}

/** Undefined if the display texts do not decide it. A missing key's numbers are 0, and it has no value to compare. */
function holds({ field, operator, operand, actual }: DecidingComparison): boolean | undefined {
  if (field === "value" && actual === null) return false;
  const found = actual ?? "0";
  if (operator === "=" || operator === "!=")
    return found === operand && INEXACT.test(found) ? undefined : (found === operand) === (operator === "=");
  const [smaller, larger] = operator === "<" ? [found, operand] : [operand, found];
  if (field === "lease") return undefined;
  if (field !== "value") return Number(smaller) < Number(larger);
  return ASCII.test(found + operand) && !INEXACT.test(found + operand) ? smaller < larger : undefined;
}

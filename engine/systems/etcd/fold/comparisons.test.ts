import { describe, expect, it } from "vitest";
import type { Compare, TxnResponse } from "../core/api/messages.ts";
import { type Comparison, comparisonText, type KeyChange } from "../view.ts";
import { decidingComparison, txnViewOf } from "./comparisons.ts";

describe("a transaction's view", () => {
  it.each<[object, string | null]>([
    [{ target: "CREATE", result: "EQUAL" }, 'create_revision("k") = 0'],
    [{ target: "CREATE", result: "EQUAL", createRevision: 2 }, 'create_revision("k") = 2'],
    [{ target: "MOD", result: "LESS", modRevision: 3 }, 'mod_revision("k") < 3'],
    [{ target: "VERSION", result: "GREATER", version: 4 }, 'version("k") > 4'],
    [{ target: "VALUE", result: "NOT_EQUAL", value: "v" }, 'value("k") != "v"'],
    [{ target: "VALUE", result: "EQUAL" }, 'value("k") = ""'],
    [{ target: "LEASE", result: "EQUAL", lease: "255" }, 'lease("k") = ff'],
    [{ target: "MOD", result: "EQUAL", rangeEnd: "l" }, null],
    [{ target: "MOD", result: "UNRECOGNIZED" }, null],
    [{ target: "UNRECOGNIZED", result: "EQUAL" }, null],
  ])("shows %j as %s", (compare, expected) => {
    const [comparison] = txnViewOf({ compare: [{ key: "k", ...compare } as Compare] }).comparisons;
    expect(comparison && comparisonText(comparison)).toBe(expected);
  });

  it("lists the operations of each branch", () => {
    const success = [{ requestPut: { key: "a" } }, { requestRange: { key: "b", rangeEnd: "" } }];
    const failure = [{ requestDeleteRange: { key: "c", rangeEnd: "" } }, { requestTxn: {} }];
    expect(txnViewOf({ success, failure } as never)).toEqual({
      comparisons: [],
      success: ["put a", "get b"],
      failure: ["del c", "txn"],
    });
    expect(txnViewOf({})).toEqual({ comparisons: [], success: [], failure: [] });
  });
});

describe("the deciding comparison", () => {
  const K = { createRevision: 2, revision: 9, version: 3, lease: null, value: "m" };
  /** The key `missing` does not exist, and the history of any key that is not listed is gone. */
  const KEYS: Record<string, object | null> = {
    k: K,
    leased: { ...K, lease: "1f" },
    long: { ...K, value: "aa…" },
    missing: null,
  };
  /** Nobody can tell whether this is true. */
  const UNKNOWN = "version forgotten = 1";
  const FALSE = "version k = 99";

  function parsed(text: string): Comparison | null {
    const [field, key, operator, operand] = text.split(" ");
    return field === "range" ? null : ({ field, key, operator, operand } as Comparison);
  }

  function decidedBy(texts: readonly string[], succeeded = false): string | null {
    const txn = { comparisons: texts.map(parsed), success: [], failure: [] };
    const response = { succeeded, responses: [] } as unknown as TxnResponse;
    const found = decidingComparison(txn, response, (key) => KEYS[key] as KeyChange);
    return found && `${found.field} ${found.key} ${found.operator} ${found.operand}: ${found.actual}`;
  }

  it.each<[string[], boolean, string | null]>([
    [["create_revision k = 2", "version k = 3"], true, "create_revision k = 2: 2"],
    [["mod_revision missing = 0"], true, "mod_revision missing = 0: null"],
    [["lease k = 0"], true, "lease k = 0: 0"],
    [[], true, null],
    [["range"], true, null],
    [["version k = 3", "mod_revision k = 8", FALSE], false, "mod_revision k = 8: 9"],
    [["version k = 3", "range"], false, null],
    [["version k = 3", UNKNOWN], false, null],
    [["range", FALSE], false, `${FALSE}: 3`],
  ])("of %j, with success %s, is %s", (texts, succeeded, expected) => {
    expect(decidedBy(texts, succeeded)).toBe(expected);
  });

  /** A comparison is known to be false if it is blamed beside an unknown one, and true if another one is blamed. */
  function verdictOn(text: string): boolean | undefined {
    if (decidedBy([UNKNOWN, text]) !== null) return false;
    return decidedBy([text, "lease leased > 0"]) === null ? undefined : true;
  }

  it.each<[string, boolean | undefined]>([
    ["version k = 3", true],
    ["version k != 3", false],
    ["version k != 4", true],
    ["version k < 3", false],
    ["version k > 3", false],
    ["mod_revision k < 10", true],
    ["mod_revision k > 10", false],
    ["create_revision missing = 0", true],
    ["create_revision missing > 0", false],
    ["value missing != m", false],
    ["value k = m", true],
    ["value k < m", false],
    ["value k < n", true],
    ["value k > n", false],
    ["lease leased = 1f", true],
    ["lease leased = 2f", false],
    // The display texts do not decide these.
    ["lease leased < 2f", undefined],
    ["value long = aa…", undefined],
    ["value long = b", false],
    ["value long < b", undefined],
    ["value k < né", undefined],
    ["value k < n\\x00", undefined],
  ])("%s is %s", (text, expected) => expect(verdictOn(text)).toBe(expected));

  it.each<[object[], number]>([
    [[], 7],
    [[{ responseRange: {} }], 7],
    [[{ responseRange: {} }, { responsePut: {} }], 6],
    [[{ responseDeleteRange: { deleted: 0 } }], 7],
    [[{ responseDeleteRange: { deleted: 1 } }], 6],
    [[{ responseTxn: { responses: [] } }], 7],
    [[{ responseTxn: { responses: [{ responsePut: {} }] } }], 6],
  ])("reads the store before the writes of %j, at revision %i", (responses, revision) => {
    const txn = { comparisons: [parsed("mod_revision k > 0")], success: [], failure: [] };
    const response = { header: { revision: 7 }, succeeded: true, responses } as unknown as TxnResponse;
    const found = decidingComparison(txn, response, (_, at) => ({ ...K, revision: at }) as KeyChange);
    expect(found?.actual).toBe(String(revision));
  });
});

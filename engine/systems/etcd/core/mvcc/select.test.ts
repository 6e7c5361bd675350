import { describe, expect, it } from "vitest";
import { EtcdStateFixture } from "../testing.ts";

/** k0 … k9; the later a key the lower its value; k3 and k7 changed last. */
function ten(): EtcdStateFixture {
  const bench = new EtcdStateFixture();
  for (let i = 0; i < 10; i += 1) bench.put(`k${i}`, String(9 - i));
  bench.put("k7", "x");
  bench.put("k3", "y");
  return bench;
}
const bench = ten();
const keys = (more: Parameters<EtcdStateFixture["get"]>[1]) => bench.get("k", { rangeEnd: "l", ...more });
const names = (more: Parameters<EtcdStateFixture["get"]>[1]) =>
  keys(more)
    .kvs.map(({ key }) => key.slice(1))
    .join("");

describe("count and more", () => {
  it("count covers the whole range, before limit and filters", () => {
    expect(keys({ limit: 3 })).toMatchObject({ count: 10, more: true });
    expect(keys({ minModRevision: 12 })).toMatchObject({ count: 10, more: false });
  });

  it("more is computed after the filters", () => {
    expect(keys({ limit: 2, minModRevision: 12 }).more).toBe(false);
    expect(keys({ limit: 1, minModRevision: 12 }).more).toBe(true);
  });

  it("a limit equal to the count does not set more, and a negative limit means no limit", () => {
    expect(keys({ limit: 10 }).more).toBe(false);
    expect(keys({ limit: -1 }).kvs).toHaveLength(10);
  });

  it("count_only returns no rows and does not set more; keys_only omits only the values", () => {
    expect(keys({ limit: 1, countOnly: true })).toMatchObject({ kvs: [], more: false, count: 10 });
    expect(keys({ limit: 1, keysOnly: true }).kvs).toMatchObject([{ key: "k0", value: "", version: 1 }]);
    expect(keys({ limit: 1 }).kvs).toMatchObject([{ value: "9" }]);
  });
});

describe("order", () => {
  it("a non-key target without an order sorts ascending, after the limit was applied in key order", () => {
    expect(names({ sortTarget: "VALUE", limit: 3 })).toBe("210");
    expect(names({ sortTarget: "MOD" })).toBe("0124568973");
  });

  it("with a sort order, the limit is applied after sorting", () => {
    expect(names({ sortTarget: "VALUE", sortOrder: "ASCEND", limit: 3 })).toBe("986");
    expect(names({ sortTarget: "MOD", sortOrder: "DESCEND", limit: 2 })).toBe("37");
    expect(names({ sortOrder: "DESCEND", limit: 2 })).toBe("98");
  });

  it("with a filter, the limit is also applied after sorting", () => {
    expect(names({ sortTarget: "VALUE", maxCreateRevision: 100, limit: 3 })).toBe("986");
  });

  it("ties stay in key order, both ascending and descending", () => {
    expect(names({ sortTarget: "VERSION", sortOrder: "ASCEND" })).toBe("0124568937");
    expect(names({ sortTarget: "VERSION", sortOrder: "DESCEND" })).toBe("3701245689");
  });

  it("an unrecognised order does not sort, and the limit is applied last", () => {
    expect(names({ sortTarget: "MOD", sortOrder: "UNRECOGNIZED", limit: 3 })).toBe("012");
  });
});

describe("filters", () => {
  it("are inclusive at both ends, and 0 means no filter", () => {
    expect(names({ minModRevision: 11, maxModRevision: 12 })).toBe("79");
    expect(names({ minCreateRevision: 4, maxCreateRevision: 5 })).toBe("23");
    expect(names({ minModRevision: 0, maxModRevision: 0 })).toBe("0123456789");
  });
});

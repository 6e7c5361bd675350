import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isEqual, share } from "./share.ts";

it("reuses equal subtrees at any depth", () => {
  const before = { a: { x: [1, 2, { y: 3 }] }, b: { z: 1 } };
  const after = share(before, structuredClone({ ...before, b: { z: 2 } }));
  expect(after).not.toBe(before);
  expect(after.a).toBe(before.a);
  expect(after.b).toStrictEqual({ z: 2 });
});

it("distinguishes a missing key from an undefined one, and an array from an object", () => {
  const before: unknown = { a: undefined };
  expect(share(before, { b: undefined })).toStrictEqual({ b: undefined });
  expect(share([], {})).toStrictEqual({});
  expect(share({}, [])).toStrictEqual([]);
  expect(share(null, {})).toStrictEqual({});
});

it("returns a value equal to `after`, for any `before`", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      expect(share(before, after)).toStrictEqual(after);
      expect(share(before, structuredClone(before))).toBe(before);
    }),
  );
});

it("isEqual compares plain values by content", () => {
  const values = [null, 0, "0", [], {}, [1], [1, 2], { 0: 1 }, { a: null }, { a: [{ b: 1 }] }, { a: [{ b: 1, c: 2 }] }];
  for (const a of values) for (const b of values) expect(isEqual(a, structuredClone(b))).toBe(a === b);
});

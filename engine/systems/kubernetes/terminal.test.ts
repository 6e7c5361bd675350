import { describe, expect, it } from "vitest";
import { microTime } from "./core/micro-time.ts";
import { TERMINAL } from "./terminal.ts";

describe("a terminal request", () => {
  it.each([
    [{ method: "PATCH", name: "a" }, "method must be GET or"],
    [{ method: "GET", name: "a/b" }, "name must be"],
    [{ method: "PUT", name: "a" }, "lease must be an object"],
    [{ method: "POST", lease: { spec: null } }, "spec must be an object"],
    [{ method: "POST", lease: { spec: { leaseDurationSeconds: 1.5 } } }, "spec.leaseDurationSeconds must be"],
    [{ method: "POST", lease: { spec: { renewTime: "now" } } }, "spec.renewTime must be"],
    [{ method: "DELETE", name: "a", preconditions: { resourceVersion: 7 } }, "preconditions.resourceVersion must be"],
  ])("%j is refused: %s", (given, why) => expect(() => TERMINAL.order(given)).toThrow(why));

  it("loses the fields that a Lease does not have", () => {
    const order = TERMINAL.order({ method: "POST", lease: { metadata: { name: "a" }, spec: { ttl: 1 } } });
    expect(order).toEqual({ method: "POST", lease: { metadata: { name: "a" }, spec: {} } });
  });
});

describe("a Lease's time", () => {
  it.each([
    [951_868_799_999_999, "2000-02-29T23:59:59.999999Z"],
    [1_798_761_599_000_000, "2026-12-31T23:59:59.000000Z"],
    [1_800_000_000_000_001, "2027-01-15T08:00:00.000001Z"],
  ])("%i is %s", (wall, text) => expect(microTime(wall)).toBe(text));
});

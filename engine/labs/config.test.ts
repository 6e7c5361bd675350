/** Tests the validation of lab configurations. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { LAB_CASES } from "./all-cases.ts";
import { declarationOf, SYSTEM_BY_PROGRAM } from "./catalog.ts";
import { type LabConfig, paramsOf } from "./config.ts";
import { checkLab } from "./validation.ts";
import { PROGRAMS } from "./systems.ts";

const LAB = (LAB_CASES[0] as { readonly lab: LabConfig }).lab;

describe("a lab's config", () => {
  it("lists exactly the ids of all programs", () => {
    const builtIn = [...SYSTEM_BY_PROGRAM.keys()].filter((id) => !declarationOf(id)?.lock.takesSource);
    expect(builtIn.toSorted()).toEqual(Object.keys(PROGRAMS).toSorted());
  });
  it.each(LAB_CASES.map(({ id, lab }) => [id, lab] as const))("from story %s is accepted", (_id, lab) => {
    expect(checkLab(lab)).toBeNull();
  });
  it("is rejected with the name of an unknown program", () => {
    expect(checkLab({ ...LAB, variant: "perfect" })).toEqual({ field: "program", program: "etcd-fair-perfect" });
    const clients = [{ startAt: 0, variant: "perfect" }];
    expect(checkLab({ ...LAB, clients })).toEqual({ field: "program", program: "etcd-fair-perfect" });
  });
  it("is rejected with a program for another backing system", () => {
    const clients = [{ startAt: 0, program: "zookeeper-mended" }];
    expect(checkLab({ ...LAB, clients })).toEqual({ field: "program", program: "zookeeper-mended" });
  });
  it("is rejected with a client pinned to an unknown server", () => {
    const clients = [{ startAt: 0, server: 3 }];
    expect(checkLab({ ...LAB, servers: 3, clients })).toEqual({ field: "server", given: 3, min: 0, max: 2 });
  });
  it.each([Number.NaN, 1.5, Number.POSITIVE_INFINITY, -1])("is refused with %d as a time", (work) => {
    expect(checkLab({ ...LAB, params: { ...LAB.params, work } })).toMatchObject({ field: "work", min: 0 });
  });
  it("is refused with more than fifty clients", () => {
    const clients = Array.from({ length: 51 }, () => ({ startAt: 0 }));
    expect(checkLab({ ...LAB, clients })).toEqual({ field: "clients", given: 51, min: 1, max: 50 });
  });
  it("is rejected with the value that is out of range", () => {
    expect(checkLab({ ...LAB, params: { ...LAB.params, ttl: 0 } })).toEqual({
      field: "ttl",
      given: 0,
      min: 1_000,
      max: 3_600 * SECOND,
      unit: "µs",
    });
    expect(checkLab({ ...LAB, params: { ...LAB.params, writes: [0, -1] } })).toMatchObject({
      field: "writes",
      given: -1,
    });
    expect(checkLab({ ...LAB, clients: [] })).toMatchObject({ field: "clients", given: 0, min: 1, max: 50 });
  });
  it("tells each client how many servers there are, whatever its parameters say", () => {
    expect(paramsOf({ ...LAB, servers: 3, params: { ...LAB.params, servers: 5 } }, 0).servers).toBe(3);
  });
});

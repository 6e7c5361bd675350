/** Checks that the lab form shows exactly the configuration that runs. */
import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { SECOND } from "../base/units.ts";
import { runLabCase } from "../verify/lab-case.ts";
import { LAB_CASES } from "./all-cases.ts";
import { declarationOf, DECLARED, isLock } from "./catalog.ts";
import { type LabConfig, paramsOf, programOf, serversLabel } from "./config.ts";
import { checkLab } from "./validation.ts";
import { fieldsOf, overridesOf, without, withParams, withProgram, withServers } from "./form.ts";
import { labOf, who } from "./cases/parts.ts";

/** A lab with a story's overrides: A works for a minute, and connects to one server only. */
const BEFORE = labOf(
  "zookeeper",
  "mended",
  [who(0, { work: 60 * SECOND }, { server: 1 }), who(9)],
  { writes: [] },
  { setup: { sequenceFrom: 7 } },
);
const chosen = (id: string, before = BEFORE): LabConfig => withProgram(before, present(declarationOf(id), id));

describe("choosing a program", () => {
  it.each(DECLARED.filter(({ observes }) => observes === undefined))("$id has no overrides", ({ id }) => {
    expect(checkLab(chosen(id))).toBeNull();
    expect(overridesOf(chosen(id))).toEqual([]);
  });
  it.each(DECLARED.filter(({ lock, fields }) => isLock(lock.id) && fields.includes("work")))(
    "$id holds for the 2 s of work that are set",
    ({ id }) => {
      const lab = withParams(chosen(id), { work: 2 * SECOND });
      const { believed } = runLabCase({ id, lab, seed: 1, steps: [], endsAt: 6, expect: [] }).view;
      expect(believed).not.toEqual([]);
      for (const { from, to } of believed) expect(((to ?? 0) - from) / SECOND).toBeCloseTo(2, 1);
    },
  );
  it.each(DECLARED.filter(({ fields }) => fields.includes("again")))("$id keeps an endless queue's pace", ({ id }) => {
    const pace = { again: true, ttl: 8 * SECOND, beatEvery: 2 * SECOND } as const;
    const lab = chosen(id, withParams(chosen("etcd-fair-mended"), pace));
    expect([lab.params, checkLab(lab)]).toMatchObject([pace, null]);
  });
  it("keeps a chosen release only on the same system", () => {
    const old = { ...chosen("redis-token-published"), setup: { release: "7.0.15" } };
    expect(serversLabel(chosen("redlock-published", old))).toBe("Redis 7.0.15");
    expect(serversLabel(chosen("zookeeper-mended", old))).toBe("ZooKeeper 3.9.6");
    expect(serversLabel(chosen("etcd-mutex-3.4", old))).toBe("etcd 3.4.23");
    expect(checkLab({ ...BEFORE, setup: old.setup })).toMatchObject({ field: "release", release: "7.0.15" });
  });
  it("shows the time between renewals only while it renews", () => {
    const lab = chosen("redis-token-published");
    expect(fieldsOf(lab)).not.toContain("beatEvery");
    expect(fieldsOf(withParams(lab, { beatFirst: SECOND }))).toContain("beatEvery");
  });
  it("waits for added replicas, unless configured not to", () => {
    const three = withServers(chosen("redis-token-published"), 3);
    expect(three.params.replicas).toBe(2);
    expect(withServers(withParams(three, { replicas: 0 }), 5).params.replicas).toBe(0);
  });
});

describe("the lab of a story", () => {
  it("lists what the controls do not show", () => {
    expect(overridesOf(BEFORE)).toEqual([
      { name: "writes", value: [], clients: [] },
      { name: "sequenceFrom", value: 7, clients: [] },
      { name: "server", value: 1, clients: [0] },
      { name: "work", value: 60 * SECOND, clients: [0] },
      { name: "startAt", value: 9 * SECOND, clients: [1] },
    ]);
  });
  it("applies a lab-wide value to a client that had an override", () => {
    expect(paramsOf(withParams(BEFORE, { work: 2 * SECOND }), 0).work).toBe(2 * SECOND);
  });
  it("has identical clients once its overrides are removed", () => {
    for (const story of LAB_CASES) {
      let { lab } = story;
      for (let [one] = overridesOf(lab); one !== undefined; [one] = overridesOf(lab)) lab = without(lab, one);
      const shown = [story.id, `${lab.system}-${lab.variant}`, paramsOf({ ...lab, clients: [] }, 0)];
      for (const i of lab.clients.keys()) expect([story.id, programOf(lab, i), paramsOf(lab, i)]).toEqual(shown);
    }
  });
});

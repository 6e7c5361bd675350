/** Redlock's timing. */
import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../../base/units.ts";
import { A, at, labOf, N1, N2, who } from "../../cases/parts.ts";
import type { LabCase } from "../../case.ts";
import { runLabCase } from "../../../verify/lab-case.ts";

function broken(ttl: number, expected: LabCase["expect"]): readonly string[] {
  const lab = labOf("redlock", "published", [who(1)], { ttl }, { servers: 5 });
  const steps = [N1, N2].map((process) => at(0, { type: "pause", process }));
  return runLabCase({ id: "silent", lab, seed: 1, steps, endsAt: 3, expect: expected }).problems;
}

describe("Redlock with two of five servers silent", () => {
  it("asks in parallel, and so loses one timeout of 50 ms", () => {
    expect(broken(10 * SECOND, [{ type: "believes", client: A, within: [1.05, 1.06] }])).toEqual([]);
  });
  it("does not treat a majority as holding the lock when no validity time is left", () => {
    expect(
      broken(50 * MS, [
        { type: "variable-set", client: A, name: "granted", value: "3/5", within: [1, 1.1] },
        { type: "never-believes", client: A },
      ]),
    ).toEqual([]);
  });
});

/** The token lock uses the commands that its server's release has. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import { A, at, labOf, N1, seconds, who } from "../../cases/parts.ts";
import { runLabCase } from "../../../verify/lab-case.ts";

describe.each([
  ["8.8.0", ["SET", "SET", "DELEX"]],
  ["7.0.15", ["SET", "EVAL", "EVAL"]],
])("the token lock on Redis %s", (release, commands) => {
  const params = { ttl: 3 * SECOND, work: seconds(3.5), beatEvery: 2 * SECOND };
  const lab = labOf("redis-token", "published", [who(0)], params, { servers: 1, setup: { release } });
  const story = { id: "release", lab, seed: 1, steps: [], endsAt: 5 };
  it(`is acquired, renewed and released by ${commands.join(", ")}`, () => {
    const sent: (string | undefined)[] = [];
    const { problems } = runLabCase(
      { ...story, expect: [{ type: "loses", client: A, within: [3.5, 3.6] }] },
      (traced) => {
        const { event } = traced;
        if (event.type === "redis-command") sent.push(event.args[0]);
      },
    );
    expect([problems, sent]).toEqual([[], commands]);
  });
  it("ends at its expiry, also when the server is paused and cannot delete the key", () => {
    const steps = [at(1, { type: "pause", process: N1 })];
    expect(runLabCase({ ...story, steps, expect: [{ type: "loses", client: A, within: [3, 3.1] }] }).problems).toEqual(
      [],
    );
  });
  it("is detected as lost at the next renewal", () => {
    const steps = [at(1, { type: "clock", process: N1, driftPpm: 0, jumpUs: 60 * SECOND })];
    expect(runLabCase({ ...story, steps, expect: [{ type: "stops", client: A, within: [2, 2.1] }] }).problems).toEqual(
      [],
    );
  });
});

/** Checks that a mistake in a story is reported instead of passing silently, and that the documented example passes. */
import { describe, expect, it } from "vitest";
import { runLabCase } from "../verify/lab-case.ts";
import { LAB_CASES } from "./all-cases.ts";
import { releaseOf } from "./config.ts";
import { A, at, B, doing, fairLab, labOf, N2, who } from "./cases/parts.ts";
import { checkCase } from "./case-check.ts";
import type { LabCase } from "./case.ts";

const MINE: LabCase = {
  id: "my-pause",
  lab: fairLab("published", [who(0), who(1)]),
  seed: 1,
  steps: [at(3, { type: "pause", process: A }), at(25, { type: "resume", process: A })],
  endsAt: 40,
  expect: [{ type: "overlap", clients: [A, B], from: [15, 17] }],
};
const NOBODY = "c9" as typeof A;

describe("a lab's setup", () => {
  const oldLeader = (setup: object): LabCase => {
    const story = LAB_CASES.find(({ id }) => id === "old-leader-3.4") as LabCase;
    return { ...story, lab: { ...story.lab, setup } };
  };

  it("selects the release by its older name, compat", () => {
    expect(runLabCase(oldLeader({ compat: "3.4" })).problems).toEqual([]);
    expect(runLabCase(oldLeader({ compat: "3.5" })).problems).not.toEqual([]);
    expect(releaseOf(labOf("etcd-mutex", "3.4", [who(0)], {}, { setup: { compat: "3.5" } }))).toBe("3.7.4");
    expect(() => runLabCase(oldLeader({ compat: "3.3" }))).toThrow("release is 3.3, and may be");
  });

  it("names an unknown field, also among the parameters and clients", () => {
    expect(() => runLabCase(oldLeader({ relase: "3.4.23" }))).toThrow("there is no field setup.relase");
    const withClient = (client: object): LabCase => ({
      ...MINE,
      lab: fairLab("published", [{ startAt: 0, ...client }]),
    });
    expect(() => runLabCase(withClient({ params: { tll: 1 } }))).toThrow("there is no field clients[0].params.tll");
    expect(() => runLabCase(withClient({ start: 1 }))).toThrow("there is no field clients[0].start");
  });
});

describe("a story", () => {
  it("from the README passes", () => {
    expect(runLabCase(MINE).problems).toEqual([]);
  });
  it("may expect progress, or its violation", () => {
    const stuck = LAB_CASES.find(({ id }) => id === "disconnected-no-rewatch") as LabCase;
    const healed = { ...stuck, steps: [...stuck.steps, at(4, { type: "restart", process: N2 })] };
    expect(runLabCase({ ...healed, expect: [{ type: "no-progress", seconds: 30 }] }).problems).toEqual([]);
    expect(runLabCase({ ...healed, expect: [{ type: "progress", seconds: 30 }] }).problems).toEqual([
      "c2 waited longer than 30 s",
    ]);
    expect(runLabCase({ ...MINE, expect: [{ type: "progress", seconds: 30 }] }).problems).toEqual([]);
  });
  it("in this repository has no lint errors", () => {
    expect(LAB_CASES.flatMap((story) => checkCase(story).wrong.map((line) => [story.id, line]))).toEqual([]);
  });

  const cases: readonly (readonly [string, Partial<LabCase>, string])[] = [
    ["work in seconds", { lab: fairLab("published", [who(0, { work: 20 }), who(1)]) }, "work is 20 µs"],
    ["a client that comes after the end", { lab: fairLab("published", [who(0), who(50)]) }, "c2 starts at 50 s"],
    [
      "a message that nobody sends",
      { steps: [doing(3, { do: "drop", message: { from: A, request: "Lock/Lock" } })] },
      "c1 sent no request that matches Lock/Lock",
    ],
    [
      "an answer that nobody gets",
      { steps: [doing(3, { do: "delay", message: { from: A, request: "KV/Compact", answer: true }, until: 9 })] },
      "no answer to KV/Compact came to c1",
    ],
    [
      "a message that is kept until before it is sent",
      { steps: [doing(3, { do: "delay", message: { from: A, request: "KV/DeleteRange" }, until: 2 })] },
      "delayed until 2 s, which is past",
    ],
    ["words about nobody", { expect: [{ type: "never-believes", client: NOBODY }] }, "there is no c9"],
    ["a step after the end", { steps: [at(50, { type: "pause", process: A })] }, "a step at 50 s comes after the end"],
  ];
  it.each(cases)("with %s is reported", (_what, part, message) => {
    const { problems } = runLabCase({ ...MINE, steps: [], expect: [], ...part });
    expect(problems).toHaveLength(1);
    expect(problems[0]).toContain(message);
  });
  it("whose end is in microseconds, or that waits for an unknown step, is not run", () => {
    expect(() => runLabCase({ ...MINE, endsAt: 40_000_000 })).toThrow("endsAt is 40000000 s");
    const steps = [{ when: { step: "wrok", client: A, from: 0 }, action: MINE.steps[0]!.action }];
    expect(() => runLabCase({ ...MINE, steps })).toThrow("the program of c1 has no step wrok");
  });
});

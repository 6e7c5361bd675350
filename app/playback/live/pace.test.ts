import { describe, expect, it } from "vitest";
import { type Flight, type MemberView, type MessageId, type ProcessId, TIMINGS } from "../../../engine/index.ts";
import { EMPTY_MIRROR } from "../../shared/view/mirror.ts";
import { frameDelay, isIdleBetween, stackFrameDelay } from "./pace.ts";

const flight = (id: MessageId, part: Partial<Flight>): Flight =>
  ({ id, kind: "heartbeat", lost: null, arrivesAt: 200, heldAt: null, ...part }) as Flight;
const view = (...parts: readonly Partial<Flight>[]) => ({
  at: 100,
  members: new Map<ProcessId, MemberView>(),
  flights: new Map(parts.map((part, i) => [i, flight(i, part)])),
});

describe("the delay between two frames", () => {
  it("is zero during activity or at high speed", () => {
    expect(frameDelay(view({}, { kind: "vote-request" }), 0.1)).toBe(0);
    expect(frameDelay(view({ lost: "loss" }), 0.1)).toBe(0);
    expect(frameDelay(view(), 1)).toBe(0);
    expect(frameDelay(view(), "max")).toBe(0);
    expect(frameDelay({ ...view(), at: 0 }, 0.1)).toBe(0); // nobody waits for the first moment
  });
  it("is longer for heartbeats, and longest when no messages are in flight", () => {
    const [routine, still] = [frameDelay(view({}), 0.1), frameDelay(view(), 0.1)];
    expect(routine).toBeGreaterThan(0);
    expect(still).toBeGreaterThan(routine);
    expect(frameDelay(view({ kind: "append", heldAt: 50 }, { kind: "append", arrivesAt: null }), 0.1)).toBe(still);
  });
  it("ends when a timer fires, so that the timer's effects are drawn from their start", () => {
    const timer = { kind: "election", setAt: 0, firesAt: 1_100 };
    const members = new Map([["n1" as ProcessId, { timer } as MemberView]]);
    expect(frameDelay({ ...view(), members }, 0.1)).toBe(10);
  });
});

it("the whole stack draws most often in slow motion, and least often while heartbeats arrive", () => {
  const members = new Map([["n1" as ProcessId, { timer: { kind: "election", setAt: 0 } } as MemberView]]);
  const [slowed, draining, steady] = [
    stackFrameDelay({ timing: TIMINGS.etcd, members, at: 90_000 }, true),
    stackFrameDelay({ timing: TIMINGS.etcd, members, at: 300_000 }, false),
    stackFrameDelay({ timing: TIMINGS.etcd, members, at: 90_000 }, false),
  ];
  expect(slowed).toBeLessThan(draining);
  expect(draining).toBeLessThan(steady);
});

describe("an idle cluster", () => {
  const members = (part: object) => new Map([["n1" as ProcessId, { commit: 1, timer: null, ...part } as MemberView]]);
  const before = { ...EMPTY_MIRROR, members: members({}) };
  it("changes only its timers and heartbeats", () => {
    expect(isIdleBetween(before, { ...before, ...view({}), n: 5, members: members({ timer: { firesAt: 9 } }) })).toBe(
      true,
    );
  });
  it.each([
    ["a vote request", { flights: view({ kind: "vote-request" }).flights }],
    ["a commit", { members: members({ commit: 2 }) }],
    ["a partition", { cuts: new Set(["n1>n2"]) }],
    ["a tenth of a second", { at: 100_000 }],
    ["a step back", { at: -1 }],
  ])("is redrawn after %s", (_, change) => expect(isIdleBetween(before, { ...before, ...change })).toBe(false));
});

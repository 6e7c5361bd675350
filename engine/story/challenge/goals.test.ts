import { expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { A, at, B, labOf, LONG, who } from "../../labs/cases/parts.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import { recordReplay } from "../record-replay.ts";
import { paused } from "../scripts/facts.ts";
import { labPlot } from "../scripts/locks/parts.ts";
import type { BreakChallenge, Goal } from "./challenge.ts";
import { goalTimes } from "./goals.ts";

const plot = labPlot(labOf("redis-token", "published", [who(0), who(0.5)], LONG, { servers: 1 }), 6, [
  at(1, { type: "pause", process: A }),
  at(2, { type: "resume", process: A }),
  at(3, { type: "pause", process: B }),
]);
const replay = recordReplay(ALL_SYSTEMS, plot);
const EARLY: Goal = { text: ["A is paused", ""], when: paused(A) };
const LATE: Goal = { text: ["B is paused", ""], when: paused(B) };

const challengeOf = (...goals: readonly Goal[]) => ({ plot, goals }) as BreakChallenge;
const secondsOf = (...goals: readonly Goal[]) => goalTimes(challengeOf(...goals), replay).map((time) => time / SECOND);

it("goals count only in their order", () => {
  expect(secondsOf(EARLY, LATE)).toEqual([1, 3]);
  expect(secondsOf(LATE, EARLY)).toEqual([3]);
});

it("a goal counts only from its earliest time", () => {
  expect(secondsOf({ ...EARLY, from: 2.5 })).toEqual([]);
});

it("a goal must hold for its whole duration, before the run ends", () => {
  expect(secondsOf({ ...EARLY, for: 0.5 })).toEqual([1.5]);
  expect(secondsOf({ ...EARLY, for: 1.5 })).toEqual([]);
  expect(secondsOf({ ...LATE, for: 4 })).toEqual([]);
});

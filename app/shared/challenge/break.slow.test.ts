/** Every "Break it" challenge is solved by its solution, and neither by doing nothing nor by a plausible wrong attempt. */
import { describe, expect, it } from "vitest";
import { actionsOf, type BreakChallenge, costOf, goalTimes, type Move } from "../../../engine/api/challenge.ts";
import { courseOf } from "../../../engine/api/catalogue.ts";
import { activeLeader, holdsAt, instantsOf, lostWriteAt } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { minimize } from "../../../engine/verify/minimize.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { challengesOf } from "./testing.ts";

const CHALLENGES = challengesOf("break");

/** `0.1 crash n1; 0.2 reconnect` */
const movesIn = (text: string): Move[] =>
  text.split("; ").map((move) => {
    const [at, name = "", on] = move.split(" ");
    return { at: Number(at), do: name, on };
  });

function runOf(challenge: BreakChallenge, moves: readonly Move[], plot = challenge.plot) {
  const actions = actionsOf(challenge, moves);
  if (!Array.isArray(actions)) throw new Error(JSON.stringify(actions));
  const replay = replayOf(plot, actions);
  return {
    replay,
    cost: costOf(challenge, actions),
    isSolved: goalTimes(challenge, replay).length === challenge.goals.length,
  };
}

/** A wrong attempt, the number of goals that it reaches, and a solution that differs from the file's. */
const ATTEMPTS: Record<string, readonly [wrong: string, goals: number, other: string]> = {
  leaderless: ["0.1 crash n5; 0.6 crash n1", 1, "1 isolate n5; 1.1 crash n2; 1.2 isolate n4"],
  "lose-a-write": [
    "0.1 write n1; 0.4 crash n1; 0.8 time-out n3",
    1,
    "0 isolate n2; 0.2 write n1; 0.5 crash n1; 1 reconnect; 1 time-out n2",
  ],
  "two-leaders": [
    "0.01 isolate n3; 0.4 reconnect; 0.4 isolate n1; 0.4 crash n2; 0.4 restart n2; 0.4 time-out n3",
    1,
    "0.01 crash n3; 0.21 isolate n1; 0.21 crash n2; 0.21 restart n2; 0.21 restart n3; 0.212 time-out n3",
  ],
  "stage-figure-8": [
    "0.4 isolate n1; 0.4 write n1; 1 reconnect; 1 crash n2; 2 crash n1; 2 restart n2",
    1,
    "0.1 isolate n1; 0.1 write n1; 0.5 isolate n2; 0.5 write n2; 0.6 crash n2; 0.7 reconnect; 2 crash n1; 2.1 restart n2",
  ],
  "read-too-early": [
    "0.3 write n1; 0.6 isolate n1; 0.6 read n1; 1.5 read n2",
    1,
    "0.3 isolate n3; 0.3 write n1; 0.41 reconnect; 0.41 isolate n1; 0.5 crash n1; 0.73 read n2",
  ],
  "old-value": ["1 isolate n3; 1 put n1; 2 get n3", 1, "1 isolate n2; 2 put n3; 5 get-local n2"],
  "outlive-the-ttl": ["9 crash n1; 9 crash n2", 1, "4 isolate n1; 6.5 reconnect; 13 crash n3"],
  "lose-an-update": ["1 isolate c1; 15 reconnect", 1, "2.5 pause c1; 8 resume c1"],
  "fencing-gap": ["1 pause c1; 15 resume c1", 1, "2 pause c1; 8 resume c1"],
  "redisson-two-holders": ["5 crash n1", 1, "0 isolate n1; 12 crash n1"],
  "two-pods": ["5 isolate c1; 5 set-clock c2", 1, "3 slow-clock c1; 6 isolate c1"],
};

describe.each([...CHALLENGES])("%s", (id, challenge) => {
  const [wrong, goals, other] = ATTEMPTS[id]!;

  it("is solved by its solution, in which the shrinker finds no fault to spare", () => {
    const { replay, isSolved, cost } = runOf(challenge, challenge.solution!);
    expect([isSolved, replay.userActions.length, replay.leftOut]).toEqual([true, challenge.solution!.length, []]);
    const shrunk = minimize(
      challenge.solution!,
      (moves) => runOf(challenge, moves).isSolved,
      (moves, from, to) => moves.filter((_, i) => i < from || i >= to),
    );
    expect(runOf(challenge, shrunk).cost).toBe(cost);
  });

  it("is solved in another way too", () => {
    expect(runOf(challenge, movesIn(other)).isSolved).toBe(true);
  });

  it("is not solved by doing nothing, or by a plausible wrong attempt", () => {
    expect(runOf(challenge, []).isSolved).toBe(false);
    expect(goalTimes(challenge, runOf(challenge, movesIn(wrong)).replay)).toHaveLength(goals);
  });
});

it.each([...CHALLENGES].filter(([, { isRuleOff }]) => isRuleOff))(
  "%s breaks an invariant, and is not solved with its rule on",
  (_, challenge) => {
    const { plot, solution = [] } = challenge;
    expect(runOf(challenge, solution).replay.broken).toBeDefined();
    expect(runOf(challenge, solution, { ...plot, steps: plot.steps.slice(1) }).isSolved).toBe(false);
  },
);

describe("a lost write is replaced in a log", () => {
  const afterFirstGoal = (challenge: BreakChallenge, moves: string) =>
    (goalTimes(challenge, runOf(challenge, movesIn(moves)).replay)[0]! + 1) / 1e6;

  function copiesAfter(challenge: BreakChallenge, moves: readonly Move[]) {
    const { replay } = runOf(challenge, moves);
    const at = goalTimes(challenge, replay)[challenge.goals.length - 1]!;
    const { write, other } = lostWriteAt(replay, at)!;
    const countOf = (which: { entry: string; term?: number }) =>
      [0, 1, 2, 3].find((count) => holdsAt({ is: "copies", ...which, count }, replay, at));
    return { write: countOf({ entry: write.label }), rival: countOf({ entry: other.label, term: other.term }) };
  }

  it.each(["lose-a-write", "stage-figure-8"])("by the solution of %s", (id) => {
    expect(copiesAfter(CHALLENGES.get(id)!, CHALLENGES.get(id)!.solution!)).toEqual({ write: 1, rival: 2 });
  });

  it.each([0, 0.1, 0.3, 0.9])("by the hints of lose-a-write, from %d s", (from) => {
    const challenge = CHALLENGES.get("lose-a-write")!;
    const first = `${from} isolate n3; ${from} write n1`;
    const at = afterFirstGoal(challenge, first);
    expect(copiesAfter(challenge, movesIn(`${first}; ${at} reconnect; ${at} isolate n1; ${at} time-out n3`))).toEqual({
      write: 1,
      rival: 2,
    });
  });

  it.each([0, 0.1, 0.3, 0.9])("by the hints of stage-figure-8, from %d s", (from) => {
    const challenge = CHALLENGES.get("stage-figure-8")!;
    const first = `${from} isolate n1; ${from} write n1`;
    const { replay } = runOf(challenge, movesIn(first));
    const elected = instantsOf(replay).find((one) => (activeLeader(replay, one)?.term ?? 0) > 1)!;
    const { id } = activeLeader(replay, elected)!;
    const second = [
      first,
      ...["reconnect", `isolate ${id}`, `write ${id}`].map((move) => `${elected / 1e6} ${move}`),
    ].join("; ");
    const at = afterFirstGoal(challenge, second);
    expect(copiesAfter(challenge, movesIn(`${second}; ${at} reconnect; ${at} isolate n1`))).toEqual({
      write: 1,
      rival: 2,
    });
  });
});

it("the challenges before the story on PreVote follow the paper's rules", () => {
  const steps = courseOf(NARRATED_STORIES).map(({ id }) => id);
  const early = [...CHALLENGES].filter(([id]) => steps.indexOf(`challenge=${id}`) < steps.indexOf("pre-vote"));
  expect(early).toHaveLength(4);
  for (const [, { plot }] of early)
    expect(plot.spec.config).toMatchObject({ preVote: false, checkQuorum: false, timerRule: "paper" });
});

it.each([
  ["old-value", "mode", "day"],
  ["outlive-the-ttl", "worker", "up"],
])("no first move spoils the set-up of %s", (id, key, value) => {
  for (const member of ["n1", "n2", "n3"]) {
    const { replay } = runOf(CHALLENGES.get(id)!, movesIn(`0 isolate ${member}`));
    expect(holdsAt({ is: "key", key, value }, replay, 0)).toBe(true);
  }
});

it("a read is not stale because two concurrent writes took effect in the other order", () => {
  const challenge = CHALLENGES.get("read-too-early")!;
  const { replay } = runOf(challenge, movesIn("0.3 write n2; 0.31 write n1; 0.7 read n1"));
  expect(replay.account.requests.map(({ value }) => value)).toEqual(["x=1", "x=2", "x=1"]);
  expect(holdsAt({ is: "stale-read" }, replay, replay.endsAt)).toBe(false);
});

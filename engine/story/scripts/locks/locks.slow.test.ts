/** Tests the lock stories after user actions. `scripts.slow.test.ts` tests their unmodified runs. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import { A, B, C, N1, N2 } from "../../../labs/cases/parts.ts";
import { ALL_SYSTEMS } from "../../../run/systems.ts";
import type { Command } from "../../../bus/command.ts";
import { layOut } from "../../chapter.ts";
import { type Fact, firstAt, not } from "../../facts.ts";
import { unrecordedIn } from "../../../../e2e/fixtures/unrecorded.ts";
import { recordReplay } from "../../record-replay.ts";
import type { ScriptedStory } from "../../story.ts";
import { FAILURE_DETECTION } from "./failure-detection.ts";
import { FAIR_LOCK } from "./fair-lock.ts";
import { JOB_ELECTION } from "./job-election.ts";
import { called, wronglyBelieves, sees } from "./parts.ts";
import { REDIS_LOCK } from "./redis-lock.ts";
import { THUNDERING_HERD } from "./thundering-herd.ts";
import { VERSION_COLUMN } from "./version-column.ts";

/** Returns the narration of a run with one user command every 2 s, starting at 4 s. */
function narrate(story: ScriptedStory, ...commands: Command[]) {
  const own = commands.map((command, i) => ({ at: (4 + 2 * i) * SECOND, command }));
  const { waits, missed, scenes } = layOut(story.script, 0, recordReplay(ALL_SYSTEMS, story, own));
  return { waits, missed, said: scenes.flatMap(({ title, text }) => [title[0], text[0]]).join(" ") };
}

describe("a user", () => {
  it("gets two leaders by pausing A, but not by crashing it", () => {
    expect(narrate(JOB_ELECTION, { type: "pause", process: A })).toMatchObject({ waits: false, missed: [] });
    expect(narrate(JOB_ELECTION, { type: "crash", process: A })).toMatchObject({
      waits: true,
      said: expect.stringContaining("You crashed A."),
    });
  });

  it("if the replica catches up first, the narration says that the lock survives the primary's crash", () => {
    const { missed, said } = narrate(REDIS_LOCK, { type: "heal" }, { type: "crash", process: N1 });
    expect(missed).toEqual([3, 4]);
    expect(said).toContain("n2 becomes the primary. It knows that the lock is A’s.");
  });

  it("the narration mentions no votes for servers without elections", () => {
    const { said } = narrate(REDIS_LOCK, { type: "crash", process: N2 });
    expect(said).toContain("n1 is the primary.");
    expect(said).not.toMatch(/vote|majority/);
  });
});

it.each<[string, ScriptedStory, Fact[]]>([
  [
    "a line",
    FAIR_LOCK,
    [
      { is: "served", order: [A, C] },
      { is: "watches", who: C, whom: A },
      { is: "woken", count: 3 },
      { is: "numbered", who: B, order: 2 },
      called(A, "put", 2),
    ],
  ],
  [
    "a replica",
    REDIS_LOCK,
    [
      { is: "kept", who: A, on: [N1, N2] },
      { is: "primary", who: N2 },
      { is: "renewed", who: A },
      { is: "unreachable", who: A },
    ],
  ],
  ["a list", FAILURE_DETECTION, [sees(C, A), wronglyBelieves(B), { is: "renewed", who: A }]],
  ["a count", VERSION_COLUMN, [{ is: "row", value: "2", version: 2 }, wronglyBelieves(B)]],
])("facts that are false for %s are never found", (_, story, facts) => {
  const replay = recordReplay(ALL_SYSTEMS, story);
  expect(facts.flatMap((fact) => unrecordedIn(fact, replay))).toEqual([]);
  expect(facts.filter((fact) => firstAt(fact, replay, 0) !== null)).toEqual([]);
});

it("the replay of fifty programs stays small, and its omissions are known", () => {
  const replay = recordReplay(ALL_SYSTEMS, THUNDERING_HERD);
  expect(JSON.stringify(replay).length).toBeLessThan(300_000);
  expect(unrecordedIn(not(called(A, "create")), replay)).toEqual([called(A, "create")]);
});

it("an overlap cannot be claimed or denied where there is no lock", () => {
  expect(unrecordedIn({ is: "overlapped" }, recordReplay(ALL_SYSTEMS, VERSION_COLUMN))).toHaveLength(1);
});

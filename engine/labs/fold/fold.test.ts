import { describe, expect, it } from "vitest";
import { present } from "../../base/assert.ts";
import { SECOND } from "../../base/units.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { caseNamed } from "../../story/cases.ts";
import type { CaseOutcome } from "../../story/outcome/outcome.ts";
import { outcomeOf } from "../../story/outcome/run.ts";
import { applyPart } from "../../trace/part.ts";
import { runLabCase } from "../../verify/lab-case.ts";
import { LAB_CASES } from "../all-cases.ts";
import type { LabCase } from "../case.ts";
import { LabFold } from "./fold.ts";

function storyOf(id: string): LabCase {
  return present(
    LAB_CASES.find((each) => each.id === id),
    id,
  );
}

function primariesIn(id: string): readonly (readonly [string, number, number | null])[] {
  const { spans } = (outcomeOf(caseNamed(id), replayOf) as CaseOutcome).account;
  const seconds = (at: number): number => Math.round(at / SECOND);
  return spans.flatMap(({ kind, process, from, to }) =>
    kind === "primary" ? [[process, seconds(from), to === null ? null : seconds(to)] as const] : [],
  );
}

describe("primary spans", () => {
  it("end when the primary crashes, and start again with the promoted replica", () => {
    const story = primariesIn("failover-forgets");
    expect(story.map(([server]) => server)).toEqual(["n1", "n2"]);
    expect(story[0]?.[2]).toBe(2); // it crashed after 1.5 s
    expect(story[1]?.[2]).toBeNull();
  });
  it("are absent for standalone servers, although each of them accepts writes", () => {
    expect(primariesIn("redlock-at-once")).toEqual([]);
    expect(runLabCase(storyOf("redlock-at-once")).view.primaries).toEqual(["n1", "n2", "n3", "n4", "n5"]);
  });
  it("are absent where members elect a leader", () => {
    expect(primariesIn("holder-dies-fair")).toEqual([]);
  });
});

describe("view deltas", () => {
  it.each(["pause-fenced-write", "failover-forgets", "waiter-dies-zookeeper-published"])(
    "add up to the full view: %s",
    (id) => {
      const story = storyOf(id);
      const fold = new LabFold(story.lab);
      let view = fold.keyframe().fields;
      let clientRowsSent = 0;
      let deltaCount = 0;
      runLabCase(story, (event) => {
        fold.add(event);
        const delta = fold.delta();
        if (delta === null) return;
        deltaCount += 1;
        clientRowsSent += delta.rows?.clients?.length ?? 0;
        view = applyPart(view, delta, false);
      });
      expect(view).toEqual(fold.view());
      // An event changes one client. Including every client in each delta would far exceed this bound.
      expect(clientRowsSent).toBeLessThan((deltaCount * story.lab.clients.length) / 2);
    },
  );

  it("start with the full view", () => {
    const story = storyOf("pause-fenced-write");
    expect(new LabFold(story.lab).delta()).toEqual(new LabFold(story.lab).keyframe());
  });
});

import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { headless } from "../../e2e/fixtures/gateway/test-session.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { nameIn } from "../trace/account.ts";
import { type AnnotatedRun, recordedPlot, withTimes } from "./annotation.ts";
import { fromFirstFault } from "./first-fault.ts";
import { ownStory } from "./own-story.ts";
import { recordReplay } from "./record-replay.ts";

/** A takes a lock, B takes it 4 s later, and then A unlocks. */
async function blindUnlock(faults: string) {
  const test = await headless(faults);
  await test.tryLock(1, "job", 2);
  await test.pass(4_000);
  await test.tryLock(2, "job", 60);
  await test.ask(1, "KV/DeleteRange", { key: "job" });
  await test.pass(200);
  const { spec, commands, at } = test.run.record;
  return { spec, commands, at };
}

function opened(run: AnnotatedRun) {
  const annotation = withTimes({ ...run, story: fromFirstFault(run) });
  const plot = recordedPlot(run, annotation);
  const replay = recordReplay(ALL_SYSTEMS, plot);
  return {
    annotation,
    replay,
    headings: ownStory(plot, annotation, replay).script.scenes.map(({ title }) => title[0]),
  };
}

describe("a run that is opened at its first fault", () => {
  it("starts just before it, with scenes that lead to the lost lock", async () => {
    const run = await blindUnlock("when a client holds the lock for 1s, pause the holder for 2s");
    const { annotation, replay, headings } = opened(run);
    const pausedAt = run.commands.find(({ command }) => command.type === "pause")!.at / SECOND;
    expect(annotation.poster).toBe(pausedAt);
    expect(annotation.start).toBeCloseTo(pausedAt - 0.3);
    expect(headings).toEqual([
      "The run starts.",
      "A is paused.",
      "A lost job: its lease expired.",
      "A resumes.",
      "B acquired job.",
      "B lost job: A deleted B's key.",
      "The run ends.",
    ]);
    expect(
      replay.account.holds.flatMap(({ client, ending, isLease }) =>
        isLease ? [] : [[nameIn(replay.account, client ?? ""), ending]],
      ),
    ).toEqual([
      ["A", "expired"],
      ["B", "deleted"],
    ]);
  });

  it.each([
    ["when A calls DeleteRange, drop the reply", "The reply to A’s DeleteRange request is lost."],
    ["when A calls DeleteRange, delay the request by 100ms", "A’s DeleteRange request is delayed."],
  ])("counts the fault of one call: %s", async (fault, heading) => {
    const { annotation, headings } = opened(await blindUnlock(fault));
    expect(annotation.end - annotation.start).toBeLessThan(1);
    expect(headings).toContain(heading);
  });

  it("plays from the start if it has no fault, and keeps its own story if it has one", async () => {
    const run = await blindUnlock("");
    expect(fromFirstFault(run)).toEqual({});
    const crash = { n: 0, at: SECOND, command: { type: "heal" } } as const;
    expect(fromFirstFault({ ...run, commands: [crash], story: { start: 2 } })).toEqual({ start: 2 });
  });
});

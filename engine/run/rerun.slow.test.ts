import { describe, expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { MS, SECOND } from "../base/units.ts";
import { LAB_CASES } from "../labs/all-cases.ts";
import type { ProcessId } from "../bus/command.ts";
import { recordOf } from "../story/record.ts";
import { DEFAULT_CONFIG, type RunSpec } from "./config.ts";
import { markMessages } from "./marks.ts";
import { rerunCommands, type TimedCommand } from "./rerun.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

const N1 = "n1" as ProcessId;

function withLatency(ms: number): RunSpec {
  const network = { ...DEFAULT_CONFIG.network, latencyMin: ms * MS, latencyMax: ms * MS };
  return { seed: 7, config: { ...DEFAULT_CONFIG, members: 3, network } };
}

const SPEC = withLatency(8);

function rerunWith(spec: RunSpec, commands: readonly TimedCommand[]) {
  return present(rerunCommands(ALL_SYSTEMS, { spec, commands, at: SECOND, eventsMax: 100_000 }), "a short run");
}

/** Drops one heartbeat in flight, and holds, duplicates and releases another. */
async function runWithFaults(): Promise<Run> {
  const run = new Run(SPEC);
  await run.advance(500 * MS);
  const beats = () => (run.keyframe().flights ?? []).filter(({ kind }) => kind === "heartbeat").map(({ id }) => id);
  while (beats().length < 2) await run.step("message");
  const [one = 0, other = 0] = beats();
  await run.advance(run.position.at + MS);
  run.command({ type: "drop", message: one });
  run.command({ type: "hold", message: other });
  await run.advance(800 * MS);
  run.command({ type: "duplicate", message: other });
  run.command({ type: "release", message: other });
  await run.advance(SECOND);
  expect(run.commands).toHaveLength(4);
  return run;
}

describe("commands rerun by time", () => {
  it("give the same record where nothing has changed, with marks and without", async () => {
    const { commands, position } = await runWithFaults();
    for (const commandList of [commands, markMessages(ALL_SYSTEMS, SPEC, commands)])
      expect(rerunWith(SPEC, commandList)).toStrictEqual({ commands, n: position.n, leftOut: [] });
  });

  it("give the same record for lock stories that drop and hold TCP segments", () => {
    const stories = LAB_CASES.filter(({ steps }) => steps.some(({ action }) => "message" in action));
    expect(stories.length).toBeGreaterThan(3);
    for (const { id } of stories) {
      const { spec, commands } = recordOf(id);
      expect({ id, ...rerunWith(spec, markMessages(ALL_SYSTEMS, spec, commands)) }).toMatchObject({
        id,
        commands,
        leftOut: [],
      });
    }
  }, 60_000);

  it.each([
    ["would have arrived by then", 2, -1],
    ["is sent later", 12, 1],
  ])("match the same message when it %s", async (_, latency, sign) => {
    const marked = markMessages(ALL_SYSTEMS, SPEC, (await runWithFaults()).commands);
    const spec = withLatency(latency);
    const { commands, n, leftOut } = rerunWith(spec, marked);
    expect(leftOut).toStrictEqual([]);
    expect(markMessages(ALL_SYSTEMS, spec, commands).map(({ mark }) => mark)).toStrictEqual(
      marked.map(({ mark }) => mark),
    );
    expect(commands.map(({ at }, i) => Math.sign(at - (marked[i]?.at ?? 0)))).toStrictEqual([sign, sign, 0, 0]);
    expect(new Run(spec, commands).replay(n, SECOND)).toBe(true);
  });

  it("do not trust an unmarked message id once the run has diverged", async () => {
    const { commands } = await runWithFaults();
    const rerunResult = rerunWith(
      SPEC,
      commands.map((recorded) => ({ ...recorded, n: recorded.n + 1 })),
    );
    expect(rerunResult).toMatchObject({ commands: [], leftOut: commands.map(() => ({ why: null })) });
  });

  it("borrow a lock story's marks when they have none", () => {
    const story = recordOf("missed-delete-published");
    const { spec, commands } = story;
    const rerunRequest = {
      spec,
      commands: commands.map(({ at, command }) => ({ at, command })),
      at: 0,
      eventsMax: 100_000,
    };
    expect(rerunCommands(ALL_SYSTEMS, rerunRequest)?.leftOut).toHaveLength(2);
    expect(rerunCommands(ALL_SYSTEMS, { ...rerunRequest, story })?.commands).toMatchObject(rerunRequest.commands);
  });

  it("skip and list those that are rejected or not found", () => {
    const mark = { from: N1, to: "n2" as ProcessId, kind: "TimeoutNow", after: 0, count: 1 };
    const { commands, leftOut } = rerunWith(SPEC, [
      { at: 100 * MS, command: { type: "drop", message: 1 }, mark },
      { at: 200 * MS, command: { type: "restart", process: N1 } },
      { at: 1_500 * MS, command: { type: "crash", process: N1 } },
    ]);
    expect(leftOut).toMatchObject([{ mark, why: null }, { why: { rule: "already-running" } }]);
    expect(commands).toMatchObject([{ at: 1_500 * MS, command: { type: "crash" } }]);
  });

  it("stop at the event limit", () => {
    expect(rerunCommands(ALL_SYSTEMS, { spec: SPEC, commands: [], at: 86_400 * SECOND, eventsMax: 1_000 })).toBeNull();
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type DebugResult, MS } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { EMPTY_MIRROR } from "../../playback/store/mirror.ts";
import { forgetRunState, patchRunState, type RunState } from "../../playback/store/run-state.ts";
import { byId, etcdMirror } from "../../playback/store/testing.ts";
import { paceOf, showSlowly } from "./slow-step.ts";

it.each<[string, number[], number[], number[]]>([
  ["evenly, if nothing happens in it", [], [], [100, 150, 200]],
  ["evenly, if all happens outside it", [50, 100], [200, 250], [100, 150, 200]],
  ["with no more time for a long wait than for 10 ms", [110], [], [100, 110, 200]],
  ["with as much time for a brief stage as for 5 ms", [102], [101], [100, 102, 200]],
  ["with one share for events at the same time", [110], [110], [100, 110, 200]],
])("a step from 100 to 200 ms is shown %s", (_, stages, notes, expected) => {
  const timed = (times: number[]) => times.map((ms) => ({ at: ms * MS }));
  const view = etcdMirror(
    { requests: byId({ id: "1", steps: timed(stages) } as never) },
    { notes: timed(notes) as never },
  );
  const timeAt = paceOf(100 * MS, 200 * MS, view);
  expect([0, 0.5, 1.5].map((fraction) => timeAt(fraction) / MS)).toEqual(expected);
});

describe("showing a step", () => {
  const RUN = "slow-step";
  const STEP = { from: { at: 0 }, to: { at: 80 * MS } } as DebugResult;

  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => {
    vi.useRealTimers();
    forgetRunState(RUN);
  });

  /** The player goes wherever it is sent, except that the user does `meanwhile`. */
  async function shown(step: DebugResult, { isHurried = false, meanwhile = {} } = {}) {
    const requests: object[] = [];
    const debug = async (request: { do: string; to: number }) => {
      requests.push(request);
      patchRunState(RUN, { view: { ...EMPTY_MIRROR, at: request.to }, ...meanwhile });
    };
    const player = { runId: RUN, debug, settle: async () => {} } as unknown as LivePlayback;
    const finished = showSlowly(player, step, () => isHurried);
    await vi.runAllTimersAsync();
    return { isComplete: await finished, requests };
  }

  it("takes two seconds, and ends at the step's end", async () => {
    const start = Date.now();
    const { isComplete, requests } = await shown(STEP);
    expect([isComplete, Date.now() - start, requests.length]).toEqual([true, 2_000, 81]);
    expect([requests[40], requests.at(-1)]).toEqual([
      { do: "replay", to: 40 * MS },
      { do: "return", to: STEP.to },
    ]);
  });

  it("skips to the end when the user is ahead", async () => {
    const requests = [{ do: "return", to: STEP.to }];
    expect(await shown(STEP, { isHurried: true })).toEqual({ isComplete: true, requests });
  });

  it("does nothing for a step that was not rewound", async () => {
    expect(await shown({ from: STEP.from, outcome: "done" })).toEqual({ isComplete: true, requests: [] });
  });

  it.each<[string, Partial<RunState>]>([
    ["plays", { playing: true }],
    ["moves the playhead", { view: { ...EMPTY_MIRROR, at: 1 } }],
    ["injects a fault", { revision: 1 }],
  ])("stops where it is when the user %s", async (_, meanwhile) => {
    expect(await shown(STEP, { meanwhile })).toEqual({ isComplete: false, requests: [{ do: "replay", to: 0 }] });
  });
});

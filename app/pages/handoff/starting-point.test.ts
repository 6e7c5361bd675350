import { expect, it } from "vitest";
import { SECOND } from "../../../engine/index.ts";
import { cluster, N1 } from "../../../engine/run/cases/case.ts";
import type { Playback } from "../../playback/playback.ts";
import { proposedSpan } from "../../playback/live/proposed-span.ts";
import { fromSandbox } from "./starting-point.ts";

/** In seconds. */
interface Given {
  readonly at: number;
  readonly head?: number;
  readonly crashAt?: number;
  readonly leader?: null;
  readonly believes?: readonly string[];
}

/** The election timeout is 150 ms. */
function playbackOf({ at, head = at, crashAt, leader, believes = [] }: Given): Playback {
  const times = crashAt === undefined ? [] : [crashAt * SECOND];
  const commands = times.map((time) => ({ at: time, command: { type: "crash", process: N1 } }));
  const end = head * SECOND;
  return {
    position: () => ({ at: at * SECOND, end, origin: 0 }),
    info: () => ({ view: {}, span: { from: 0, to: end }, proposed: proposedSpan(end, times) }),
    view: () => ({ leader: { id: leader === null ? null : "n2" }, lock: { believes }, violation: null }),
    recording: () => Promise.resolve({ spec: cluster(1, {}), commands, at: at * SECOND }),
  } as unknown as Playback;
}

it.each<[string, Given, [start: number, end: number, poster?: number]]>([
  ["after a fault's outcome", { at: 1.25, crashAt: 1 }, [0, 1.25, 1.25]],
  ["on two holders, just after a fault", { at: 1.125, crashAt: 1, believes: ["c1", "c2"] }, [0, 1.125, 1.125]],
  ["at the instant of a fault", { at: 1, crashAt: 1 }, [0, 1.6, 1]],
  ["during an election", { at: 1.25, crashAt: 1, leader: null }, [0, 1.6, 1.25]],
  ["long after the quorum was lost", { at: 5, crashAt: 1, leader: null }, [0, 5, 5]],
  ["before the run has begun", { at: 0, leader: null }, [0, 0.6]],
  ["back at the start", { at: 0, head: 9, crashAt: 1 }, [0, 9]],
  ["back at an earlier moment", { at: 3, head: 9, crashAt: 1 }, [0, 3, 3]],
  ["inside a long run's proposal", { at: 55, head: 100, crashAt: 50 }, [48, 55, 55]],
  ["after a long run's proposal", { at: 100, crashAt: 50 }, [48, 68]],
  ["before a long run's proposal", { at: 40, head: 100, crashAt: 50 }, [20, 40, 40]],
])("a story that is annotated %s", async (_, given, [start, end, poster]) => {
  const { story } = await fromSandbox(playbackOf(given));
  expect(story).toEqual({ origin: 0, show: "stack", start, end, poster });
});

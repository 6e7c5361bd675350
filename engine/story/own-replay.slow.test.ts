/** The replay of a user's own run has what the stage shows, however long the run is. */
import { expect, it } from "vitest";
import { inMicros } from "../base/units.ts";
import type { RunSpec } from "../run/config.ts";
import { atMs, cluster, crash, N1, N2, N3, N4, type StoryCommand, write } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { recordedPlot } from "./annotation.ts";
import { stepsOf } from "./cases.ts";
import { logOf, majorityOf, serversAt } from "./facts.ts";
import { recordingAt, recordReplay } from "./record-replay.ts";
import { LOG_COLUMNS_MAX, type Replay } from "./replay.ts";

function ownReplay(spec: RunSpec, commands: readonly StoryCommand[], end: number): Replay {
  const run = recordingAt(ALL_SYSTEMS, { spec, startsAt: 0, steps: stepsOf(commands), endsAt: end }, [], inMicros(end));
  return recordReplay(ALL_SYSTEMS, recordedPlot(run, { origin: 0, start: 0, end }));
}

it("keeps only the end of a long log, and the exact time of a fault after many writes", () => {
  const writes = Array.from({ length: 700 }, (_, i) => write(1_000 + 60 * i, `v${i}`, null));
  const replay = ownReplay(cluster(1), [...writes, crash(44_001, N2)], 45);
  const tails = replay.servers.flatMap(({ log }) => log.map(([, { cells }]) => cells.length));
  expect(Math.max(...tails)).toBe(LOG_COLUMNS_MAX);
  for (const server of serversAt(replay, inMicros(44))) {
    const { first, cells } = logOf(server, replay, inMicros(44));
    expect([first + cells.length - 1, cells.at(-1)?.label]).toEqual([server.commit, "v699"]);
  }
  expect(replay.servers[1]?.samples.find(([, { liveness }]) => liveness === "crashed")?.[0]).toBe(44_001_000);
});

it("shows a server only while it exists, and counts only voters towards the quorum", () => {
  const add = {
    type: "membership",
    member: N1,
    transition: "auto",
    steps: [{ operation: "add-voter", id: N4 }],
  } as const;
  const commands = [
    atMs(1_000, { type: "spawn", process: N4 }),
    atMs(2_000, add),
    atMs(3_000, { type: "retire", process: N3 }),
  ];
  const replay = ownReplay(cluster(1), commands, 4);
  const seen = [0.5, 1.5, 2.5, 3.5].map(inMicros).map((time) => [
    serversAt(replay, time)
      .map(({ id }) => id)
      .join(" "),
    majorityOf(replay, time),
  ]);
  expect(seen).toEqual([
    ["n1 n2 n3", 2],
    ["n1 n2 n3 n4", 2],
    ["n1 n2 n3 n4", 3],
    ["n1 n2 n4", 3],
  ]);
});

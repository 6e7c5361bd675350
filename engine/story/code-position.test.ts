/** What a story shows of a user's program. */
import { expect, it } from "vitest";
import { inMicros } from "../base/units.ts";
import { labRunConfig } from "../run/labs.ts";
import { C1 } from "../run/cases/case.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { Command } from "../bus/command.ts";
import { codePositionAt } from "./code-position.ts";
import { recordReplay } from "./record-replay.ts";
import type { Replay } from "./replay.ts";
import { labOfText, programOf } from "../guest/testing.ts";

/** The first line is line 3. */
const BODY = `const redis = new Redis();
while (!(await redis.set("job", me, "PX", 5000, "NX")))
  await sleep(50);
await critical(async () => {
  await sleep(1000);
  await counter.write(1);
});
await redis.del("job");
if (me === "C") throw new Error("late");`;

function replayOf(body: string, actions: readonly (readonly [seconds: number, Command])[] = []): Replay {
  const lab = labOfText(programOf(body, 'import Redis from "ioredis";'));
  const plot = { spec: { seed: 1, config: labRunConfig(lab) }, startsAt: lab.warmUp, steps: [], endsAt: 4 };
  return recordReplay(
    ALL_SYSTEMS,
    plot,
    actions.map(([seconds, command]) => ({ at: inMicros(seconds), command })),
  );
}

const plain = replayOf(BODY);

it.each([
  ["the holder while a rival polls", 0.5, undefined, { client: "A", line: 7, status: "running" }],
  ["a highlighted client that has not started", 0.01, "B", { client: "B", line: null }],
  ["a highlighted rival", 0.13, "B", { client: "B", line: 5 }],
  ["the counter's last user", 1.5, "file", { client: "A", line: 10, status: "finished" }],
  ["the line that threw", 4, "C", { client: "C", line: 11, status: "failed" }],
])("shows %s", (_, seconds, highlight, position) => {
  expect(codePositionAt(plain, inMicros(seconds), highlight)).toMatchObject(position);
});

it("keeps the line of a crash, and then follows a running client", () => {
  const replay = replayOf(BODY, [[0.5, { type: "crash", process: C1 }]]);
  expect(codePositionAt(replay, inMicros(1), "A")).toEqual({ client: "A", line: 7, status: "crashed" });
  expect(codePositionAt(replay, inMicros(1))).toMatchObject({ status: "running" });
});

it("says that the counter checks tokens only once it has received one", () => {
  const fencing = ({ fenced }: Replay) => fenced.map(([, isFenced]) => isFenced);
  expect(fencing(plain)).toEqual([false]);
  expect(fencing(replayOf(BODY.replace("write(1)", "write(1, 7)")))).toEqual([false, true]);
});

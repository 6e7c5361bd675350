import { expect, it } from "vitest";
import type { ProcessId } from "../../../../../engine/index.ts";
import { ScriptedRun } from "../../testing.ts";

it.each([
  ["before", 1.3],
  ["after", 2],
])("a paused member that crashes %s its fsync has ended shows the log that it restarts with", async (_, at) => {
  const run = await ScriptedRun.of(`run raft seed=7; at 1; slow-disk n1 0.5; write 1; at 1.2; pause n1; at ${at}`);
  const lastIndex = () => run.view.members.get("n1" as ProcessId)!.lastIndex;
  const received = lastIndex();
  for (const line of ["split n1", "crash n1"]) await run.do(line);
  const crashed = lastIndex();
  expect(crashed).toBe(at === 2 ? received : received - 1);
  for (const line of ["restart n1", `at ${at + 0.1}`]) await run.do(line);
  expect(lastIndex()).toBe(crashed);
});

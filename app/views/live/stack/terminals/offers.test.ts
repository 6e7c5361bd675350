import { expect, it } from "vitest";
import type { RunRecording } from "../../../../../engine/worker/protocol.ts";
import { ScriptedRun } from "../../../picture/testing.ts";
import { isUntouched } from "./offers.ts";

it("a link that has only a fault is not untouched", async () => {
  const { view, run, spec } = await ScriptedRun.of("run etcd; at 1; crash n1");
  const recording = { spec, commands: run.commands } as RunRecording;
  expect(isUntouched({ view, recording })).toBe(false);
});

it("a run is untouched until it has a command, a story or the steady writer", async () => {
  const { view } = await ScriptedRun.of("run etcd; at 1");
  const writing = await ScriptedRun.of("run etcd writer=on; at 1");
  const runs = [{ view }, { view, isEdited: true }, { view, story: "one-put" }, { view: writing.view }];
  expect(runs.map(isUntouched)).toEqual([true, false, false, false]);
});

import { expect, it } from "vitest";
import type { ProcessId } from "../../../engine/index.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { submission } from "./submit.ts";

it.each([
  [{ c1: "running", t2: "running" }, "c1"],
  [{ c1: "paused" }, "t2"],
  [{ c1: "crashed", t2: "paused", t3: "running" }, "t3"],
  [{ c1: "paused", t2: "paused", t3: "crashed", t4: "paused" }, "c1"],
])("with the terminals %j, a command is submitted to %s", (terminals, client) => {
  const clients = new Map(Object.entries(terminals).map(([id, liveness]) => [id, { liveness }]));
  expect(submission({ clients } as unknown as Mirror, "c1" as ProcessId, "get k")).toEqual({
    type: "console",
    client,
    input: { do: "submit", text: "get k" },
  });
});

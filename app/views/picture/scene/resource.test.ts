import { expect, it } from "vitest";
import { ScriptedRun } from "../testing.ts";
import { resourceContent } from "./resource.ts";

it.each([
  ["program=redis-token-published", "no tokens"],
  ["", "fenced"],
])("a resource with fencing beside %j says %j before the first write", async (program, words) => {
  const { resource, believed } = (await ScriptedRun.of(`run ${program} fenced=on; at 1`)).view.lab!;
  expect(resource?.writer).toBeNull();
  expect(resourceContent(resource!, believed, "en").fencing).toBe(words);
});

import { beforeAll, expect, it } from "vitest";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import { drawnSystemOf } from "../../by-system.ts";
import { ScriptedRun } from "../../testing.ts";
import { withLag } from "./lag.ts";

beforeAll(() => loadLang("en"));

/** The last entry of n2 that is not drawn as being only in memory. */
function drawnOnDisk({ view }: ScriptedRun) {
  const logs = drawnSystemOf(view).stack(view, languageOf("en")).lanes.logs(1, 12);
  const { cells } = withLag(logs.find(({ id }) => id === "n2")!, view, "en");
  return cells.findLast(({ stage }) => stage !== "received")?.index;
}

it.each([
  // The first fsync has ended, but the later entries wait for a second one.
  ["etcd-fair-mended", "at 1.5", 2],
  ["etcd-fair-mended", "pause n2; at 0.9", 1],
  ["etcd-fair-mended", "pause n2; at 3", 2],
  ["etcd-fair-mended", "pause n2; slow-disk n2 0.2; at 0.9", 2],
  ["zookeeper-mended", "pause n2; at 2.5", 6],
])("in %s after “%s”, the entries drawn on disk are those that survive a crash", async (program, script, index) => {
  const run = await ScriptedRun.of(`run program=${program}; at 0; slow-disk n2 1; at 0.5; cut n2 n1 n3; ${script}`);
  expect(drawnOnDisk(run)).toBe(index);
  for (const line of ["crash n2", "restart n2", "at 10"]) await run.do(line);
  expect(run.view.members.get(run.view.memberIds[1]!)?.lastIndex).toBe(index);
});

import { expect, it } from "vitest";
import { ScriptedRun } from "../../testing.ts";
import { LINE_HEIGHT, TERMINAL_FRAME } from "./faces.ts";
import { terminalLayout } from "./scene.ts";

/** The rows between the header and the prompt of a terminal that is asked to give way. */
async function rowsAfter(settings: string, ...script: string[]): Promise<number> {
  const { view } = await ScriptedRun.of([`run etcd services=off ${settings}`, "at 4", ...script].join("; "));
  const wishes = { isLow: true, hasPrompt: true };
  const { cards } = terminalLayout({ width: 1_320, height: 660 }, view, view.etcd!.console!, wishes);
  return Math.floor((cards[0]!.height - TERMINAL_FRAME.head - TERMINAL_FRAME.foot) / LINE_HEIGHT);
}

it("a terminal gives way while its latest output fits", async () => {
  expect(await rowsAfter("sites=2,2,1")).toBe(2);
  expect(await rowsAfter("members=5", "type put a 1", "at 5")).toBe(2);
});

it.each([
  ["the members' ids", "sites=2,2,1", "type put a 1", "at 5"],
  ["the ids and the cursor", "sites=2,2,1", "type member list -w table", "at 4"],
  ["a line that wraps", "members=5", `type put a ${"x".repeat(100)}`, "at 5"],
])("a terminal keeps room for %s", async (_what, settings, ...script) => {
  expect(await rowsAfter(settings, ...script)).toBeGreaterThan(2);
});

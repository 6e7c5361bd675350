import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { carriedEntries, flightTitle } from "./flight-labels.ts";

it.each([
  ["run raft; at 1; write x=1; at 1.001", /, A to n\d$/],
  ["run etcd services=off; at 3; type put a 1; at 3.0001", /, etcdctl to n\d$/],
])("a message's title calls its client by name: %s", async (script, title) => {
  await loadLang("en");
  const { view } = await ScriptedRun.of(script);
  const titles = Array.from(view.flights.values(), (flight) => flightTitle(languageOf("en"), flight, view));
  expect(titles).toContainEqual(expect.stringMatching(title));
});

it("an append lists its entries with their terms, and counts those that the view leaves out", async () => {
  await loadLang("en");
  const scripted = await ScriptedRun.of("run raft members=3 initialLogs=[[1,1,2,2,2,2,2,2,2,3],[1],[1]]; at 0.001");
  await scripted.do("time-out n1");
  const longest = () => [...scripted.view.flights.values()].find(({ entryCount }) => entryCount > 8);
  while (longest() === undefined && scripted.view.at < 300_000) await scripted.advance(scripted.view.at + 2_000);
  const lines = carriedEntries(languageOf("en"), longest()!);
  expect([...lines.slice(0, 2), lines.at(-1)]).toEqual(["term 1, index 2", "term 2, index 3", "and 2 more"]);
});

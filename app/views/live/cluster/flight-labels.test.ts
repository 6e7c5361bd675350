import { expect, it } from "vitest";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { ScriptedRun } from "../../stage/stack/testing.ts";
import { flightTitle } from "./flight-labels.ts";

it.each([
  ["run raft; at 1; write x=1; at 1.001", /, A to n\d$/],
  ["run etcd services=off; at 3; type put a 1; at 3.0001", /, etcdctl to n\d$/],
])("a message's title calls its client by name: %s", async (script, title) => {
  await loadLang("en");
  const { view } = await ScriptedRun.of(script);
  const titles = Array.from(view.flights.values(), (flight) => flightTitle(languageOf("en"), flight, view));
  expect(titles).toContainEqual(expect.stringMatching(title));
});

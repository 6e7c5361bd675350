import { beforeAll, expect, it } from "vitest";
import { MS } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { flightSummary } from "./flight-summary.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

const english = ({ view }: ScriptedRun): string => flightSummary(view, languageOf("en")).join(" ");

it("says that a connection's messages wait at a cut link, until it heals", async () => {
  const run = await ScriptedRun.of("run program=pg-advisory-mended; at 1; cut A n1; at 24");
  expect(english(run)).toMatch(/^No message is in flight\. 3 messages waiting at a cut link: request A to n1/);
  expect(flightSummary(run.view, languageOf("zh-CN"))[1]).toMatch(/^3 条消息因链路被切断而等待/);
  await run.do("heal");
  expect(english(run)).toMatch(/^3 messages in flight: [^.]+\.$/);
});

it.each([
  ["hold", "held back"],
  ["drop", "lost"],
] as const)("after a %s, says that the message is %s", async (type, state) => {
  const run = await ScriptedRun.of("run raft; at 2");
  while (run.view.flights.size === 0) await run.advance(run.view.at + MS);
  await run.player.dispatch({ type, message: [...run.view.flights.keys()][0]! });
  expect(english(run)).toContain(`1 message ${state}:`);
});

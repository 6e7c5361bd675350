import { expect, it } from "vitest";
import { MS } from "../../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import { leaderId } from "../../../../shared/view/facts.ts";
import { drawnSystemOf } from "../../by-system.ts";
import { ScriptedRun } from "../../testing.ts";

it("shows a follower catching up only while its entries come from a leader", async () => {
  await loadLang("en");
  const run = await ScriptedRun.of("run raft seed=7; at 1; crash n1; write 1; at 1.2; restart n1");
  const kind = () => drawnSystemOf(run.view).stack(run.view, languageOf("en")).chain?.kind;
  for (let ms = 0; ms < 200 && kind() !== "catch-up"; ms += 1) await run.advance(run.view.at + MS);
  expect(kind()).toBe("catch-up");
  await run.do("crash n3 n4 n5");
  expect(leaderId(run.view)).toBeNull();
  expect(kind()).not.toBe("catch-up");
});

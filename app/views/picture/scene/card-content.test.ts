import { beforeAll, expect, it } from "vitest";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { zooKeeperStack } from "../systems/zookeeper/stack.ts";
import { ScriptedRun } from "../testing.ts";
import { cardContents } from "./card-content.ts";

beforeAll(() => loadLang("en"));

it.each([
  ["pause n2; at 2", [null, "n2 is paused", "n2 is paused"]],
  ["pause n1; at 2", ["n1 is paused", "lost its link to n2", "lost its link to n2"]],
  ["pause n2; at 2; resume n2", [null, null, null]],
])("every client of a paused ZooKeeper server names it: %s", async (script, tags) => {
  const { view } = await ScriptedRun.of(`run program=zookeeper-mended; at 1; ${script}`);
  const cards = cardContents(view, view.lab!, zooKeeperStack(view, languageOf("en")), "en", false);
  expect(cards.map(({ fault }) => fault?.[0] ?? null)).toEqual(tags);
});

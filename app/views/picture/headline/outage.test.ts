import { beforeAll, expect, it } from "vitest";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { ScriptedRun } from "../testing.ts";
import { lockHeadline } from "./lock-headline.ts";

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

it.each([
  ["pg-advisory-mended servers=1; at 1; crash n1; at 12", "The only server is down."],
  ["pg-row-mended servers=1; at -0.1; pause n1; at 2", "The only server is paused."],
  ["pg-table-mended servers=1; at -0.1; cut n1 A B C; at 2", "No client reaches a server that can grant it."],
  ["redisson-watchdog servers=1; at -0.1; crash n1; at 2", "The only server is down."],
  ["redisson-watchdog servers=2; at -0.1; pause n1; at 0.1", "No primary is running."],
  [
    "redlock-published servers=5; at -0.1; crash n1 n2; pause n3; at 2",
    "It needs a majority of the 5 servers, and 2 are running.",
  ],
  [
    "redlock-published servers=3; at -0.1; crash n1; cut n2 A B C; at 2",
    "No client reaches a majority of the servers.",
  ],
])("does not call the lock free in %s", async (script, detail) => {
  const { view } = await ScriptedRun.of(`run program=${script}`);
  expect(lockHeadline(view, languageOf("en"))).toMatchObject({ title: "No client can take the lock", detail });
  expect(lockHeadline(view, languageOf("zh-CN")).title).toBe("没有客户端能拿到锁");
});

it.each([
  "pg-advisory-mended servers=1; at -0.2; pause n1; resume n1",
  "pg-advisory-mended servers=1; at -0.2; cut n1 A B",
  "redisson-watchdog servers=2; at -0.2; crash n2",
  "redlock-published servers=5; at -0.2; crash n1 n2",
])("calls the lock free in %s", async (script) => {
  const { view } = await ScriptedRun.of(`run program=${script}; at -0.1`);
  expect(lockHeadline(view, languageOf("en")).title).toBe("The lock is free");
});

it("calls nobody Redlock's holder once only a paused server has a released key", async () => {
  const run = await ScriptedRun.of("run program=redlock-published servers=5; at 1; crash n1 n2; pause n3; at 1.5");
  const holder = () => run.view.lab?.held.find(({ to }) => to === null)?.client;
  expect(holder()).toBeDefined();
  await run.do("at 7");
  expect(holder()).toBeUndefined();
  expect(lockHeadline(run.view, languageOf("en")).title).toBe("No client can take the lock");
});

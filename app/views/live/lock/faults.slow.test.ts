/** What the lock's own view says of real runs with faults. */
import { beforeAll, expect, it } from "vitest";
import { MS } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { stateText } from "../../picture/headline/lock-text.ts";
import { summaryOf } from "../../picture/headline/summary.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { cardModel, clientRows, statusText } from "../../stage/lock/card-model.ts";

beforeAll(() => loadLang("en"));

it.each(["etcd-fair-mended", "zookeeper-mended"])("a crashed waiter of %s watches nothing", async (program) => {
  const run = await ScriptedRun.of(`run program=${program}; at 1`);
  const watching = () => run.view.lab!.queue.map(({ watches }) => watches !== null);
  expect(watching()).toEqual([false, true, true]);
  await run.do("crash C");
  await run.do("at 1.1");
  expect(watching()).toEqual([false, true, false]);
});

it("the holder of an advisory lock knows of it while it waits for its token", async () => {
  const run = await ScriptedRun.of("run program=pg-advisory-mended; at 0");
  const isDrawing = () => run.view.lab!.clients[0]!.threads.some(({ step }) => step === "token");
  for (let i = 0; i < 500 && !isDrawing(); i++) await run.advance(run.view.at + MS);
  await run.do("pause n1");
  await run.do("at 1");
  const [{ view }, en] = [run, languageOf("en")];
  const lab = view.lab!;
  expect(stateText(en, summaryOf(lab, view.at))[0]).toBe("A holds the lock, and waits for its token");
  expect(cardModel(en, lab, accountFor(view), clientRows(lab)[0]!, null).text[1]).toMatch(/waits for its token/);
});

it("a client that has given up and exited is not unlocking", async () => {
  const { view } = await ScriptedRun.of("run program=kube-lease-published; at 2; cut A n1 n2 n3; at 15");
  expect(view.lab!.clients[0]).toMatchObject({ state: "gave-up", standing: "abandoned" });
});

it.each(["etcd-uses-mended", "optimistic-published"])("no client of %s is said to hold a lock", async (program) => {
  const { view } = await ScriptedRun.of(`run program=${program}; at 1`);
  const rows = clientRows(view.lab!);
  expect(rows.map(({ client }) => client.standing)).toContain("holder");
  expect(rows.map((row) => statusText(languageOf("en"), row)).join()).not.toMatch(/hold/);
});

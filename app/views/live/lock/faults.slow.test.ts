/** What the lock's own view says of real runs with faults. */
import { beforeAll, expect, it } from "vitest";
import { MS } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { stateText } from "../../picture/headline/lock-text.ts";
import { summaryOf } from "../../picture/headline/summary.ts";
import { ScriptedRun } from "../../picture/testing.ts";
import { cardModel, clientRows } from "../../stage/lock/card-model.ts";
import { endOfHold } from "./queue.tsx";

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

it("a Kubernetes Lease has expired when its countdown ended, and not when it was taken over", async () => {
  const run = await ScriptedRun.of("run program=kube-lease-published; at 1; pause A; at 2");
  const countsDownTo = run.view.lab!.queue[0]!.expiresAt;
  await run.do("at 25");
  const hold = run.view.lab!.held[0]!;
  expect(endOfHold(hold)).toBe(countsDownTo);
  expect(hold.to).toBeGreaterThan(endOfHold(hold));
});

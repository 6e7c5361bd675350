import { replaysExactly } from "../../engine/scenario/version.ts";
import { expect, test } from "../harness.ts";
import { CORPUS, HAS_V7, NO_V7 } from "./corpus.ts";
import { arrive, consoleOf, keysOf, lookOf, runOf, stageOf, unpack } from "./page-facts.mjs";

/** One link for each sandbox is rerun in CI, and the others in the long tier. */
const RERUN_IN_CI = new Set(["raft-crashes", "etcd-console", "lock-etcd-pause"]);
/**
 * Engine 7 is built from its own commit. Today's code only redirects to it and adds a notice, so CI opens just these.
 * `stored-runs.test.ts` checks the redirect of every link.
 */
const ENGINE_7_IN_CI = new Set([...RERUN_IN_CI, "embed-raft", "etcd-zh", "lock-compare-tab"]);
/** `stored-runs.test.ts` replays these, and CI opens other locks of engine 8 in the same view. */
const MORE_LOCKS = /^e8-lock-(?:etcd-mutex|kubernetes|pg-table|redisson|zookeeper)$/;

for (const { name, address, locale, shown } of CORPUS)
  test.describe(name, () => {
    test.use({ locale, viewport: { width: 1_360, height: 900 } });
    const body = unpack(address);

    if (body === null) {
      test("runs on the current engine, with the same language, theme and size", async ({ page }) => {
        await page.goto(`/${address}`);
        await expect(page.getByRole("button", { name: /^n1\s*[:：]/ })).toBeVisible();
        expect(shown.facts).toMatchObject(await lookOf(page));
        expect((await stageOf(page)).warnings).toBe(0);
      });
      return;
    }

    const isVariant = body.v === 7 ? !ENGINE_7_IN_CI.has(name) : MORE_LOCKS.test(name);
    test("shows the same state as when it was released", { tag: isVariant ? "@long" : [] }, async ({ page }) => {
      test.skip(body.v === 7 && !HAS_V7, NO_V7);
      const { keys, console: typed, run, ...stage } = shown.facts;
      await page.goto(`/${address}`);
      await arrive(page, body.at);
      await expect.poll(() => stageOf(page)).toEqual(stage);
      if (keys !== undefined) await expect.poll(() => keysOf(page)).toEqual(keys);
      if (typed !== undefined) await expect.poll(() => consoleOf(page)).toEqual(typed);
      if (run !== undefined) expect(await runOf(page)).toEqual(run);
    });

    if (replaysExactly(body.v)) return;

    const tag = RERUN_IN_CI.has(name) ? [] : "@long";
    test("can be rerun with the current engine, with a notice", { tag }, async ({ page }) => {
      await page.goto(`/${address.replace("#", "#anew&")}`);
      await arrive(page, body.at);
      await expect(page.getByRole("alert").filter({ hasText: /may end differently|结局可能不同/ })).toBeVisible();
    });
  });

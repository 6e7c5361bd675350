import { replaysExactly } from "../../engine/run/version.ts";
import { expect, test } from "../browser/harness.ts";
import { CORPUS, HAS_V7, NO_V7 } from "./corpus.ts";
import { arrive, consoleOf, keysOf, lookOf, runOf, stageOf, unpack } from "./page-facts.mjs";

/** `runs.test.ts` replays or redirects every link, so CI's browser opens one for each engine, and one embed. */
const IN_CI = new Set(["raft-crashes", "embed-raft", "e8-etcd-console"]);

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

    test("shows the same state as when it was released", { tag: IN_CI.has(name) ? [] : "@long" }, async ({ page }) => {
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

    const tag = name === "raft-crashes" ? [] : "@long";
    test("can be rerun with the current engine, with a notice", { tag }, async ({ page }) => {
      await page.goto(`/${address.replace("#", "#anew&")}`);
      await arrive(page, body.at);
      await expect(page.getByRole("alert").filter({ hasText: /may end differently|结局可能不同/ })).toBeVisible();
    });
  });

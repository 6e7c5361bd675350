/** Checks the layout and the highlights of stories that are made from arbitrary runs. */
import { expect, test } from "../harness.ts";
import { nextButton } from "../lesson.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";
import { OWN_RUNS, playUrl } from "./own-runs.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const SIZES = [
  { width: 1366, height: 700 },
  { width: 360, height: 800 },
];
const SAMPLE = ["etcd workload and console"];

for (const lang of ["en", "zh-CN"])
  for (const [name, make] of Object.entries(OWN_RUNS))
    test(`${name}: clean layout in every scene (${lang})`, {
      tag: lang === "en" && SAMPLE.includes(name) ? [] : ["@long"],
    }, async ({ page }) => {
      const run = make();
      await page.goto(await playUrl(run, lang));
      const scenes = page.locator("[data-bands] button");
      await expect(nextButton(page)).toBeVisible();
      for (const [i, scene] of (await scenes.all()).entries()) {
        // Crowded marks are hidden, so they cannot receive a real click.
        await scene.dispatchEvent("click");
        // The titles at Start and End point at nothing.
        const isCaption = /\d/.test((await scene.textContent()) ?? "");
        if (run.story.captions !== undefined && isCaption)
          await expect(page.locator("[data-highlighted]")).toHaveCount(1);
        await atEachSize(page, SIZES, () => expectCleanLayout(page, `${name}, scene ${i + 1}`));
      }
    });

import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { SEED } from "../cluster.ts";
import { expect, hold, test } from "../harness.ts";
import { openMenu } from "../header.ts";
import { animationsEnded } from "../layout/check.ts";

const LOOKS = ["light", "dark"].flatMap((theme) => ["en", "zh-CN"].map((lang) => ({ theme, lang })));
const WIDTHS = [1_280, 360];

/** An entry that is fading in has too little contrast. In these runs, each member's first entry is also its last. */
async function firstEntriesShown(page: Page): Promise<void> {
  await expect(page.locator("[data-entry][data-committed]")).toHaveCount(5);
}

for (const page_ of ["", "embed.html"]) {
  for (const [i, { theme, lang }] of LOOKS.entries()) {
    const tag = i === 0 && page_ === "" ? [] : ["@long"];
    test(`axe finds no violations: ${page_ === "" ? "page" : page_}, ${theme}, ${lang}`, { tag }, async ({ page }) => {
      await page.goto(`/${page_}?seed=${SEED}&speed=1&autoplay=1&theme=${theme}&lang=${lang}`);
      await expect(page.getByRole("button", { name: /^n\d[:：]/ })).toHaveCount(5);
      await expect(page.locator("html")).toHaveAttribute("lang", lang);
      await firstEntriesShown(page);
      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 800 });
        await animationsEnded(page);
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(
          violations.map(({ id, nodes }) => `${width}: ${id}: ${nodes.map(({ html }) => html).join("; ")}`),
        ).toEqual([]);
        await page.screenshot({ path: `.tmp/shots/${page_ === "" ? "page" : "embed"}-${theme}-${lang}-${width}.png` });
      }
    });
  }
}

for (const [i, subject] of ["raft", "etcd", "locks"].entries()) {
  for (const { theme, lang } of LOOKS) {
    const reducedMotion = (theme === "dark") === (lang === "en") ? "reduce" : "no-preference";
    const name = `${subject}, ${theme}, ${lang}${reducedMotion === "reduce" ? ", reduced motion" : ""}`;
    test(`axe finds no violations in any panel: ${name}`, {
      tag: subject === "etcd" && theme === "light" && lang === "en" ? [] : "@long",
    }, async ({ page }) => {
      test.slow();
      await page.emulateMedia({ reducedMotion });
      await page.setViewportSize({ width: lang === "en" ? 1_280 : 360, height: 800 });
      await page.goto(`/?sandbox=${subject}&speed=1&autoplay=1&theme=${theme}&lang=${lang}`);
      await expect(page.locator("[data-member][data-look=leader]")).toBeVisible();
      await page
        .getByRole("region", { name: /^(Playback|播放控制)$/ })
        .getByRole("button", { name: /^(Pause|暂停)$/ })
        .click();
      await expect(page.locator(["[data-picture]", "[data-panel=console]", "[data-panel=lock]"][i]!)).toBeVisible();
      const folded = page.locator("[data-panel] > h2 > [aria-expanded=false]");
      for (const drawer of await page.locator("[data-drawer]").all()) {
        await openMenu(page);
        await drawer.click();
        while ((await folded.count()) > 0) await folded.first().press("Enter");
        await expect(page.getByText(/^(Loading|加载中)…$/)).toHaveCount(0);
        const { violations } = await new AxeBuilder({ page }).analyze();
        expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join("; ")}`)).toEqual([]);
      }
    });
  }
}

test("every element has an accessible name while the remaining strings are still loading", async ({ page }) => {
  const release = await hold(page, /\/en-[^/]*\.js$/u);
  await page.goto(`/?seed=${SEED}&speed=1&autoplay=1&lang=en`);
  // The timeline loads together with the strings, but the first picture and the playback controls do not wait for them.
  await expect(page.getByRole("status", { name: "Virtual time" })).not.toHaveText("0.000");
  await firstEntriesShown(page);
  await animationsEnded(page);
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join("; ")}`)).toEqual([]);
  await expect(page.getByRole("slider")).toHaveCount(0);
  release();
  await expect(page.getByRole("slider")).toBeVisible();
});

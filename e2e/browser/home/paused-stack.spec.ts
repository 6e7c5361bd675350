/** A paused moment of the whole stack. Its link is made with the engine, which a file with quick tests must not import. */
import { button, expect, test } from "../harness.ts";
import { linkTo } from "../../fixtures/states.ts";

test.use({ viewport: { width: 1366, height: 700 } });

test("a paused run finds the entry of a key, holds a message, and opens the full timeline", async ({ page }) => {
  await page.goto(`/#${await linkTo("handover")}`);
  await page.locator("[data-key=B]").click();
  await expect(page.getByRole("heading", { name: /B’s key.*Entry 5 made it/ })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-key][data-marked]")).toHaveCount(0);
  await page.locator("[data-flight=append]").first().press("Enter");
  await page.getByRole("button", { name: /^Hold:/ }).click();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-flight][data-held]")).toHaveCount(1);
  await button(page, "More controls").click();
  await button(page, "Timeline and captions").click();
  await expect(page.locator("[data-panel=timeline]")).toContainText(
    /A has it.*n1 leads term 1.*n1 commits up to index 8/,
  );
});

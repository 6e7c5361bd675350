/** Two futures, from a story's end into the sandbox and on into a link. */
import { AxeBuilder } from "@axe-core/playwright";
import { shareLink } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("one click turns a rule on in a new branch, which the sandbox can name, share and delete", async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole("button", { name });
  await page.goto("/?story=figure-8&autoplay=0");
  await page.getByRole("slider").press("End");
  await button(/^Turn the rule on$/).click();
  const view = page.getByRole("region", { name: "Two branches" });
  await expect(view.getByRole("heading")).toHaveText("Only one keeps all invariants.");
  await expect(view.getByRole("slider")).toHaveAttribute("aria-valuetext", /one is violated/);
  await view.getByRole("slider").press("Home");
  await expect(view.getByRole("slider")).not.toHaveAttribute("aria-valuetext", /one is violated/);
  await view.getByText("As a table").click();
  await expect(view.getByRole("cell", { name: "In both" }).first()).toBeVisible();
  const { violations } = await new AxeBuilder({ page }).include('section[aria-label="Two branches"]').analyze();
  expect(violations).toEqual([]);

  await page.goto((await view.getByRole("link").getAttribute("href")) ?? "");
  await page.getByPlaceholder("With the rule").fill("<by the book>");
  await button("Switch: <by the book>").click();
  await page.goto((await shareLink(page)).replace("#", "?lang=en#"));
  await button("1 other branch").click();
  await expect(page.getByRole("dialog").getByRole("textbox").first()).toHaveValue("<by the book>");
  await button("Delete: Without the rule").click();
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(button("1 other branch")).toBeHidden();
});

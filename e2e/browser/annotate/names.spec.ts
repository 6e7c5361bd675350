import { storyLink } from "../embed/stories.ts";
import { button, expect, test } from "../harness.ts";

test.use({ viewport: { width: 1_366, height: 700 }, reducedMotion: "reduce" });

test("a bad label stays in its field with the reason, and readers get the good ones as plain text", async ({
  page,
}) => {
  await page.goto(`/?annotate#s=${storyLink("e8-lock-etcd-mutex", { show: "stack" })}`);
  const preview = page.getByRole("region", { name: "What your readers see" });
  const first = page.getByLabel("Server n1");
  const second = page.getByLabel("Server n2");
  await page.getByText("Names", { exact: true }).click();
  await first.fill("etcd-1");
  await page.getByRole("textbox", { name: "Client A" }).fill("<b>pay");
  await second.fill("etcd-2");
  await second.blur();
  await second.focus();
  await second.press("End");
  const place = " in Frankfurt".repeat(5);
  await second.pressSequentially(place);
  await expect(second).toHaveValue(`etcd-2${place}`);
  await expect(second).toHaveAttribute("aria-invalid", "true");
  await expect(second).toHaveAccessibleDescription("Use at most 63 characters. This has 71.");
  await expect(preview.getByText("etcd-2", { exact: true })).toBeVisible();
  await second.fill("etcd-1");
  await expect(second).toHaveAccessibleDescription("Server n1 has this label. Choose another.");

  await first.focus();
  await page.keyboard.press("Control+z");
  await page.keyboard.press("Control+z");
  await expect(second).toHaveValue("");
  await page.keyboard.press("Control+y");
  // The saved draft has the label from before the refused one, and not that one's first letters.
  await page.reload();
  await expect(preview.getByText("etcd-2", { exact: true })).toBeVisible();

  await preview.getByRole("button").first().click();
  await expect(button(page, /^n2\b.*, etcd-2$/)).toBeVisible();
  await expect(page.getByText("<b>pay", { exact: true })).toBeVisible();
});

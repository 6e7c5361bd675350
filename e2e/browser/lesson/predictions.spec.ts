/** A lesson asks before it shows, a talk asks the room, and the summary remembers the replies. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { nextButton, openScenes, sceneOf } from "../lesson.ts";

const choice = (page: Page, name: string) =>
  page.getByRole("group", { name: "Your prediction" }).getByRole("button", { name, exact: true });

async function ask(page: Page) {
  await expect(nextButton(page)).toHaveText("Next: A question for you");
  await nextButton(page).click();
}

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("nothing gives the answer away, and the summary leads back to a missed question", async ({ page }) => {
  await page.goto("/?story=transaction-lock&scene=5");
  await ask(page);
  const drawer = await openScenes(page);
  await expect(drawer.getByRole("button", { name: "Shown after the question" })).toHaveCount(2);
  expect(await page.locator("main").ariaSnapshot()).not.toMatch(/C arrives|C holds|C has it/);
  await choice(page, "B").click();
  await expect(sceneOf(page)).toContainText("You said “B”. The run says “C”. There is no queue");
  await expect(drawer).toContainText("C has it");

  // A reply after the answer is no prediction.
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await ask(page);
  await choice(page, "C").click();
  await expect(sceneOf(page)).toContainText("This reply does not count");
  await page.goto("/stories/essentials/");
  await expect(page.getByRole("heading", { level: 2 })).toHaveCount(12);
  await expect(page.getByText("You answered 1 of the 12 questions, and got 0 right.")).toBeVisible();
  await page.locator("[data-result=missed]:visible").getByRole("link").click();
  await ask(page);
  await choice(page, "C").press("Enter");
  await expect(sceneOf(page)).toContainText("✓ Right: C.");
  await expect(nextButton(page)).toBeFocused();
  await page.goBack();
  await expect(page.getByText("You answered 1 of the 12 questions, and got 1 right.")).toBeVisible();
});

test("neither a fault nor a double click skips the question", async ({ page }) => {
  await page.goto("/?story=fair-lock&scene=5");
  await page.getByRole("button", { name: "Crash the holder" }).click();
  await page.getByRole("button", { name: "Undo, and go to it" }).click();
  await expect(choice(page, "Only B")).toBeEnabled();
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await expect(nextButton(page)).toHaveText("Next: A question for you");
  await nextButton(page).dblclick();
  await choice(page, "Only B").click();
  await expect(sceneOf(page)).toContainText("✓ Right");
  await expect(sceneOf(page)).not.toContainText("does not count");
});

test("a talk asks the room with one click and answers with the next, and an embed does neither", async ({ page }) => {
  await page.goto("/?present&story=fencing#stop=2");
  await expect(page.locator("[data-stands='2']")).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-stands=question] h1")).toContainText("What happens to its write?");
  await expect(page).toHaveURL(/stop=2/);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-stands='3']")).toContainText("The answer: Accepted.");

  await page.goto("/player.html#story=fencing&start=still&at=step:2");
  await page.getByRole("button", { name: "Next scene" }).click();
  await expect(page.getByText("A resumes, and overwrites B.").first()).toBeVisible();
});

test("a lesson keeps the faults and the question that are not its subject in its menu", async ({ page }) => {
  await page.goto("/?story=revisions&scene=2");
  const faults = page.getByRole("group", { name: "Faults" });
  await expect(page.locator("[data-position]")).toHaveText("Lesson 4 of 12 · Scene 2 of 6");
  await expect(faults.getByRole("button")).toHaveCount(0);
  await expect(sceneOf(page).getByRole("button")).toHaveCount(0);
  await faults.locator("summary").click();
  await expect(faults.getByRole("button", { name: "Crash n1" })).toBeVisible();
  await faults.getByRole("button", { name: "Why does n1 lead?" }).click();
  await expect(page.getByRole("dialog")).toContainText("n1");
});

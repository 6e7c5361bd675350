/** Nothing that an author types in the caption editor is lost, or left out without a word. */
import type { Page } from "@playwright/test";
import { storyLink } from "../embed/stories.ts";
import { button, expect, test } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { setTime } from "./editor.ts";

test.use({ viewport: { width: 1_366, height: 700 }, reducedMotion: "reduce" });

const EDITOR = `/?annotate#s=${storyLink("e8-lock-etcd-mutex", { show: "stack" })}`;
const title = (page: Page) => page.getByLabel("Your title");

test("a story has one draft, after Done editing, Back and in a second tab, until it is deleted", async ({
  page,
  context,
}) => {
  await page.goto(EDITOR);
  await title(page).fill("First");
  await button(page, /^Write a first draft/).click();
  await button(page, "Done editing").click();
  await page.waitForURL(/\?play/);
  await chooseInMenu(page, "Annotate");
  await title(page).fill("Second");
  await page.goBack();
  await page.goBack();
  await expect(title(page)).toHaveValue("Second");

  const other = await context.newPage();
  await other.goto(EDITOR);
  await title(other).fill("Third");
  await expect(title(page)).toHaveValue("Third");
  await button(page, "Drafts (1)").click();
  page.once("dialog", (question) => void question.accept());
  await button(page, "Delete draft").click();
  await page.reload();
  await expect(title(page)).toHaveValue("");
});

test("refused fields are named where the story is published, and stay over a reload", async ({ page }) => {
  await page.goto(EDITOR);
  await title(page).fill("t".repeat(300));
  await setTime(page, "End (s)", "soon");
  await page.getByText("Names", { exact: true }).click();
  await page.getByLabel("Server n1").fill("n2");
  await page.reload();
  await expect(page.getByLabel("Server n1")).toHaveValue("n2");
  const refused = /the title “t+…”, the end “soon”, the label of n1 “n2”/;
  await expect(page.getByRole("region", { name: "Share your story" }).getByRole("alert")).toContainText(refused);
  const asked = page.waitForEvent("dialog").then(async (question) => {
    await question.dismiss();
    return question.message();
  });
  await button(page, /^Present/).click();
  expect(await asked).toMatch(refused);
  await button(page, "Share").click();
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText(refused);
});

test("a wrong file leaves the editor open", async ({ page }) => {
  await page.goto(EDITOR);
  await button(page, "Share").click();
  for (const json of ['{"name":"x"}', '{"lockstep":1,"story":{}}', '{"challenge":1}']) {
    await page
      .locator("[type=file]")
      .setInputFiles({ name: "a.json", mimeType: "text/plain", buffer: Buffer.from(json) });
    const error = page.getByRole("dialog", { name: "The file was not opened" });
    await expect(error.getByRole("alert")).toContainText("file");
    await error.getByRole("button", { name: "Close" }).click();
  }
  await page.keyboard.press("Escape");
  await expect(title(page)).toBeVisible();
});

test("a full storage is reported, leaving asks, and deleting an old draft makes room", async ({ page }) => {
  await page.goto(EDITOR);
  await page.evaluate(() => {
    localStorage.setItem(
      "lockstep-drafts",
      JSON.stringify([
        {
          key: "a",
          setup: "b",
          story: { title: "Old".repeat(20), captions: [{ at: 0, heading: "", note: "n".repeat(900) }] },
        },
      ]),
    );
    for (let size = 2 ** 23, i = 0; size >= 1; i += 1)
      try {
        localStorage.setItem(String(i), "x".repeat(size));
      } catch {
        size /= 2;
      }
  });
  await title(page).pressSequentially("New");
  await expect(page.getByText("This browser cannot save the draft.")).toBeVisible();
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  expect(question.type()).toBe("beforeunload");
  await question.dismiss();
  await button(page, "Drafts (1)").click();
  page.once("dialog", (confirmation) => void confirmation.accept());
  await button(page, "Delete draft").click();
  await expect(page.getByText("Draft saved in this browser")).toBeVisible();
});

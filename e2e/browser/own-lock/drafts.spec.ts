/** Nothing that a user types into the editor is lost. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { sample } from "../../fixtures/own-locks/samples.ts";
import { download } from "../annotate/editor.ts";
import { shareLink } from "../cluster.ts";
import { expect, press, test } from "../harness.ts";
import { scratchFolder } from "../installed.ts";
import { dropFile, editor, openEditor, replaceText, status } from "./editor.ts";

test.slow();

const named = (name: string) => `// ${name}\n${sample("redis-buggy").replaceAll('"job"', `"${name}"`)}`;
const draftsOf = (page: Page) => page.locator('optgroup[label="Your drafts"] option');
const lock = (page: Page) => page.locator("[data-panel=lock]");

async function typeInFirstLine(page: Page, text: string) {
  for (const key of ["ControlOrMeta+Home", "End"]) await editor(page).press(key);
  await page.keyboard.type(text);
}

test("a link, a second tab and a starting point each begin another draft", async ({ page, context }) => {
  await openEditor(page, "redis-buggy", named("theirs"));
  await expect(lock(page)).toContainText("theirs");
  const link = await shareLink(page);
  await page.keyboard.press("Escape");
  page.once("dialog", (dialog) => void dialog.accept());
  await press(page, "Delete");
  await replaceText(page, named("mine"));

  const second = await context.newPage();
  await second.goto(link);
  await expect(second.getByText("This code is its author’s")).toBeVisible();
  await typeInFirstLine(second, "!");
  await expect(draftsOf(second)).toHaveText([/^mine ·/]);
  await second.getByLabel("Start from").selectOption({ index: 1 });
  await typeInFirstLine(second, " 2");
  await typeInFirstLine(page, " 1");
  await page.close();
  await second.getByLabel("Start from").selectOption("redis-fixed");
  // The text ends up equal to the starting point, and is still the one that is restored.
  await typeInFirstLine(second, "§");
  await second.keyboard.press("Backspace");
  await second.close();

  const third = await context.newPage();
  await openEditor(third, "");
  await expect(draftsOf(third)).toHaveText([/^mine 1 ·/, /^mine 2 ·/, /^theirs! ·/]);
  expect(readFileSync(await download(third, /^Save$/, scratchFolder()), "utf8")).toBe(sample("redis-fixed"));
});

test("a broken text keeps the last good run, survives a reload, and is not shared silently", async ({ page }) => {
  await openEditor(page, "redis-buggy", named("<b>mine"));
  await expect(lock(page)).toContainText("<b>mine");
  await replaceText(page, named("loop").replace("await work();", "for (;;) {}"));
  await expect(status(page)).toContainText("Line 11: The client ran too many steps");
  await replaceText(page, named("broken").replace("const n =", "const ="));
  await expect(status(page)).toContainText(/Line 10: SyntaxError.*The last good run stays/);
  await page.reload();
  await expect(editor(page)).toContainText("const = await");
  await expect(lock(page)).toContainText("<b>mine");
  await press(page, "Share");
  await expect(page.getByRole("dialog")).toContainText(/source code.*differs from the code in the editor/);
});

test("full storage is announced, with the draft as a file", async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await openEditor(page, "redis-buggy", named("mine"));
  await expect(page.getByRole("alert").filter({ hasText: "Your draft is not saved" })).toBeVisible();
  expect(readFileSync(await download(page, /^Download it/, scratchFolder()), "utf8")).toBe(named("mine"));
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  expect(question.type()).toBe("beforeunload");
  await question.dismiss();
});

test("the editor has a loading state, a URL and a history entry of its own", async ({ page }) => {
  const held: (() => Promise<void>)[] = [];
  await page.route(/code-sandbox.*js$/, (route) => void held.push(() => route.continue()), { times: 1 });
  await page.goto("/?sandbox=locks&edit=redis-buggy", { waitUntil: "commit" });
  await expect.poll(() => held.length).toBe(1);
  await expect(page.getByText("Loading the editor…")).toBeVisible();
  await expect(lock(page)).toHaveCount(0);
  await held[0]?.();
  await replaceText(page, named("mine"));
  await expect(lock(page)).toContainText("mine");
  await expect(page).toHaveURL(/\?sandbox=locks&edit$/);
  await press(page, "Back to the sandbox");
  await expect(page.getByText("C watches B").first()).toBeVisible();
  await page.goBack();
  await expect(editor(page)).toContainText("// mine");
  await page.goForward();
  await expect(page.getByRole("button", { name: "Find a failure" })).toBeVisible();
});

test("a card does not stay for a damaged link or a dropped file", async ({ page }) => {
  const card = page.getByRole("region", { name: "Report card" });
  await page.goto("/?sandbox=locks&find");
  await expect(page).toHaveURL(/#s=/);
  await page.goto(page.url().slice(0, -40));
  await expect(card).toHaveCount(0);
  await page.goBack();
  await expect(card).toBeVisible();
  await dropFile(page, "{}");
  await expect(card).toHaveCount(0);
});

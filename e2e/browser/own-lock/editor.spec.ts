/** A user's own lock in the page. */
import { readFileSync } from "node:fs";
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { sample } from "../../fixtures/own-locks/samples.ts";
import { download } from "../annotate/editor.ts";
import { shareLink, virtualTime } from "../cluster.ts";
import { expect, press, test } from "../harness.ts";
import { scratchFolder } from "../installed.ts";
import { expectCleanLayout } from "../layout/check.ts";
import { dropFile, editor, openEditor, replaceText, SEARCH, status, verdicts } from "./editor.ts";
import { variantOf } from "../tiers.ts";

test.slow();

const REDIS = sample("redis-buggy");
const counter = (page: Page) => page.getByRole("group", { name: "Shared counter" });
const variable = (page: Page, name: string) =>
  page
    .getByRole("row")
    .filter({ has: page.getByRole("rowheader", { name, exact: true }) })
    .getByRole("cell");
const lineNumber = (page: Page, line: number) =>
  page.locator(".cm-lineNumbers").getByText(String(line), { exact: true });

test("the runtime loads only with the editor, which marks the line that breaks and plays that run", async ({
  page,
}) => {
  const loaded: string[] = [];
  page.on("request", (request) =>
    loaded.push(...(/guest-(?:core|library-[a-z\d]+)|code-sandbox/.exec(request.url()) ?? [])),
  );
  await page.goto("/?sandbox=locks");
  await expect(page.getByText("C watches B").first()).toBeVisible();
  expect(loaded).toEqual([]);
  await press(page, "Write your own lock");
  await expect(editor(page)).toContainText("counter.read();A request lacks its fencing token", SEARCH);
  expect(new Set(loaded)).toEqual(new Set(["code-sandbox", "guest-core", "guest-library-etcd3"]));
  await expect(verdicts(page)).toContainText(/Counter stays right. Violated/);
  await expectCleanLayout(page, "the editor");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await press(page, "Watch");
  await expect(counter(page)).toContainText("should be 2", SEARCH);
  await expect(variable(page, "n")).toHaveText(["0", "0", "–"]);
  await press(page, "Report card");
  await press(page, "By line");
  await expect(page.getByRole("rowheader", { name: "17 await counter.write(n + 1, token);" })).toBeVisible();
});

test(
  "the editor returns to the case from which it was opened",
  variantOf("the editor has a loading state"),
  async ({ page }) => {
    await page.goto("/?sandbox&story=pg-table-lost-commit");
    await press(page, "Write your own lock");
    await expect(editor(page)).toBeVisible(SEARCH);
    await press(page, "Back to the sandbox");
    await expect(page.getByRole("button", { name: /^Lock PostgreSQL/ })).toBeVisible();
  },
);

test("clients step line by line, and stop at a breakpoint on a line without a request", async ({ page }) => {
  await openEditor(page, "redis-buggy", REDIS.replace("await work();", "const next = n + 1;\nawait work();"));
  await expect(verdicts(page)).toContainText("%");
  await press(page, "Restart and step");
  for (const effect of [/finish line 6/, /run line 6/, /line 8/, /line 9/, /line 10/])
    await page
      .getByRole("button", { name: /^Step A/ })
      .filter({ hasText: effect })
      .click();
  await expect(page.getByRole("button", { name: /^Step A/ })).toContainText("line 11");
  await expect(variable(page, "next").first()).toHaveText("1");
  for (const _ of [1, 2]) await press(page, "Step back");
  await expect(page.getByRole("button", { name: /^Step A/ })).toContainText("line 9");
  await expect(variable(page, "next")).toHaveCount(0);

  await press(page, "Restart and step");
  await lineNumber(page, 10).click();
  await press(page, "Play");
  await expect(status(page)).toContainText(/A .*line 10/);
  await press(page, "Play");
  await expect(status(page)).toContainText(/[BC] .*line 10/);
  await expect(variable(page, "n")).toContainText(["1"]);
});

test(
  "a fix clears the card, and a link shows the same card to another reader",
  variantOf("the runtime loads only with the editor"),
  async ({ page, browser }) => {
    test.setTimeout(600_000);
    await page.goto("/stories/");
    await page.getByRole("link", { name: "Is my lock safe?" }).click();
    await page.getByRole("link", { name: "Edit a lock" }).click();
    await expect(editor(page)).toContainText("Pass the token to every counter.read", SEARCH);
    await editor(page).getByText("read", { exact: true }).dblclick();
    for (const key of ["End", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
    await page.keyboard.type("token");
    await expect(verdicts(page)).toHaveAttribute("data-status", "done", SEARCH);
    await expect(verdicts(page)).not.toContainText("Violated");

    const reader = await browser.newPage();
    await reader.goto(await shareLink(page));
    await expect(verdicts(reader)).toHaveAttribute("data-status", "done", SEARCH);
    expect(await verdicts(reader).innerText()).toBe(await verdicts(page).innerText());
    await reader.close();
  },
);

test("the page stays usable after a built-in function that never ends", async ({ page }) => {
  await openEditor(page, "redis-buggy", REDIS.replace("await work();", "new Array(2 ** 32 - 1).includes(1);"));
  await expect(status(page)).toContainText("real time in built-in functions", SEARCH);
  await replaceText(page, REDIS.replaceAll('"job"', '"again"'));
  await expect(page.locator("[data-panel=lock]")).toContainText("again");
  await expect(verdicts(page)).toContainText("Violated", SEARCH);
});

test("files are opened and saved, names are completed, and another runtime is announced", async ({ page }) => {
  await openEditor(page, "redis-buggy");
  const buffer = Buffer.from(`\ufeff${sample("semaphore-mutex.ts").replaceAll("\n", "\r\n")}`, "utf16le");
  await page.locator("main input[type=file]").setInputFiles({ name: "mine.ts", mimeType: "text/plain", buffer });
  await expect(page.getByText(/redis-semaphore 6\.0\.0 ·.* simulated transport/)).toBeVisible();
  expect(readFileSync(await download(page, /^Save$/, scratchFolder()), "utf8")).toBe(sample("semaphore-mutex.ts"));

  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0);
  await press(page, "Share");
  const saving = page.waitForEvent("download");
  await page.getByRole("group", { name: "Run file" }).getByRole("button", { name: "Save" }).click();
  const file = readFileSync(await (await saving).path(), "utf8");
  await page.keyboard.press("Escape");
  await dropFile(page, file.replace(/("redis-semaphore": ?)"[^"]+"/, '$1"5.0.0"'));
  await expect(page.getByText("recorded with other versions")).toBeVisible();

  await editor(page).focus();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("counter.");
  await expect(page.getByRole("listbox").getByRole("option")).toHaveText([/^read/, /^write/]);
});

for (const [width, height, colorScheme] of [
  [1366, 700, "light"],
  [1024, 650, "dark"],
  [360, 650, "light"],
] as const)
  test(
    `the editor is clean and accessible at ${width}x${height}`,
    variantOf("the runtime loads only with the editor"),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await openEditor(page, "redis-buggy");
      await expect(verdicts(page)).toHaveAttribute("data-status", "done", SEARCH);
      await expectCleanLayout(page, "the editor");
      expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    },
  );

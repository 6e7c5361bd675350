/** One's own set-up on PostgreSQL: broken from the form, and looked into at psql. */
import { openPanel, SEED } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { pickLock } from "../lock-picker.ts";
import { section } from "../header.ts";

test("a pool in transaction mode lets every client take the lock, and psql prints the server's messages", async ({
  page,
}) => {
  await page.goto(`/?seed=${SEED}`);
  await section(page, "Locks").click();
  await pickLock(page, "Advisory lock");
  await expect(page.getByRole("button", { name: /^Lock .*Advisory/ })).toBeVisible();
  await pickLock(page, "program from an article");
  await openPanel(page, "Lab");
  await page.getByRole("combobox", { name: "Pool" }).selectOption("transaction");
  await page.getByRole("button", { name: "Start this lab" }).click();
  await expect(page.getByRole("heading", { name: "n1 is the primary" })).toBeVisible();
  await openPanel(page, "History");
  await expect(
    page.getByText("The pool had given both clients the same session.").filter({ visible: true }).first(),
  ).toBeVisible();

  await openPanel(page, "psql");
  await page.getByRole("textbox", { name: "psql 1" }).fill("SELECT pg_advisory_lock('job')");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log", { name: "psql 1" })).toContainText("22P02: invalid input syntax for type bigint");
});

test("a pasted query keeps its lines, so a comment does not swallow its locking clause", async ({ page }) => {
  await page.goto("/?story=pg-row-hangs");
  await openPanel(page, "psql");
  const paste = async (terminal: string, sql: string): Promise<void> => {
    await page.getByRole("textbox", { name: terminal }).focus();
    await page.keyboard.insertText(sql);
    await page.keyboard.press("Enter");
  };
  const take =
    "-- a worker\nBEGIN;\nSELECT 'row ' || id FROM q ORDER BY id LIMIT 1 -- the oldest\nFOR UPDATE SKIP LOCKED;";
  await paste("psql 1", "CREATE TABLE q (id int); INSERT INTO q VALUES (1), (2)");
  await expect(page.getByRole("log", { name: "psql 1" })).toContainText("INSERT 0 2");
  await paste("psql 1", take);
  await expect(page.getByRole("log", { name: "psql 1" })).toContainText("row 1");
  await paste("psql 2", take);
  await expect(page.getByRole("log", { name: "psql 2" })).toContainText("row 2");
});

/** The console as people use it: with what they copied elsewhere, in a hurry, and with keys of any length. */
import type { Page } from "@playwright/test";
import { leader } from "../cluster.ts";
import { expect, test } from "../harness.ts";

async function openConsole(page: Page) {
  await page.goto("/?sandbox=etcd&stack");
  await expect(leader(page)).toHaveCount(1);
  return { line: page.locator("#console-line"), output: page.getByRole("log") };
}

/** As the browser does it, without a clipboard. */
async function paste(page: Page, text: string): Promise<void> {
  await page.locator("#console-line").evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test("the arrow keys recall earlier lines", async ({ page }) => {
  const { line, output } = await openConsole(page);
  await line.fill("put greeting hello");
  await line.press("Enter");
  await expect(output).toContainText("OK");
  await line.fill("get gr");
  await line.press("ArrowUp");
  await expect(line).toHaveValue("put greeting hello");
  await line.press("ArrowDown");
  await expect(line).toHaveValue("get gr");
});

test("a pasted transcript runs without its prompts, and thousands of lines are queued and can be stopped", async ({
  page,
}) => {
  const { output } = await openConsole(page);
  await paste(page, "$ etcdctl put greeting hello\nOK\n$ etcdctl get greeting --print-value-only\nhello\n");
  await expect(output).toContainText(/put greeting hello\s*OK[\s\S]*--print-value-only\s*hello/);

  const lines = Array.from({ length: 9_000 }, (_, i) => `put key${i} ${i}`);
  await paste(page, lines.join("\n"));
  await expect(page.getByText(/lines are queued/)).toBeVisible();
  await expect(output).toContainText(/put key\d{3} /);
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await expect(page.getByText(/lines are queued/)).toBeHidden();
  await expect(output).not.toContainText("put key8999 ");
});

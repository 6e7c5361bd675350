/** The lock debugger, used through the page alone. */
import type { Page } from "@playwright/test";
import { shareLink } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { openMenu } from "../header.ts";

const panel = (page: Page) => page.getByRole("region", { name: "Debugger" });
const sentence = (page: Page) => panel(page).getByRole("status");
const currentLine = (page: Page) => panel(page).locator("[aria-current=step]");
const stepButton = (page: Page, name: string) => page.getByRole("button", { name: new RegExp(`^Step ${name} `) });

async function restart(page: Page): Promise<void> {
  await page.goto("/?sandbox=locks");
  await panel(page).getByRole("button", { name: "Step through it" }).click();
  await expect(stepButton(page, "A")).toBeVisible();
  await panel(page).getByRole("button", { name: "Restart and step" }).click();
  await expect(sentence(page)).toContainText("No client has run a line yet");
}

/** Steps a client through these lines. Each click waits until the button offers the line. */
async function runLines(page: Page, name: string, lines: readonly number[]): Promise<void> {
  for (const line of lines)
    await page.getByRole("button", { name: `Step ${name} run line ${line}`, exact: true }).click();
}

test("make C get the lock before A by stepping", async ({ page }) => {
  await restart(page);
  await stepButton(page, "C").click();
  await runLines(page, "C", [1, 2, 3, 4, 5, 6, 7, 8]);
  await expect(sentence(page)).toHaveText("C checked whether it is first in the queue: yes. The queue is now C.");
  await runLines(page, "A", [1, 2, 3, 4, 5, 6, 7]);
  await expect(page.getByRole("group", { name: "Client A" })).toContainText("“Am I first?”No. C holds it.");
  await expect(
    panel(page)
      .getByRole("row", { name: /^queue/ })
      .getByRole("cell"),
  ).toHaveText(["[C,A]", "–", "[C]"]);
  await runLines(page, "A", [8]);
  await expect(sentence(page)).toHaveText("A checked whether it is first in the queue: no. The queue is now C, A.");
  await runLines(page, "A", [9]);
  await expect(stepButton(page, "A")).toContainText("until it wakes");
  await stepButton(page, "A").click();
  await expect(sentence(page)).toContainText("A stopped waiting");
  await page.getByRole("button", { name: "Play", exact: true }).press("Enter");
  await expect(stepButton(page, "A")).toContainText("finish line 12");
});

test("a breakpoint stops at the deciding comparison, in its language only, and Step back goes back by line", async ({
  page,
}) => {
  await restart(page);
  await panel(page).getByRole("button", { name: "Break at line 8" }).click();
  await page.getByRole("button", { name: "Play", exact: true }).press("Enter");
  await expect(sentence(page)).toHaveText("A stopped at a breakpoint before line 8.");
  await expect(currentLine(page)).toContainText("if key == queue[0]: break");
  await runLines(page, "A", [8, 10]);
  await expect(stepButton(page, "A")).toContainText("run line 11");
  for (const line of [10, 8, 7, 6]) {
    await panel(page).getByRole("button", { name: "Step back" }).click();
    await expect(stepButton(page, "A")).toHaveText(`Step A run line ${line}`);
  }
  await panel(page).getByRole("combobox", { name: "Language" }).selectOption("go");
  await expect(currentLine(page)).toBeInViewport();
  // The breakpoint belongs to the pseudo-code, so B and C pass it.
  await page.getByRole("button", { name: "Play", exact: true }).press("Enter");
  await expect(page.getByRole("button", { name: "C: waits for B" })).toBeVisible();
});

test("the playback controls step by line, including comparisons", async ({ page }) => {
  await restart(page);
  await runLines(page, "A", [1, 2, 3, 4, 5, 6]);
  await openMenu(page);
  await page.getByRole("combobox", { name: "Step by" }).selectOption({ label: "line" });
  const transport = page.getByRole("region", { name: "Playback" });
  for (const line of [8, 10, 11]) {
    await transport.getByRole("button", { name: "Step forward: line" }).click();
    await expect(stepButton(page, "A")).toHaveText(`Step A run line ${line}`);
  }
  await transport.getByRole("button", { name: "Step back: line" }).click();
  await expect(stepButton(page, "A")).toHaveText("Step A run line 10");
});

test("stepping a crashed client says why it cannot move", async ({ page }) => {
  await page.goto("/?story=waiter-dies-zookeeper-published&debug");
  await page.getByRole("button", { name: "Step B crashed" }).click();
  await expect(sentence(page)).toContainText("B cannot move: it has crashed.");
});

test("the debugger stays open in a reload and in a link, and takes its breakpoints with it", async ({ page }) => {
  await restart(page);
  await page.reload();
  await expect(stepButton(page, "A")).toBeVisible();
  const link = await shareLink(page);
  await page.goto("about:blank");
  await page.goto(link);
  await panel(page).getByRole("button", { name: "Break at line 8" }).click();
  await panel(page).getByRole("button", { name: "Close the debugger" }).click();
  await expect(stepButton(page, "A")).toBeHidden();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(page.getByRole("button", { name: "C: waits for B" })).toBeVisible();
});

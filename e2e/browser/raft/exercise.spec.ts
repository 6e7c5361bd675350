/** A teacher types the logs of an exercise into the Raft page. */
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import { virtualTime } from "../cluster.ts";
import { expect, test } from "../embed/host.ts";
import { button } from "../harness.ts";
import { expectCleanLayout } from "../layout/check.ts";
import { chooseInMenu } from "../header.ts";

test.use({ frameClock: FAST, viewport: { width: 1_280, height: 720 } });

const FIGURE_7 = `1 1 1 4 4 5 5 6 6 6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`;

const field = (page: Page) => page.getByRole("textbox", { name: "Logs" });

async function openForm(page: Page): Promise<void> {
  await button(page, "More controls").click();
  await button(page, "Start from logs…").click();
  await expect(field(page)).toBeFocused();
}

async function startFrom(page: Page, logs: string): Promise<void> {
  await page.goto("/?sandbox=raft");
  await openForm(page);
  await page.keyboard.insertText(logs);
  await button(page, "Start from these logs").click();
}

test("Figure 7 is typed, (a) times out, each vote has its reason, and the link keeps the labels", async ({ page }) => {
  await startFrom(page, FIGURE_7);
  await expect(page.getByRole("heading", { name: "Choose who times out first." })).toBeVisible();
  await expect(page.locator("[data-log=n5] [data-entry]")).toHaveCount(12);
  await expectCleanLayout(page, "exercise");
  await button(page, "n2 (a) times out").click();
  const votes = page.getByRole("region", { name: "Votes" });
  await expect(votes).toContainText("4 of 7 · elected");
  await expect(votes.locator("p")).toHaveText([
    "n3 (b), n6 (e), and n7 (f) voted yes: n2 (a)’s log is at least as up to date.",
    /^n1 voted no: the voter’s log \(term 6, index 10\) is more up to date than n2 \(a\)’s \(term 6, index 9\)/,
    /^n4 \(c\) voted no: .*\(term 6, index 11\)/,
    /^n5 \(d\) voted no: .*\(term 7, index 12\)/,
  ]);
  await expect(votes.locator("p").last()).toBeInViewport({ ratio: 1 });
  await button(page, "Share").click();
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  const reader = await page.context().newPage();
  await reader.goto(link);
  await expect(reader.locator("[data-log=n7]")).toContainText("(f)");
  await expect(reader.getByRole("region", { name: "Votes" })).toContainText("Votes for n2 (a), term 8");
  await expect(reader.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);

  await reader.getByRole("slider", { name: "Playback position" }).press("Home");
  await button(reader, "n5 (d) times out").click();
  await expect(reader.getByRole("region", { name: "Votes" })).toContainText("7 of 7 · elected");
});

test("an embedded exercise waits for its reader, and pauses once the candidate has lost", async ({ page, hosts }) => {
  await startFrom(page, "S1: 1 1\nS2: 1 2\nS3: 1 2 2");
  await expect(button(page, "n1 S1 times out")).toBeVisible();
  await chooseInMenu(page, "Embed");
  const code = page.getByLabel("Code to paste");
  await expect(code).toHaveValue(/ s="1\./);
  const element = /<lockstep-story.*<\/lockstep-story>/s.exec(await code.inputValue())?.[0];
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script><main style="width:688px">${element}</main>`),
  );
  const frame = page.frameLocator("lockstep-story iframe");
  await frame.getByRole("button", { name: "n1 S1 times out" }).click();
  await expect(frame.getByRole("region", { name: "Votes" })).toContainText("1 of 3 · not elected");
  await expect(frame.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  expect(await virtualTime(frame)).toBeLessThan(0.15);
});

test("refused logs name their line, and stay through Escape, a reload and a closed tab", async ({ page, context }) => {
  const typed = "(a) 1 2\n\n(b) 1 1 2";
  await startFrom(page, typed);
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("Line 3: term 2 begins at index 3");
  await page.keyboard.press("Escape");
  await page.reload();
  await openForm(page);
  await expect(field(page)).toHaveValue(typed);

  await page.close();
  const next = await context.newPage();
  await next.goto("/?sandbox=raft");
  await openForm(next);
  await button(next, "Continue an earlier table").click();
  await expect(field(next)).toHaveValue(typed);
});

test("taking over Figure 7 keeps its labels and its first columns", async ({ page }) => {
  await page.goto("/?story=figure-7&scene=1&autoplay=0");
  await button(page, "Take over").click();
  await expect(page.locator("[data-log=n5]")).toContainText("(d)");
  await expect(page.locator("[data-log=n5] [data-entry]")).toHaveCount(12);
  await expect(page.locator("[data-log=n5] [data-entry='1']")).toBeInViewport({ ratio: 1 });
});

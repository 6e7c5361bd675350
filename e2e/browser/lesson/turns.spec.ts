/** What is said after a user's action: wrong answers in the page, an embed and a talk, and a case that was changed. */
import { AxeBuilder } from "@axe-core/playwright";
import type { FrameLocator, Page } from "@playwright/test";
import { member, shareLink } from "../cluster.ts";
import { expect, test } from "../embed/host.ts";
import { chooseFault, sceneOf as scene } from "../lesson.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const WRONG = "That was not the answer.";
const button = (root: Page | FrameLocator, name: string | RegExp) => root.getByRole("button", { name }).first();
const toTheEnd = (page: Page) => page.getByRole("slider").press("End");

async function openScene(page: Page, story: string, n: number): Promise<void> {
  await page.goto(`/?story=${story}`);
  await button(page, new RegExp(`^Scene ${n}:`)).click();
}

test("the expected action is not enough: a turn is done when its outcome is on screen", async ({ page }) => {
  await openScene(page, "redis-lock", 3);
  await button(page, "Heal").click();
  await expect(scene(page)).toContainText("You reconnected n2.");
  await toTheEnd(page);
  await button(page, "Crash the primary").click();
  await expect(scene(page)).toContainText("You crashed n1.");
  await button(page, /^Next/).click();
  await expect(scene(page)).toContainText("It knows that the lock is A’s.");
  await toTheEnd(page);
  await expect(scene(page)).toContainText("A has the lock.");
  await expect(page.getByRole("status")).toContainText(WRONG);
  await expect(page.getByText("✓")).toBeHidden();
  await button(page, "Show me").click();
  await expect(scene(page)).toContainText("The replica takes over.");
  await expect(page.getByText("✓")).toBeHidden();
  await toTheEnd(page);
  await expect(page.getByText("✓ Done.")).toBeVisible();
});

test("a wrong answer is played out, and Try again brings back the question with Hint and Show me", async ({ page }) => {
  await openScene(page, "kubernetes-lease", 3);
  await expect(page).toHaveTitle(/^Kubernetes leader election .* · Two pods, both in charge · Lockstep$/);
  await chooseFault(page, "Isolate A");
  await expect(page).toHaveTitle("Kubernetes leader election (Lease, client-go) · Lockstep");
  await expect(page.getByRole("status")).toContainText(WRONG);
  await toTheEnd(page);
  await expect(scene(page)).toContainText("B gets the job.");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await button(page, "Try again").click();
  await expect(scene(page)).toContainText("Your turn");
  await scene(page).getByRole("button", { name: "Hint" }).click();
  await expect(scene(page)).toContainText("Pause it.");
  await expect(scene(page).getByRole("button", { name: "Show me" })).toBeVisible();
});

test("crashed servers hold no election", async ({ page }) => {
  await openScene(page, "lease-and-leader", 3);
  await member(page, "n2").click();
  await expect(scene(page)).toContainText("You crashed n2.");
  await member(page, "n3").click();
  await expect(scene(page)).toContainText("Quorum is lost");
  await expect(page.getByText("hold an election")).toBeHidden();
});

test("a put whose leader crashes is followed until etcdctl returns", async ({ page }) => {
  await openScene(page, "one-put", 3);
  await button(page, "Crash the leader").click();
  await expect(scene(page)).toContainText("You crashed n1.");
  await toTheEnd(page);
  await expect(page.getByRole("group", { name: "Console" })).toContainText(/OK|Error/);
});

test("an embed offers a retry, a hint and the solution", async ({ page, hosts }) => {
  await page.goto(hosts.page(hosts.frame("story=job-election&at=step:3&start=still")));
  const frame = page.frameLocator("iframe");
  await button(frame, "Crash A").click();
  await expect(frame.getByText(WRONG)).toBeVisible();
  await expect(button(frame, "Try again")).toBeVisible();
  await button(frame, "Hint").click();
  await expect(frame.getByText("A must stay alive")).toBeVisible();
  await button(frame, "Show me").click();
  await expect(frame.getByText("etcd hears nothing from A.")).toBeVisible();
});

test("a talk offers a retry, which returns to the turn's stop", async ({ page }) => {
  await page.goto("/talk.html#story=crash-the-leader&stop=2");
  const slide = page.locator("main");
  await expect(slide).toHaveAttribute("data-stands", "2");
  await member(page, "n1").click();
  await expect(slide.getByRole("status")).toContainText(WRONG);
  await button(page, "Try again").click();
  await expect(slide).toHaveAttribute("data-stands", "2");
  await expect(member(page, "n1")).toHaveAccessibleName(/follower/);
});

test("a modified case drops the case's text, in the sandbox and in an embed of its link", async ({ page, hosts }) => {
  const titlePattern = /Three clients, one lock|They hold the lock in turn/;
  const embed = async (link: string): Promise<FrameLocator> => {
    await page.goto(hosts.page(hosts.frame(new URL(link).hash.slice(1))));
    const frame = page.frameLocator("iframe");
    await expect(member(frame, "n1")).toBeVisible();
    return frame;
  };
  await page.goto("/?sandbox=locks");
  await expect(page.getByRole("banner")).toContainText(titlePattern);
  const asWritten = await shareLink(page);
  await page.keyboard.press("Escape");
  await member(page, "n2").click();
  await expect(page.getByRole("banner")).not.toContainText(titlePattern);
  const changed = await shareLink(page);
  await expect((await embed(changed)).locator("main")).not.toContainText(titlePattern);
  const frame = await embed(asWritten);
  await expect(frame.getByRole("heading", { level: 1 })).toContainText(titlePattern);
  // The title is part of the host's article, so a reader's fault keeps it.
  await member(frame, "n2").click();
  await expect(member(frame, "n2")).toHaveAccessibleName(/crashed/);
  await expect(frame.getByRole("heading", { level: 1 })).toContainText(titlePattern);
  await expect(frame.locator("main")).not.toContainText("They hold the lock in turn");
});

test("a PostgreSQL run shows no Raft terminology", async ({ page, hosts }) => {
  await page.goto(hosts.page(hosts.frame("story=pg-row-hangs&start=still&speed=deserved&at=0")));
  const frame = page.frameLocator("iframe");
  await expect(frame.getByText("No events yet.")).toBeVisible();
  await expect(frame.locator("main")).not.toContainText(/follower|votes/);
});

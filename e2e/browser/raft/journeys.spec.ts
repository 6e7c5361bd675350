import type { Page } from "@playwright/test";
import {
  currentLeader,
  expectLoadedHash,
  hashIn,
  leader,
  logRows,
  member,
  members,
  openCluster,
  openPanel,
  pause,
  progressOf,
  SEED,
  shareLink,
  virtualTime,
  write,
} from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("a click crashes the leader, another is elected, a click restarts the first, and a link replays it all", {
  tag: "@quick",
}, async ({ page, context }) => {
  await openCluster(page);
  const first = await currentLeader(page);
  await member(page, first.id).click();
  await expect(member(page, first.id)).toHaveAccessibleName(`${first.id}: crashed, last in term ${first.term}`);
  await expect(leader(page)).toHaveCount(1);
  const second = await currentLeader(page);
  expect(second.id).not.toBe(first.id);
  expect(second.term).toBeGreaterThan(first.term);
  await page.screenshot({ path: ".tmp/shots/re-election.png" });
  await member(page, first.id).click();
  await expect(member(page, first.id)).toHaveAccessibleName(`${first.id}: follower, term ${second.term}`);

  await write(page, "pears");
  await expect.poll(async () => Object.values(await progressOf(page, "pears")).includes("applied")).toBe(true);
  await pause(page);
  const link = await shareLink(page);
  expect(hashIn(link)).toMatch(/^[0-9a-f]{16}$/);

  const other = await context.newPage();
  await other.goto(link);
  await expect(leader(other)).toHaveCount(1);
  const at = await virtualTime(page);
  await expect.poll(() => virtualTime(other)).toBe(at);
  await expect(other.getByRole("alert").filter({ hasText: "differs" })).toHaveCount(0);
  await expectLoadedHash(other, hashIn(link));
});

test("a write on the minority side of a partition never commits, and the logs converge after healing", async ({
  page,
}) => {
  await openCluster(page);
  // Time stands still meanwhile: a leader that hears from no majority steps down within an election timeout.
  await pause(page);
  const old = await currentLeader(page);
  await page.getByRole("button", { name: "Partition…" }).click();
  const dialog = page.getByRole("dialog", { name: "Partition the cluster" });
  await dialog.getByRole("button", { name: "Partition" }).click();
  await write(page, "lost", old.id);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(async () => (await progressOf(page, "lost"))[old.id]).toBe("uncommitted");

  // The other side elects a leader of its own, and goes on.
  const elsewhere = leader(page).and(page.locator(`:not([aria-label^="${old.id}:"])`));
  await expect(elsewhere).toHaveCount(1);
  await page.screenshot({ path: ".tmp/shots/split.png" });
  expect(
    Object.values(await progressOf(page, "lost")).filter((stage) => /^(?:committed|applied)$/.test(stage)),
  ).toEqual([]);

  await page.getByRole("button", { name: "Heal", exact: true }).click();
  await expect.poll(async () => new Set(await logRows(page)).size).toBe(1);
  await page.screenshot({ path: ".tmp/shots/healed.png" });
  const stages = Object.values(await progressOf(page, "lost"));
  expect(stages.filter((stage) => stage === "committed" || stage === "applied")).toStrictEqual([]);
  await expect(leader(page)).toHaveCount(1);
});

test("step back undoes a step forward, and playback then repeats the same events", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  const hash = async (): Promise<string> => hashIn(await shareLink(page));
  const step = (name: string) => page.getByRole("button", { name }).click();
  // The clock is written a few times a second: it has come to rest by the time the link is there.
  const before = { hash: await hash(), at: await virtualTime(page) };
  await step("Step forward: event");
  await step("Step forward: event");
  await expect.poll(hash).not.toBe(before.hash);
  const after = await hash();
  await step("Step back: event");
  await expect.poll(hash).not.toBe(after);
  await step("Step forward: event");
  await expect.poll(hash).toBe(after);
  await step("Step back: event");
  await step("Step back: event");
  await expect.poll(async () => (await virtualTime(page)) <= before.at).toBe(true);
});

test("a command that does not apply is rejected with the reason", async ({ page }) => {
  await openCluster(page, { members: "1" });
  await member(page, "n1").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await write(page, "too late", "n1");
  await expect(page.getByRole("status").filter({ hasText: "n1 is down" })).toBeVisible();
});

test("an invalid URL is reported, and the page still runs", async ({ page }) => {
  await page.goto(`/?seed=${SEED}&members=99&speed=1#s=1.AAAA`);
  await expect(page.getByRole("alert").filter({ hasText: "members=99" })).toBeVisible();
  await expect(page.getByRole("alert").filter({ hasText: "incomplete" })).toBeVisible();
  await expect(leader(page)).toHaveCount(1);
});

test("switching to maximum speed and back continues the same run", async ({ page }) => {
  await openCluster(page);
  await page.getByLabel("Speed").selectOption("max");
  const before = await virtualTime(page);
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(before + 20);
  await page.getByLabel("Speed").selectOption("1");
  const slow = await virtualTime(page);
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(slow);
  await expect(leader(page)).toHaveCount(1);
});

test("keyboard only: L crashes the leader, space pauses, arrows step", async ({ page }) => {
  await openCluster(page);
  const first = await currentLeader(page);
  await page.keyboard.press("l");
  await expect(member(page, first.id)).toHaveAccessibleName(/crashed/);
  await page.keyboard.press(" ");
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  const at = await virtualTime(page);
  // Several events may share an instant: time moves on after the last of them.
  await expect(async () => {
    await page.keyboard.press("ArrowRight");
    expect(await virtualTime(page)).toBeGreaterThan(at);
  }).toPass();
});

test("where workers are forbidden, the cluster runs in the page and says so", async ({ page }) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(globalThis, "Worker");
  });
  await openCluster(page);
  await expect(page.getByRole("alert").filter({ hasText: "Web Workers are unavailable here" })).toBeVisible();
});

test("a machine is added as a learner, catches up, is promoted, and counts towards the quorum", async ({ page }) => {
  await openCluster(page);
  await write(page, "apples");
  await openPanel(page, "Cluster");
  const region = page.getByRole("region", { name: "Members" });
  await region.getByRole("button", { name: "Add n6 as learner" }).click();
  await expect(member(page, "n6")).toHaveAccessibleName(/^n6: learner/);
  await expect(page.getByText(/ · 1 learner/)).toBeVisible();
  await expect.poll(async () => (await progressOf(page, "apples"))["n6"]).toBe("applied");

  await menuOf(page, "n6", "Promote to voter");
  await expect(member(page, "n6")).toHaveAccessibleName(/^n6: follower/);
  await expect(page.getByText("6 of 6 up")).toBeVisible();
  await menuOf(page, "n6", "Remove from the cluster");
  await expect(member(page, "n6")).toHaveAccessibleName("n6: removed");
  await menuOf(page, "n6", "Remove the machine");
  await expect(members(page)).toHaveCount(5);
});

test("a member's menu, by keyboard: it gets the leadership, takes a snapshot, pauses and resumes", async ({ page }) => {
  await openCluster(page);
  const { id, term } = await currentLeader(page);
  const successor = id === "n2" ? "n3" : "n2";
  await menuOf(page, successor, "Transfer leadership to it");
  await expect(member(page, successor)).toHaveAccessibleName(`${successor}: leader, term ${term + 1}`);
  // A snapshot has only applied entries, and the new leader may have none yet.
  await expect(async () => {
    await menuOf(page, successor, "Take a snapshot");
    expect((await logRows(page)).some((row) => row.startsWith("to "))).toBe(true);
  }).toPass();
  await menuOf(page, successor, "Pause");
  await expect(member(page, successor)).toHaveAccessibleName(/paused/);
  await expect(leader(page).and(page.locator(`:not([aria-label^="${successor}:"])`))).toHaveCount(1);
  await menuOf(page, successor, "Resume");
  await expect(member(page, successor)).toHaveAccessibleName(/follower/);
});

test("a story with its safety rule off stops at the violation, and the list links back to it", async ({ page }) => {
  await openCluster(page);
  await openPanel(page, "Cases");
  const stories = page.getByRole("region", { name: "Stories" });
  await stories.getByText("Two leaders in one term").click();
  await stories.getByRole("button", { name: "Two leaders in one term: Rule off" }).click();
  await expect(page.getByRole("note")).toContainText("Rules switched off: Forget the vote on restart");

  const picture = page.locator("[data-picture]");
  await expect(picture.getByRole("button", { name: /^Invariant violated/ })).toBeVisible();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await openPanel(page, "Timeline and captions");
  await expect(page.getByRole("region", { name: "What just happened" })).toContainText("voted for both n1");
  await picture.getByRole("button", { name: /^Invariant violated/ }).click();
  const jump = page.getByRole("button", { name: /^Go to event \d+/ });
  const at = Number(/at ([\d.]+) s/.exec(await jump.innerText())?.[1]);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(at + 0.05);
  await jump.click();
  await expect.poll(() => virtualTime(page)).toBe(at);

  await openPanel(page, "Cases");
  await stories.getByRole("button", { name: "Two leaders in one term: Rule on" }).click();
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0.6);
  await expect(picture.getByRole("button", { name: /invariants hold/ })).toBeVisible();
});

test("PreVote can be enabled during a run, and a read returns the value", async ({ page }) => {
  await openCluster(page);
  await openPanel(page, "Cluster");
  const setting = page.getByRole("checkbox", { name: "PreVote" });
  await setting.click();
  await expect(setting).toBeChecked();
  await write(page, "pears");
  await expect.poll(async () => Object.values(await progressOf(page, "pears")).includes("applied")).toBe(true);
  const panel = page.getByRole("region", { name: "Write" });
  await panel.getByRole("button", { name: "Read" }).click();
  await expect(panel.getByRole("list", { name: "Reads" })).toContainText("read pears");
});

test("a command in the past creates a branch, and the user can switch back to the old one", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  const { id } = await currentLeader(page);
  await page.getByRole("slider", { name: "Playback position" }).press("Home");
  await expect.poll(() => virtualTime(page)).toBe(0);
  await member(page, id).click();
  await page.getByRole("button", { name: "1 other branch" }).click();
  await page.getByRole("button", { name: /^Switch/ }).click();
  const moment = page.getByRole("slider", { name: "Playback position" });
  // Its end is where that future has come to, once the page has been told.
  await expect(moment).not.toHaveAttribute("aria-valuemax", "0");
  await moment.press("End");
  await expect(member(page, id)).toHaveAccessibleName(/leader/);
});

/** Chooses from a member's menu, by keyboard. */
async function menuOf(page: Page, id: string, entry: string): Promise<void> {
  await member(page, id).focus();
  await page.keyboard.press("m");
  await page.getByRole("menuitem", { name: entry }).press("Enter");
}

test("locks: a paused holder still believes it holds the lock, and its late write is reported", async ({ page }) => {
  await page.goto("/?sandbox=locks");
  await openPanel(page, "Stories");
  await page.getByRole("complementary").getByText("Redis: SET NX PX with a token").click();
  await page.getByRole("link", { name: "Paused holder: Redis token" }).click();
  await expect(page.getByRole("heading", { name: /is the primary$/ })).toBeVisible();
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "10×" });
  await openPanel(page, "History");
  await expect(page.getByRole("complementary").getByText(/^A and B both claimed the lock/)).toBeVisible();
  await expect(page.getByRole("complementary").getByText("1 update was lost")).toBeVisible();
  await page.screenshot({ path: ".tmp/shots/lock-overlap.png" });
});

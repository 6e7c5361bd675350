/** Emergencies, played through with what the page offers. */
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import {
  currentLeader,
  expectLoadedHash,
  hashIn,
  leader,
  member,
  members,
  openCluster,
  openPanel,
  shareLink,
  virtualTime,
} from "../cluster.ts";
import { expect, press, test } from "../harness.ts";
import { section } from "../header.ts";
import { variantOf } from "../tiers.ts";

test.use({ frameClock: FAST });

const wayOut = (page: Page) => page.getByRole("group", { name: "Recovery" });

async function openEtcd(page: Page): Promise<void> {
  await openCluster(page);
  await section(page, "etcd").click();
  await expect(members(page)).toHaveCount(3);
  await expect(leader(page)).toHaveCount(1);
}

async function type(page: Page, line: string, answer: RegExp): Promise<void> {
  await page.locator("#console-line").fill(line);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText(answer);
}

test("a database of the chosen release and quota is filled, compacted, defragmented and disarmed", async ({ page }) => {
  await openEtcd(page);
  await openPanel(page, "Cluster");
  await page.getByLabel("Release").selectOption("3.4.23");
  await page.getByLabel("Database quota").fill("100");
  await page.getByLabel("Database quota").press("Enter");
  await openPanel(page, "Storage");
  await press(page, "Fill the database");
  await press(page, "1. Compact");
  await expect(page.getByRole("log")).toContainText("compacted");
  await press(page, "2. Defragment");
  await expect(page.getByRole("log")).toContainText(/(?:Finished defragmenting[^]*){3}/);
  await press(page, "3. Disarm");
  await expect(wayOut(page)).toBeHidden();
  await type(page, "put a 1; endpoint status", /status\s*OK[^]*3\.4\.23/);
});

test(
  "a lost majority is restored from a snapshot and grows again, and a link shows the same",
  variantOf("a wiped member of etcd"),
  async ({ page }) => {
    await openEtcd(page);
    await type(page, "put a kept", /OK/);
    for (const id of ["n2", "n3"]) await member(page, id).click();
    for (const step of ["Save a snapshot of n1", "Restore n1.db", "Start from restored-1.etcd", "Add and start n2"])
      await press(page, step);
    await expect(members(page)).toHaveCount(2);
    await type(page, "get a --endpoints=n2:2379", /2379\s*a\s*kept/);
    const link = await shareLink(page);
    await page.goto("about:blank");
    await page.goto(link);
    await expect(page.getByRole("log")).toContainText(/2379\s*a\s*kept/);
    await expect(page.getByRole("button", { name: "Play", exact: true }).last()).toBeVisible();
    await expectLoadedHash(page, hashIn(link));
  },
);

for (const [subject, open] of [
  ["Raft", openCluster],
  ["etcd", openEtcd],
] as const)
  test(`a wiped member of ${subject} panics, is removed and is added again`, {
    tag: subject === "etcd" ? [] : "@long",
  }, async ({ page }) => {
    await open(page);
    // A member that has acknowledged nothing yet has nothing to forget.
    await expect.poll(() => virtualTime(page)).toBeGreaterThan(0.6);
    const id = (await currentLeader(page)).id === "n2" ? "n3" : "n2";
    await member(page, id).click();
    await member(page, id).click({ button: "right" });
    await page.getByRole("menuitem", { name: "Wipe its disk" }).click();
    await member(page, id).click();
    await expect(page.getByRole("alert").getByText(`${id} panicked`)).toBeVisible();
    await press(page, `Remove ${id}`);
    await press(page, `Add ${id} again`);
    await expect(wayOut(page)).toBeHidden();
    await expect(member(page, id)).toHaveAccessibleName(/follower, term [1-9]/);
  });

test(
  "a member that was added but never started can be started with its Start button",
  variantOf("a wiped member of etcd"),
  async ({ page }) => {
    await openEtcd(page);
    await openPanel(page, "Cluster");
    await page.getByRole("slider", { name: "Members" }).fill("1");
    await page.getByLabel("Database quota").press("Enter");
    await expect(members(page)).toHaveCount(1);
    await type(page, "member add n2 --peer-urls=http://n2:2380", /added to cluster/);
    await press(page, "Start n2");
    await type(page, "put a 1", /OK/);
  },
);

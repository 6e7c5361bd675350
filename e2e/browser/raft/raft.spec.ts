/** The Raft page: its steps, the vote tally, the logs, and the faults that its controls inject. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { member, openCluster, openPanel, pause, withoutQuorum } from "../cluster.ts";
import { FAST } from "../clock.ts";
import { expect, test } from "../embed/host.ts";
import { button, press } from "../harness.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { scrolling } from "../picture.ts";

const COMMITTED = "[data-entry][data-committed]";

async function choose(page: Page, id: string, entry: string): Promise<void> {
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: entry }).click();
}

test("one click writes, and the page explains why a vote was denied", async ({ page }) => {
  await openCluster(page);
  await member(page, "n1").click();
  await expect(button(page, "Write x=1")).toHaveAccessibleDescription(/Goes to n5, the leader/);
  await press(page, "Write x=1");
  await expect(page.locator(COMMITTED, { hasText: "x=1" })).toHaveCount(4);
  await expect(page.locator("[data-log=n2] ol")).toHaveAccessibleName(/matchIndex 2, nextIndex 3$/);
  await expect(page.getByRole("button", { name: "Write x=2" })).toBeVisible();

  await expect(button(page, "Restart n1")).toBeVisible();

  await pause(page);
  await choose(page, "n2", "Time out now");
  await choose(page, "n3", "Time out now");
  await page.getByLabel("Speed").selectOption("0.01");
  await press(page, "Play");
  const votes = page.getByRole("region", { name: "Votes" });
  // The tally opens on the rival with more votes, which depends on the instant of the pause.
  await votes.getByRole("button", { name: "n2" }).click();
  await expect(votes).toContainText("n3 voted no: already voted for n3 in this term");
  await pause(page);
  await votes.getByRole("button", { name: "n3" }).click();
  await expect(votes).toContainText("Votes for n3, term 2");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("Time out now elects a follower, and a second partition adds a third side", async ({ page }) => {
  await openCluster(page);
  // With CheckQuorum, the voters would ignore a request that comes while the leader is alive.
  await openPanel(page, "Cluster");
  const checkQuorum = page.getByRole("checkbox", { name: "CheckQuorum" });
  await checkQuorum.click();
  await expect(checkQuorum).not.toBeChecked();
  await page.getByRole("complementary").locator("> header button").click();
  await choose(page, "n2", "Time out now");
  await expect(page.getByRole("heading", { name: "n2 leads term 2." })).toBeVisible();
  await expect(page.getByRole("region", { name: "Votes" })).toContainText("5 of 5 · elected");
  await expect(page.getByRole("region", { name: "Votes" }).locator("[data-state=granted]")).toContainText(["n3"]);

  await pause(page);
  await press(page, "Partition…");
  await press(page, "Partition");
  await expect(page.getByText("partition 3 | 2")).toBeVisible();
  await expect(withoutQuorum(page)).toHaveCount(2);
  await press(page, "Partition…");
  await page.getByRole("dialog").getByLabel("n5").selectOption({ label: "New side" });
  await press(page, "Partition");
  await expect(page.getByText("partition 2 | 2 | 1")).toBeVisible();
  await expect(withoutQuorum(page)).toHaveCount(5);
});

test("a write to the new leader does not wait for one to the old leader", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  await choose(page, "n5", "Isolate");
  await press(page, "Write x=1");
  await openPanel(page, "Write");
  await page.getByLabel("Speed").selectOption("0.1");
  await press(page, "Play");
  await expect(button(page, "Write x=2")).toHaveAccessibleDescription(/Goes to n[1-4], the leader/);
  await press(page, "Write x=2");
  const outcomeOf = (value: string) => page.getByRole("rowheader", { name: value }).locator("[data-outcome]");
  await expect(outcomeOf("x=2")).toHaveAttribute("data-outcome", "done");
  await expect(outcomeOf("x=1")).toHaveAttribute("data-outcome", "pending");
});

/** Runs in the page. A step may pass between two polls, so the page lists each one that becomes the current step. */
function recordSteps(): void {
  const steps: string[] = [];
  Reflect.set(globalThis, "steps", steps);
  new MutationObserver(() => {
    const step = document.querySelector<HTMLElement>("[data-chain] > [aria-current=step]")?.title;
    if (step !== undefined && step !== steps.at(-1)) steps.push(step);
  }).observe(document, { subtree: true, childList: true, attributeFilter: ["aria-current"] });
}

test.describe("at Auto", () => {
  test.use({ frameClock: FAST });

  test("the first election and a write show their steps in order, with at most 195 words at rest", async ({ page }) => {
    const takeSteps = (): Promise<string[]> => page.evaluate("steps.splice(0)");
    const expectRest = async (committed: number): Promise<void> => {
      await expect(page.locator(COMMITTED)).toHaveCount(committed);
      await expect(page.locator("[data-chain]")).toHaveCount(0);
    };
    await page.addInitScript(recordSteps);
    await page.goto("/?sandbox=raft");
    await expect(page.getByLabel("Speed")).toHaveValue("auto");
    await expectRest(5);
    expect(await takeSteps()).toEqual([
      "a timer runs out",
      "n5 asks for votes",
      "waiting for votes",
      "n5 leads, and sends a no-op",
      "n5 leads, and commits a no-op",
    ]);
    const words = (await page.locator("body").innerText()).split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
    expect(words.length, words.join(" ")).toBeLessThanOrEqual(195);
    await press(page, "Write x=1");
    await expectRest(10);
    expect(await takeSteps()).toEqual(["A sends x=1", "the leader copies", "waiting for a majority", "n5 answers"]);
  });
});

test("just after an election, a follower shows whom it voted for", async ({ page }) => {
  await page.goto(`/#${await linkAfter("run raft; at 0.22")}`);
  await expect(page.locator("[data-lane=n3]")).toContainText("voted n5");
});

test("each log shows twelve entries with their terms at 1280x720", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const writes = Array.from({ length: 11 }, (_, i) => `write x=${i + 1}; at ${(11 + i) / 10}`);
  await page.goto(`/#${await linkAfter(`run raft; at 1; ${writes.join("; ")}; at 2.5`)}`);
  await expect(page.locator(COMMITTED)).toHaveText(Array.from({ length: 5 * 12 }, () => /^(?:term |T)1/));
  for (const entry of await page.locator("[data-entry='1'], [data-entry='12']").all())
    await expect(entry).toBeInViewport({ ratio: 1 });
  expect(await scrolling(page)).toEqual([]);
});

test("a click on a copy's token holds the copy, and a click on a link cuts the link", async ({ page }) => {
  await page.goto(`/#${await linkAfter("run raft; at 1; write x=1; until copies")}`);
  await page.locator("[data-flight=append][data-on-token]").last().click();
  await page.getByRole("button", { name: /^Hold:/ }).click();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-flight=append][data-held]")).toHaveCount(1);
  // A link's button appears under the pointer, which has to come to the link first.
  await page.locator("[data-link='n3 n4']").hover({ force: true });
  await page.locator("[data-break='n3 n4']").click();
  await expect(page.locator("[data-link][data-look=cut]")).toHaveAttribute("data-link", "n3 n4");
  await expect(button(page, "Heal")).toBeVisible();
});

test("a live embed fits a column of 688 px, and takes a write", async ({ page, hosts }) => {
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script>
      <main style="width:688px"><lockstep-story sandbox="raft" speed="1" start="now"></lockstep-story></main>`),
  );
  const frame = page.frameLocator("lockstep-story iframe");
  await expect(frame.locator(COMMITTED)).toHaveCount(5);
  const write = frame.getByRole("button", { name: "Write x=1" });
  for (const part of [frame.locator("[data-picture]"), write]) await expect(part).toBeInViewport({ ratio: 1 });
  await write.click();
  await expect(frame.locator(COMMITTED, { hasText: "x=1" })).toHaveCount(5);
  expect(await scrolling(frame)).toEqual([]);
});

test("a leader that a higher term deposes says so, and a removed member is marked", async ({ page }) => {
  await page.goto(`/#${await linkAfter("run raft; at 1; time-out n3; at 1.1")}`);
  await expect(page.locator("[data-log=n5]")).toContainText("saw term 2, and stepped down");
  await page.goto(`/#${await linkAfter("run raft; at 1; remove n1; at 1.1; write x=1; at 1.2")}`);
  await expect(page.locator("[data-log=n1]")).toContainText("not in the cluster");
});

/** The space-time diagram, from a story and from the sandbox. */
import { readFile } from "node:fs/promises";
import { AxeBuilder } from "@axe-core/playwright";
import { currentLeader, leader, openCluster, pause, virtualTime } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { chooseInMenu } from "../header.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a story's question opens its answer, which can be read as a list and saved", async ({ page }) => {
  await page.goto("/story/pause-open-write/?scene=3");
  await page.getByRole("button", { name: "Why does B hold the lock?" }).click();
  const view = page.getByRole("dialog", { name: "Space-time" });
  await expect(view.getByRole("heading")).toHaveText("Why does B hold the lock?");
  await view.getByRole("button", { name: "Why was B’s update lost?" }).click();
  await expect(view.getByRole("listitem")).toHaveText([/A is paused/, /TTL runs out/, /B has the lock/, /overwrites/]);
  expect((await new AxeBuilder({ page }).include("dialog").analyze()).violations).toEqual([]);

  await view.getByText("Save…").click();
  const files = { SVG: /^<svg.*A resumes/s, PNG: /^.PNG/, "JSON Lines": /^\{"id":1,"cause":0/, ShiViz: /^\(\?<host>/ };
  for (const [name, begins] of Object.entries(files)) {
    const [file] = await Promise.all([page.waitForEvent("download"), view.getByRole("button", { name }).click()]);
    expect(await readFile(await file.path(), "utf8")).toMatch(begins);
  }

  await view.getByRole("button", { name: "As a list" }).click();
  await expect(view.getByRole("table", { name: "States" })).toContainText("A: not the holder");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Why does B hold the lock?" })).toBeFocused();
});

test("the sandbox explains why there is no leader; keys and clicks seek, and the wheel moves the visible range", async ({
  page,
}) => {
  await openCluster(page, { autoplay: "1" });
  await pause(page);
  const [{ id }, crashedAt] = [await currentLeader(page), await virtualTime(page)];
  await leader(page).click();
  await expect(leader(page)).toHaveCount(0);
  await page.getByRole("main").getByRole("button", { name: "Why?" }).click();
  const view = page.getByRole("dialog", { name: "Space-time" });
  await expect(view.getByRole("heading")).toHaveText("Why is there no leader?");
  await expect(view.getByRole("listitem").first()).toHaveText(`The leader, ${id}, crashes.`);
  await expect(
    view.getByText(`Replayed without this fault, it does not happen at this time: ${id} crashed`),
  ).toBeVisible();

  const diagram = view.getByRole("application");
  await diagram.press("0");
  await diagram.press("Home");
  await diagram.press("PageDown");
  await diagram.press("Enter");
  await expect(view.getByRole("listitem").first()).toContainText("Its timer fires first.");

  await diagram.press("0");
  await diagram.click({ position: { x: 600, y: 4 } });
  await diagram.dispatchEvent("wheel", { deltaY: -1_000, clientX: 640, clientY: 300 });
  await view.getByRole("button", { name: "As a list" }).click();
  await expect(view.getByRole("table", { name: /^Events, 0\.000 s/ })).toHaveCount(0);
  await view.getByRole("button", { name: "Whole run" }).click();
  await expect(view.getByRole("table", { name: /^Events, 0\.000 s/ })).toBeVisible();
  await view.getByRole("button", { name: "Back to the stage" }).click();
  await expect.poll(() => virtualTime(page)).toBeLessThan(crashedAt);
});

test("the suggested question names a leader by its id, and a holder by its letter", async ({ page }) => {
  await page.goto("/?story=lease-and-leader&autoplay=0");
  await expect(page.getByRole("button", { name: "Why does n1 lead?" })).toBeVisible();
  await page.goto("/?story=pause-open-write&scene=3&autoplay=0");
  await expect(page.getByRole("button", { name: "Why does B hold the lock?" })).toBeVisible();
});

test("Back closes the diagram, and Forward opens it again", async ({ page }) => {
  // A busy browser fires a dialog's `close` event after the next key press. Here it never arrives.
  await page.addInitScript(() => addEventListener("close", (event) => event.stopPropagation(), true));
  await page.goto("/?sandbox=raft");
  await chooseInMenu(page, "Space-time");
  for (const _ of [1, 2]) {
    await expect(page.getByRole("dialog")).toBeVisible();
    await page.goBack();
    await expect(page.getByRole("dialog")).toBeHidden();
    await page.goForward();
  }
  await expect(page.getByRole("dialog")).toBeVisible();
});

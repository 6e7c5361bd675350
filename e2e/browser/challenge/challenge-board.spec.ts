/** What the "Break it" board explains. The files are frozen revisions, so a change to the course does not affect them. */
import { readFileSync } from "node:fs";
import { expect, type Page, test } from "@playwright/test";
import { packLink } from "../../../app/shared/link/link.ts";
import { button } from "../harness.ts";

const fileOf = (id: string): Record<string, unknown> =>
  JSON.parse(
    readFileSync(new URL(`../../../engine/story/challenge/course/revision-1/${id}.json`, import.meta.url), "utf8"),
  );
const region = (page: Page, name: string) => page.getByRole("region", { name, exact: true });
const REPLAY = "Replay my moves with the rule on";

async function open(page: Page, body: object, path = "/?challenge"): Promise<void> {
  const link = await packLink(body);
  await page.goto(`${path}#${link.ok ? link.value : ""}`);
}

async function act(page: Page, verb: string, target: string): Promise<void> {
  await button(page, new RegExp(`^${verb}…`)).click();
  await region(page, "Actions")
    .getByRole("button", { name: `${verb} ${target}` })
    .click();
  await expect(page.locator("[aria-busy=true]")).toHaveCount(0);
}

test("the rule stops a solution, and neither that replay nor Why? disturbs it", async ({ page }) => {
  const challenge = fileOf("lose-a-write");
  await open(page, { challenge, answer: challenge["solution"] });
  await expect(region(page, "Solved")).toBeVisible();
  const solvedAt = await page.getByRole("timer").innerText();
  await button(page, REPLAY).click();
  await expect(region(page, "Your moves with the rule on")).toContainText("n2 refuses to vote for n3");
  await expect(region(page, "Votes")).toContainText("n2 voted no: the voter’s log");
  await expect(region(page, "Goal")).toContainText("1 of 3 reached");
  await page.locator("[data-member=n2]").click();
  await expect(page.getByText("This is a replay.")).toBeVisible();
  await button(page, "Why was this vote refused?").click();
  await expect(page.getByRole("dialog")).toContainText(/n2 refuse/);
  await page.keyboard.press("Escape");
  await page.keyboard.press("ArrowLeft");
  await button(page, "Back to my solution").click();
  await expect(button(page, REPLAY)).toBeFocused();
  await expect(page.getByRole("timer")).toHaveText(solvedAt);
});

test("on a phone the goals and actions are in view, messages have captions, and a voter forgets", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const { solution: _, ...challenge } = fileOf("two-leaders");
  await open(page, { challenge });
  for (const name of ["Goal", "Actions"]) await expect(region(page, name)).toBeInViewport({ ratio: 1 });
  await expect(region(page, "Faults")).toHaveText("Faults 0 of 4 used");
  await act(page, "Isolate", "n3");
  await page.getByLabel("Step by").selectOption("message");
  await expect(async () => {
    await button(page, "Step forward").click();
    expect(await region(page, "Goal").innerText()).toContain("1 of 2 reached");
  }).toPass({ intervals: [0] });
  await expect(page.getByText("Received: granted, n2 to n1. n1 leads term 1.")).toBeVisible();
  await expect(page.getByText("voted n1")).toBeVisible();
  await act(page, "Crash", "n2");
  await act(page, "Restart", "n2");
  await expect(button(page, /^n2: follower, term 1/)).toBeVisible();
  await expect(page.locator("[data-lane=n2]")).not.toContainText("voted");
});

test("an embed admits that moves succeed with the rule on", async ({ page }) => {
  const goals = [{ text: "A member is elected", when: { is: "leads" } }];
  await open(page, { challenge: { ...fileOf("two-leaders"), goals } }, "/embed.html");
  await page.getByRole("slider").press("End");
  await button(page, REPLAY).click();
  await expect(page.getByText("Your moves still reach every goal")).toBeVisible();
  await expect(button(page, "Space-time")).toHaveCount(0);
});

test("Undo keeps an earlier move of the same instant", async ({ page }) => {
  const answer = ["n2", "n3"].map((on) => ({ at: 0.5, do: "isolate", on }));
  await open(page, { challenge: fileOf("lose-a-write"), answer });
  const faults = page.getByRole("listitem").filter({ hasText: /^\s*(Isolate|Crash) n\d/ });
  await expect(faults).toHaveCount(2);
  await button(page, "Undo").click();
  await expect(page.getByRole("timer")).toHaveText("0.500 s");
  await act(page, "Crash", "n1");
  await expect(faults).toHaveText([/Isolate n2/, /Crash n1/]);
});

test("a click on a server answers the question of a target, and otherwise crashes it", async ({ page }) => {
  const faults = page.getByRole("listitem").filter({ hasText: /^\s*(Isolate|Crash) n\d/ });
  await open(page, { challenge: fileOf("lose-a-write") });
  await button(page, /^Isolate…/).click();
  await page.locator("[data-member=n3]").click();
  await expect(faults).toHaveText([/Isolate n3/]);
  await page.locator("[data-member=n2]").click();
  await expect(faults).toHaveText([/Isolate n3/, /Crash n2/]);

  await page.goto("/?challenge=redisson-two-holders");
  await button(page, /^Isolate…/).click();
  await button(page, /^n2\b/).click();
  await expect(faults).toHaveText([/Isolate n2/]);
});

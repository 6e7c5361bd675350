/** The folded picture: when it opens and closes, who can choose it, and which pages load it. */
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import { leader, member } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { chooseFault } from "../lesson.ts";
import { linkAfter } from "../../fixtures/states.ts";

const folded = (page: Page) => page.locator("[data-folded]");
const card = (page: Page, name: string) => page.getByRole("group", { name: `Client ${name}` });

/** Shared from the fair lock's lesson after a crash of the leader, when its clients arrived as B, C and A. */
const EARLIER_FAIR_LOCK =
  "s=1.dVLLbtswEPyXPSuAJNc1qluAtrcALdCkhyAHmlzVRPgQliu7QqB_75KyhDhAeZF2uI-Z4b7BGbpmVwGhtgNC11aQEI2AFegYevsHujfw6I9ICTrJZOttEBSQtYEKBsKnyFLKNKIUnVC__hwjjX6FAvIl0mtu5BRj0NODDdDt67quNkT93ZCY0g-kB-ucjZInkBkHZ7VkfsAJIxmkG3SWdJvKtD5NQZdZbem8xHnSEnOk8JssoyjrlUsotdpZDJxKe6eOuU2aEqO_Kr7rlSWRfVZkVWBBPQaD2QkXtYxdPtlGOq-e9SIxm1qGiGWKlE_Fj5sSZgfd57qcChbPdlt4Jfpcv1RwRMXfLSUuPHP0TYZNi7CSTsg5btbYybNJdhidqyBewldUxtmAGynC4vGifCO_l4s4BiO_zXt3nsUWVsT30rNZ3NxUzXP17vb_N7uPZSJMnB5-WY9X5iJbkX8clt2QM2cS0XtVKAmLvEg7Yamk4aGpparZMrLDPOW1Bk0qncq2Ro1JSiE0UCbeFK7dTjm7g09fDofWmF637f6gTJPf3eKlLIUsj_gLeR3u1idnlZ8zb_08_wM";

test.describe(() => {
  test.use({ frameClock: FAST });

  test("a lesson unfolds when its leader crashes, and folds again after the repair", async ({ page }) => {
    await page.goto("/?story=fair-lock&scene=5&autoplay=0");
    await expect(folded(page)).toHaveCount(1);
    await chooseFault(page, "Crash n1");
    await expect(folded(page)).toHaveCount(0);
    await expect(leader(page)).toBeVisible();
    await expect(folded(page)).toHaveCount(0);
    await page.getByRole("button", { name: "Restart n1" }).click();
    await expect(folded(page)).toHaveCount(1);
    // The copy of the old picture, which fades out, is gone.
    await expect(folded(page).locator("> [inert]")).toHaveCount(0);
  });
});

test("an author chooses Clients and keys for a caption", async ({ page }) => {
  const story = { title: "Our lock", show: "stack", captions: [{ at: 3, heading: "No leader." }] } as const;
  await page.goto(`/?annotate#${await linkAfter("run; at 2; crash n1; at 6", undefined, story)}`);
  await expect(member(page, "n1")).toBeVisible();
  await expect(folded(page)).toHaveCount(0);
  await page.getByLabel("Stage shows").selectOption("Clients and keys");
  await expect(folded(page)).toHaveCount(1);
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
});

test("a link keeps the run that its lesson had when it was shared", async ({ page }) => {
  await page.goto(`/#${EARLIER_FAIR_LOCK}`);
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await expect(card(page, "A")).toContainText("I have the lock.");
  await expect(page.getByText("2.101 s")).toBeVisible();
  await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
});

for (const [path, isLoaded] of [
  ["/", false],
  ["/?story=lease", true],
] as const)
  test(`${path} ${isLoaded ? "loads" : "does not load"} the folded picture`, async ({ page }) => {
    const scripts: Promise<string>[] = [];
    page.on("response", (response) => response.url().endsWith(".js") && scripts.push(response.text().catch(() => "")));
    await page.goto(path);
    await expect(card(page, "A")).toContainText("I have the lock.");
    await page
      .getByRole("button", { name: /^Crash / })
      .first()
      .click();
    await expect(page.getByRole("button", { name: /^Restart / })).toBeVisible();
    // Only the folded card has these words.
    expect((await Promise.all(scripts)).some((text) => text.includes("just before: "))).toBe(isLoaded);
  });

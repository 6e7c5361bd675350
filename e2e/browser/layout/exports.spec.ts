/** An exported image has the same arrangement of members and the same labels as the screen. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { linkNamed } from "../../stored/corpus.ts";
import { OWN_RUNS, playUrl } from "./own-runs.ts";
import { variantOf } from "../tiers.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

/** The shapes differ in size, so positions are compared as fractions of the box around the members' centres. */
async function membersOn(page: Page) {
  const members = await page.locator("[data-member]").evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, width, height } = (element.querySelector("circle") ?? element).getBoundingClientRect();
      // The picture has a member's term and note beside its disc.
      const whole = element.closest("[data-lane]") ?? element;
      // A small circle abbreviates its term.
      const lines = [...whole.querySelectorAll("b, span, small, text")].map((line) =>
        line.textContent.replace(/^term /, "t"),
      );
      return { id: element.getAttribute("data-member"), x: x + width / 2, y: y + height / 2, lines };
    }),
  );
  const fraction = (axis: "x" | "y", value: number): number => {
    const all = members.map((member) => member[axis]);
    return (value - Math.min(...all)) / (Math.max(...all) - Math.min(...all));
  };
  return members.map((member) => ({ ...member, x: fraction("x", member.x), y: fraction("y", member.y) }));
}

async function sidesOn(page: Page): Promise<string[]> {
  return (await page.getByText(/^(\d of \d: )?(no )?quorum$/).allTextContents()).toSorted();
}

async function expectSameImage(page: Page, labels: readonly string[]): Promise<Page> {
  for (const label of labels) await expect(page.getByText(label).first()).toBeVisible();
  const [members, sides] = [await membersOn(page), await sidesOn(page)];
  await page.getByRole("button", { name: "Share" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("group", { name: "Image of this moment" }).getByRole("button", { name: "SVG" }).click();
  const svg = readFileSync(await (await download).path(), "utf8");
  const image = await page.context().newPage();
  await image.setContent(svg);

  const drawn = await membersOn(image);
  expect(members.length).toBeGreaterThan(2);
  expect(drawn.map(({ id }) => id)).toEqual(members.map(({ id }) => id));
  for (const [i, { id, x, y, lines }] of drawn.entries()) {
    expect(Math.hypot(x - (members[i]?.x ?? 9), y - (members[i]?.y ?? 9)), `the position of ${id}`).toBeLessThan(0.1);
    expect(members[i]?.lines).toEqual(expect.arrayContaining(lines));
  }
  expect(await sidesOn(image)).toEqual(sides);
  for (const label of labels) await expect(image.locator("text", { hasText: label }).first()).toBeVisible();
  return image;
}

test("a sandbox run with a crashed member", async ({ page }) => {
  await page.goto(`/${linkNamed("e8-raft-own").address}`);
  await expectSameImage(page, ["n1 leads term 2", "4 of 5 up · committed up to 4", "order-17"]);
});

test("a partitioned sandbox run", variantOf("a partition in a built-in story"), async ({ page }) => {
  await page.goto(`/${linkNamed("e8-raft-split-ahead").address}`);
  await expectSameImage(page, [
    "no quorum",
    "Partition: n5 leads one side, the other has no leader",
    "partition 4 | 3",
  ]);
});

test("a partition in a built-in story", async ({ page }) => {
  await page.goto("/?story=minority&scene=4&autoplay=0");
  await expectSameImage(page, ["no quorum", "3 of 5 votes", "stale leader"]);
});

test(
  "an author's story with a highlight and three sides",
  variantOf("a partition in a built-in story"),
  async ({ page }) => {
    await page.goto(await playUrl(OWN_RUNS["nine members in three sides"]()));
    await page.getByRole("button", { name: "See n4." }).first().click();
    await expect(page.locator("[data-highlighted]")).toBeVisible();
    const image = await expectSameImage(page, ["See n4.", "no quorum", "order-17"]);
    await expect(image.locator("[data-highlighted]")).toHaveAttribute("data-highlighted", "n4");
  },
);

import {
  leader,
  member,
  members,
  openCluster,
  pause,
  SEED,
  shareLink,
  virtualTime,
  currentLeader,
} from "../cluster.ts";
import { EMBED_FILE, expect, openSandboxed, test } from "../harness.ts";

const QUERY = `?seed=${SEED}&speed=1&autoplay=1`;

test("embed.html waits to be played, and runs from a local file", async ({ page }) => {
  await page.goto(`${EMBED_FILE}?seed=${SEED}&speed=1`);
  await expect(members(page)).toHaveCount(5);
  expect(await virtualTime(page)).toBe(0);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(leader(page)).toHaveCount(1);
  const first = await currentLeader(page);
  await member(page, first.id).click();
  await expect(member(page, first.id)).toHaveAccessibleName(/crashed/);
  await expect(leader(page)).toHaveCount(1);
});

test("embed.html runs in a 320 px sandboxed frame without overflow, and leaves the focus with its host", async ({
  page,
}) => {
  const frame = await openSandboxed(page, QUERY, 320);
  await expect(leader(frame)).toHaveCount(1);
  await expect(members(frame)).toHaveCount(5);
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe("BODY");
  const { over, control } = await frame.locator("html").evaluate((html) => ({
    over: html.scrollWidth - html.clientWidth,
    control: [...document.querySelectorAll("button, select, [role=button]")].every((element) => {
      const { left, right, bottom } = element.getBoundingClientRect();
      return left >= 0 && right <= innerWidth && bottom <= innerHeight;
    }),
  }));
  expect({ over, control }).toStrictEqual({ over: 0, control: true });
  const first = await currentLeader(frame);
  await member(frame, first.id).click();
  await expect(member(frame, first.id)).toHaveAccessibleName(/crashed/);
  await page.screenshot({ path: ".tmp/shots/embed-320.png" });
});

test("an embed shows the moment that a link names", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  const link = await shareLink(page);
  const [at, name] = [await virtualTime(page), await leader(page).getAttribute("aria-label")];
  const frame = await openSandboxed(page, link.slice(link.indexOf("#")), 640);
  await expect(leader(frame)).toHaveAccessibleName(name ?? "");
  await expect.poll(() => virtualTime(frame)).toBe(at);
});

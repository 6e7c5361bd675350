/** The gestures on the ring in the Servers panel, which only a lock without a picture has. */
import type { Locator, Page } from "@playwright/test";
import { member, openPanel } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { linkAfter } from "./layout/states.ts";

test("a path drawn around a member partitions it, and one drawn across a link cuts the link", async ({ page }) => {
  await page.goto(`/#${await linkAfter("run program=redlock-published servers=5; at 1")}`);
  const servers = await openPanel(page, "Servers");
  const ring = servers.getByRole("region", { name: "The cluster" });
  await ring.scrollIntoViewIfNeeded();
  const heal = servers.getByRole("button", { name: "Heal all links" });
  await expect(heal).toHaveCount(0);

  const box = (await member(servers, "n3").boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const [x, y, radius] = [box.x + box.width / 2, box.y + box.height / 2, Math.max(box.width, box.height) * 0.6];
  await draw(
    page,
    Array.from({ length: 25 }, (_, i) => [
      x + radius * Math.cos((i * Math.PI) / 12),
      y + radius * Math.sin((i * Math.PI) / 12),
    ]),
  );
  await expect(servers.getByText(/up .* partition 4 \| 1/)).toBeVisible();
  await heal.click();
  await expect(heal).toHaveCount(0);
  await expect(ring).not.toHaveAttribute("aria-busy");

  const [a, b] = [await centre(servers, "n4"), await centre(servers, "n3")];
  const middle = [(a[0] + b[0]) / 2, (a[1] + b[1]) / 2] as const;
  await draw(page, [
    [middle[0], middle[1] - 30],
    [middle[0], middle[1] + 30],
  ]);
  await expect(heal).toBeEnabled();
  await openPanel(page, "Network");
  await expect(page.getByRole("button", { name: "Reconnect n4 to n3" })).toBeVisible();
});

/** Moves the pressed pointer along a path. */
async function draw(page: Page, [first, ...rest]: readonly (readonly number[])[]): Promise<void> {
  await page.mouse.move(first?.[0] ?? 0, first?.[1] ?? 0);
  await page.mouse.down();
  for (const [x = 0, y = 0] of rest) await page.mouse.move(x, y, { steps: 4 });
  await page.mouse.up();
}

async function centre(root: Locator, id: string): Promise<readonly [number, number]> {
  const box = await member(root, id).boundingBox();
  return box === null ? [0, 0] : [box.x + box.width / 2, box.y + box.height / 2];
}

import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { leader } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { printedAddress } from "./program.ts";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

test("npm start serves the page and prints its address", async ({ page }) => {
  test.setTimeout(180_000); // the development server bundles on the first visit
  // It builds, and the other tests read what was built; so here it serves the sources, which is its other half.
  const child = spawn(process.execPath, [".ci/start.mjs", "--dev", "--no-open", "--port", "0"], { cwd: ROOT });
  try {
    await page.goto(`${await printedAddress(child)}?sandbox`);
    await expect(page.getByRole("button", { name: /^n\d: / })).toHaveCount(5);
  } finally {
    child.kill();
  }
});

test("before there is a leader, no script is fetched but those that the page names", async ({ page }) => {
  await page.goto("/");
  await expect(leader(page)).toHaveCount(1);
  const scripts = (): Promise<readonly string[]> =>
    page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .map(({ name }) => name)
        .filter((name) => name.endsWith(".js")),
    );
  // What tells of failures is the first of all that comes with the leader; it is listed once it is there.
  const isLate = (name: string): boolean => name.includes("/guarded-");
  await expect.poll(async () => (await scripts()).some(isLate)).toBe(true);
  const all = await scripts();
  const first = all.slice(0, all.findIndex(isLate));
  const html = await (await page.request.get("/")).text();
  const named = [...html.matchAll(/(?:src|href)="\.\/([^"]+\.js)"/g)].map(
    ([, path]) => new URL(`/${path}`, page.url()).href,
  );
  expect(first.toSorted()).toStrictEqual(named.toSorted());
});

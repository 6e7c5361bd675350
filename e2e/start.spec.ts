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

test("the first picture needs no script but those that the page names", async ({ page }) => {
  const html = await (await page.request.get("/")).text();
  // Any other is never answered.
  await page.route(
    ({ pathname }) => pathname.endsWith(".js") && !html.includes(pathname),
    () => undefined,
  );
  await page.goto("/", { waitUntil: "commit" });
  await expect(leader(page)).toHaveCount(1);
});

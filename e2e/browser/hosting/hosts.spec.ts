/** The built site on the least obliging static host: under a sub-path, with strict headers and no charset, without last slashes. */
import { once } from "node:events";
import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
// Not our harness: a browser guesses at files before the page has mended its address, and says that it missed them.
import { expect, test } from "@playwright/test";
import { leader } from "../cluster.ts";
import { SITE } from "../site.ts";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "application/javascript",
  ".css": "text/css",
};
const HEADERS = {
  "x-content-type-options": "nosniff",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-embedder-policy": "require-corp",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "cache-control": "no-store",
};

const server = createServer(({ url = "" }, response) => {
  const [, path] = /^\/x\/y([^?]*)/.exec(url) ?? [];
  const file = [path, `${path}/index.html`, `${path}.html`]
    .map((name) => join(SITE, `${name}`))
    .find((name) => existsSync(name) && statSync(name).isFile());
  if (file === undefined) response.writeHead(404).end();
  else response.writeHead(200, { ...HEADERS, "content-type": TYPES[extname(file)] ?? "" }).end(readFileSync(file));
});
const site = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/x/y`;

test.beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
test.afterAll(() => server.close().closeAllConnections());

test("a story in each language, the sandbox and an older engine run there", async ({ page }) => {
  await page.goto(`${site()}/story/figure-8?autoplay=0`);
  await expect(page.getByRole("link", { name: "Learn" }).first()).toHaveAttribute("href", `${site()}/stories/`);
  await page.goto(`${site()}/story/figure-8/zh?autoplay=0`);
  await expect(page.getByRole("button", { name: "分享" })).toBeVisible();
  for (const folder of existsSync(join(SITE, "v7")) ? ["", "/v7"] : [""]) {
    await page.goto(`${site()}${folder}?members=1&speed=1`);
    await expect(leader(page)).toHaveCount(1);
  }
});

/** A site with a cookie login refuses the requests of a sandboxed frame. The browser logs those, so no page is watched. */
import type { BrowserContext, Page } from "@playwright/test";
import { playerFileOf } from "../../../app/shared/player/files.ts";
import { packText } from "../../../app/shared/player/packed.ts";
import { respond } from "../../../bin/server.mjs";
import { built, expect, listen, test } from "./host.ts";

const ELEMENT = '<script src="lockstep.js"></script><lockstep-story sandbox="raft" members="3"></lockstep-story>';
const REMEDY = /could not load player\/main\..*no login cookie.*exempt player\/.*connect-src 'self'/;

interface Site {
  readonly body: string;
  /** The status of the login page that a request without the cookie gets. Default: 401. */
  readonly status?: number;
  /** Replaces the content of a file. */
  readonly edit?: (path: string, content: Buffer | undefined) => Buffer | string | undefined;
}

async function signIn(
  context: BrowserContext,
  { body, status = 401, edit = (_, content) => content }: Site,
): Promise<Page> {
  const read = (path: string) =>
    path === "/post.html" ? `<!doctype html><html lang="en">${body}` : edit(path, built(path));
  const origin = await listen(({ url = "/", headers }, response) => {
    if (headers.cookie === "session=1") respond(read, url, response);
    else response.writeHead(status, { "content-type": "text/html" }).end("<h1>Sign in</h1>");
  });
  await context.addCookies([{ name: "session", value: "1", url: origin, sameSite: "Lax", httpOnly: true }]);
  const page = await context.newPage();
  await page.goto(`${origin}/post.html`);
  return page;
}

for (const status of [401, 200])
  test(`an embed plays in its sandbox behind a login that answers ${status}`, {
    tag: status === 401 ? [] : "@long",
  }, async ({ context }) => {
    const page = await signIn(context, { body: ELEMENT, status });
    const member = page.frameLocator("iframe").getByRole("button", { name: /^n1\b/ }).first();
    await expect(member).toBeVisible();
    await page
      .locator("lockstep-story")
      .evaluate((story: HTMLElementTagNameMap["lockstep-story"]) => story.do({ type: "crash", process: "n1" }));
    await expect(member).toHaveAccessibleName(/crashed/);
    await expect(page.locator("iframe")).toHaveAttribute("sandbox", "allow-scripts");
  });

test("behind a login, a page that may not fetch gets the cause and the remedy", async ({ context }) => {
  const policy = `<meta http-equiv="Content-Security-Policy" content="connect-src 'none'">`;
  const page = await signIn(context, { body: policy + ELEMENT });
  await expect(page.getByRole("alert")).toHaveText(REMEDY);
});

test("behind a login, a plain iframe shows the cause and the remedy", async ({ context }) => {
  const page = await signIn(context, { body: '<iframe sandbox="allow-scripts" src="player.html"></iframe>' });
  await expect(page.frameLocator("iframe").locator("#root")).toHaveText(REMEDY);
});

test("the frame does not run a block from its host that its policy does not list", async ({ context }) => {
  const block = await packText("document.currentScript.chunks={}");
  const page = await signIn(context, {
    body: ELEMENT,
    edit: (path, content) => (path.startsWith("/player/main.") ? playerFileOf(path.slice(1), block) : content),
  });
  await expect(page.frameLocator("iframe").locator("#root")).toContainText("did not run the block main");
});

test("the host fetches nothing for its frame but the player's blocks", async ({ context }) => {
  const paths = ["post.html", "player/../post.html#.00000000.js", "player/manifest.js", "player/main.00000000.js"];
  const frame = `<!doctype html><script>onmessage = async ({ ports: [, blocks] }) => {
    const ask = (path) => new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => resolve(data.status ?? "refused");
      blocks.postMessage(path, [port2]);
    });
    const answers = await Promise.all(${JSON.stringify(paths)}.map(ask));
    document.body.textContent = answers.join(" ");
  }</script><body>`;
  const page = await signIn(context, {
    body: ELEMENT,
    edit: (path, content) => (path === "/player.html" ? frame : content),
  });
  await expect(page.frameLocator("iframe").locator("body")).toHaveText("refused refused refused 404");
});

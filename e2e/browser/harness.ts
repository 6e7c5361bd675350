/**
 * The base fixtures of every end-to-end test. A test fails on a console error (which includes Content-Security-Policy
 * violations), an uncaught exception, or a request to anywhere but the page's own server.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, type FrameLocator, type Locator, type Page, test as base } from "@playwright/test";
import { filesIn, respond } from "../../bin/server.mjs";
import { FEW_FRAMES, type FrameClock, installClock } from "./clock.ts";
import { SITE } from "./site.ts";

export { expect };

export const test = base.extend<
  {
    readonly faultless: void;
    readonly frameClock: FrameClock | null;
    readonly hasInter: boolean | null;
    readonly cores: number;
  },
  { readonly prefixed: string }
>({
  frameClock: [FEW_FRAMES, { option: true }],
  /** Null leaves the font to the page, whose choice depends on how busy the machine is. */
  hasInter: [false, { option: true }],
  /** A search starts a worker for each core, and the other cores belong to the other tests. */
  cores: [1, { option: true }],
  async context({ context, frameClock, hasInter, cores }, use) {
    await context.addInitScript(`Object.defineProperty(navigator, "hardwareConcurrency", { value: ${cores} })`);
    // A first visit on a slow network has the system's font, which is the wider one here.
    if (hasInter === false) await context.addInitScript("document.fonts.add = () => {}");
    // A font that arrives late is not used, so the test gives it the time that it needs.
    if (hasInter === true)
      await context.addInitScript(`localStorage.setItem("lockstep.font", "cached");
        FontFace = class extends FontFace { constructor(name, url, more) { super(name, url, { ...more, display: "block" }); } }`);
    if (frameClock !== null) await context.addInitScript(installClock, frameClock);
    await use(context);
  },
  /** The site's URL on a server that serves it only under `/a/b/`. The server outlasts every page that uses it. */
  prefixed: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from this pattern
    async ({}, use) => {
      const files = filesIn(SITE);
      const read = (path: string) => (path.startsWith("/a/b/") ? files.get(path.slice("/a/b".length)) : undefined);
      const server = createServer(({ url = "/" }, response) => respond(read, url, response));
      await once(server.listen(0, "127.0.0.1"), "listening");
      await use(`${OWN_SERVERS}${(server.address() as AddressInfo).port}/a/b/`);
      server.close();
    },
    { scope: "worker" },
  ],
  faultless: [
    async ({ page }, use) => {
      const faults: string[] = [];
      page.on("console", (message) => {
        if (message.type() === "error") faults.push(`console: ${message.text()} (${message.location().url})`);
      });
      page.on("pageerror", (error) => faults.push(`exception: ${error.stack ?? error.message}`));
      page.on("request", (request) => {
        if (!isOurs(request.url())) faults.push(`request: ${request.url()}`);
      });
      await use();
      expect(faults, "the page is without faults").toStrictEqual([]);
    },
    { auto: true },
  ],
});

/** The built site, and the one that `npm start` serves. */
const OWN_SERVERS = "http://127.0.0.1:";

/** Local schemes make no network request, and the test itself serves the two example hosts. */
function isOurs(url: string): boolean {
  return (
    /^(?:file|data|blob|about):/.test(url) || [OWN_SERVERS, HOST, PUBLISHED].some((place) => url.startsWith(place))
  );
}

const EMBED_PATH = join(SITE, "embed.html");
/** The single-file embed, opened from disk. */
export const EMBED_FILE = pathToFileURL(EMBED_PATH).href;

/** The third-party page that contains the embed. */
const HOST = "https://host.example/";
/** The server that the embed is loaded from. It sends no special headers. */
const PUBLISHED = "https://lockstep.example/";

/**
 * Opens a third-party page with the embed in a sandboxed iframe that allows only scripts, so its origin is opaque and
 * it has no storage.
 *
 * @param query the embed URL's query or fragment, including the `?` or `#`
 */
export async function openSandboxed(page: Page, query: string, width: number): Promise<FrameLocator> {
  const src = `${PUBLISHED}embed.html${query}`;
  const frame = `<iframe title="Lockstep" sandbox="allow-scripts" src="${src}" width="${width}" height="480"></iframe>`;
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Host</title><h1>Host</h1>${frame}`;
  await page.route(`${HOST}**`, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.route(`${PUBLISHED}**`, (route) => route.fulfill({ contentType: "text/html", path: EMBED_PATH }));
  await page.goto(HOST);
  return page.frameLocator("iframe");
}

/**
 * Holds back the page's requests for these files.
 *
 * @returns a function that lets them arrive
 */
export async function hold(page: Page, files: RegExp | string): Promise<() => void> {
  const { promise: released, resolve } = Promise.withResolvers<void>();
  await page.route(files, (route) => released.then(() => route.continue()));
  return resolve;
}

/** The button with exactly this name. */
export const button = (root: Page | FrameLocator | Locator, name: string | RegExp): Locator =>
  root.getByRole("button", { name, exact: true });

export const press = (page: Page, name: string | RegExp): Promise<void> => button(page, name).click();

export const headline = (page: Page): Locator => page.locator("[data-headline]");

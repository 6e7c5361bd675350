/**
 * Playwright fixtures for embedding tests. Lockstep's site and a third-party site run on two real servers, so the
 * origins differ and the browser's cache is used.
 */
import { once } from "node:events";
import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import type { connect, mount, MountOptions, Stage } from "../../../app/sdk/embed.ts";
import { respond } from "../../../bin/server.mjs";
import { test as base } from "../harness.ts";
import { SITE } from "../site.ts";

export { expect } from "../harness.ts";

declare global {
  const Lockstep: { readonly mount: typeof mount; readonly connect: typeof connect };
  var mounted: Stage;
  var heard: { readonly type: string; readonly at: number }[];
}

export const DIST = pathToFileURL(`${SITE}/`);

export interface Hosts {
  /** The URL of Lockstep's site, under a sub-path. */
  readonly site: string;
  /** The paths requested from Lockstep's site. */
  readonly fetched: string[];
  /** Extra response headers for Lockstep's site. */
  readonly headers: Record<string, string>;
  /** The URL of the examples on the third-party site. They embed from Lockstep's site. */
  readonly examples: string;
  /** Delays every response of Lockstep's site until the returned function is called. */
  hold(): () => void;
  /** Serves a third-party page with this body, and returns its URL. */
  page(body: string, lang?: string): string;
  /** Serves a file beside those pages. */
  file(name: string, content: string): void;
  frame(fragment: string, width?: number, height?: number): string;
  /** Mounts an embed on a third-party page. The page has it as the global `mounted`, and its events in `heard`. */
  mount(page: Page, options: Omit<MountOptions, "file">): Promise<void>;
}

export const test = base.extend<{ readonly hosts: Hosts }>({
  hosts: async ({ browserName: _browser }, use) => {
    const [fetched, headers, pages] = [[] as string[], {}, new Map<string, string>()];
    let released = Promise.resolve();
    const ours = await listen(({ url = "/" }, response) => {
      fetched.push(url);
      response.setHeaders(new Map(Object.entries({ "cache-control": "max-age=600", ...headers })));
      void released.then(() => respond((path) => built(path.slice("/lab".length)), url, response));
    });
    const site = `${ours}/lab/`;
    const example = (path: string) => built(path)?.toString().replaceAll("../../", site);
    const theirs = await listen(({ url = "/" }, response) =>
      respond((path) => pages.get(path) ?? example(path), url, response),
    );
    const hosts: Hosts = {
      site,
      fetched,
      headers,
      examples: `${theirs}/examples/`,
      hold() {
        const { promise, resolve } = Promise.withResolvers<void>();
        released = promise;
        return resolve;
      },
      page(body, lang = "en") {
        const path = `/${pages.size}.html`;
        pages.set(
          path,
          `<!doctype html><html lang="${lang}"><title>Host</title><link rel="icon" href="data:,">${body}`,
        );
        return theirs + path;
      },
      file: (name, content) => void pages.set(`/${name}`, content),
      frame: (fragment, width = 700, height = 600) =>
        `<iframe title="Story" sandbox="allow-scripts" src="${site}embed.html#${fragment}" width="${width}" height="${height}"></iframe>`,
      async mount(page, options) {
        await page.goto(
          hosts.page(`<script src="${site}lockstep.js"></script><main style="width:700px;height:4000px"></main>`),
        );
        await page.evaluate(async (given) => {
          globalThis.heard = [];
          globalThis.mounted = await Lockstep.mount("main", given);
          mounted.on("*", (event) => heard.push(event));
        }, options);
      },
    };
    await use(hosts);
  },
});

/** The server lives as long as the Playwright worker, so it outlasts every page that may fetch from it. */
export async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener).unref();
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Serves a folder as a static host would, and returns its URL with a trailing slash. The folder may not exist yet. */
export async function serveFolder(folder: string, headers = new Map<string, string>()): Promise<string> {
  const root = pathToFileURL(`${folder}/`);
  return `${await listen(({ url = "/" }, response) => respond((path) => built(path, root), url, response.setHeaders(headers)))}/`;
}

export function built(path: string, root = DIST): Buffer | undefined {
  const file = fileURLToPath(new URL(`.${path}`, root));
  return existsSync(file) && statSync(file).isFile() ? readFileSync(file) : undefined;
}

export const eventsOf = (page: Page, type: string) =>
  page.evaluate((wanted) => heard.filter((event) => event.type === wanted), type);

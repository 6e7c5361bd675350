/** Launches Chromium and opens pages for the browser benchmarks. */
import { existsSync, readFileSync } from "node:fs";
import { env } from "node:process";
import { type Browser, type BrowserContext, type CDPSession, chromium, type Page } from "@playwright/test";
import type { Build } from "./build.ts";
import { openSite, type BenchmarkSite } from "./site.ts";

export interface OpenedPage {
  readonly page: Page;
  readonly cdp: CDPSession;
  readonly context: BrowserContext;
}

/** The site and the browser that one benchmark uses. */
export interface BrowserFixture {
  readonly build: Build;
  readonly site: BenchmarkSite;
  readonly browser: Browser;
  /** Opens a blank page in a new browser context with an empty cache. */
  readonly newPage: () => Promise<OpenedPage>;
}

/** The fallback if `scripts/cli.ts` has not chosen a browser. If this one is missing too, Playwright's is used. */
const DEBIAN_CHROMIUM = "/usr/bin/chromium";

export async function withBrowserFixture<T>(build: Build, work: (fixture: BrowserFixture) => Promise<T>): Promise<T> {
  const site = await openSite(await build.site());
  try {
    return await withBrowser((browser) => work({ build, site, browser, newPage: () => newPage(browser) }));
  } finally {
    site.close();
  }
}

export async function withBrowser<T>(work: (browser: Browser) => Promise<T>): Promise<T> {
  const path = env["CHROMIUM_PATH"] ?? (existsSync(DEBIAN_CHROMIUM) ? DEBIAN_CHROMIUM : undefined);
  const browser = await chromium.launch({
    ...(path === undefined ? {} : { executablePath: path }),
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  });
  try {
    return await work(browser);
  } finally {
    await browser.close();
  }
}

async function newPage(browser: Browser): Promise<OpenedPage> {
  const context = await browser.newContext({ viewport: { width: 1_280, height: 800 }, locale: "en-US" });
  const page = await context.newPage();
  // The loader wraps functions in calls to `__name`, including the functions that are sent to the page.
  await page.addInitScript("globalThis.__name = (what) => what");
  return { page, context, cdp: await context.newCDPSession(page) };
}

/** Seconds spent in main-thread tasks since the page loaded. This is CPU time if `threadTicks` is enabled. */
export async function taskSeconds(cdp: CDPSession): Promise<number> {
  const { metrics } = await cdp.send("Performance.getMetrics");
  return metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN;
}

export interface Renderer {
  readonly id: number;
  /** In seconds. */
  readonly cpuTime: number;
}

/**
 * The processes that draw pages. Chromium draws parts of its own window in another renderer, which takes about 50 MB
 * and starts together with the first page, so that one is left out.
 */
export async function pageRenderers(cdp: CDPSession): Promise<Renderer[]> {
  const { processInfo } = await cdp.send("SystemInfo.getProcessInfo");
  const drawsWindow = (pid: number): boolean =>
    readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("--top-chrome-webui");
  return processInfo.filter(({ type, id }) => type === "renderer" && !drawsWindow(id));
}

/** The private (unshared) memory of a process, as Linux reports it. */
export function privateMb(pid: number): number {
  const text = readFileSync(`/proc/${pid}/smaps_rollup`, "utf8");
  const kb = [...text.matchAll(/^Private_(?:Clean|Dirty):\s+(\d+) kB/gm)].map(([, kilobytes]) => Number(kilobytes));
  return kb.reduce((sum, one) => sum + one, 0) / 1_000;
}

/** Benchmarks of the built page in Chromium: frame times, main-thread load and memory. */
import type { Page } from "@playwright/test";
import { SECOND } from "../../base/units.ts";
import { type Benchmark, type Measurement, median, quantile, spread } from "./benchmark.ts";
import { privateMb, type BrowserFixture, taskSeconds, withBrowserFixture } from "./browser.ts";
import { article } from "./embed.ts";
import { recordingOf } from "./engine.ts";
import { measureSearch } from "./find-failure.ts";
import { linkTo } from "./link.ts";
import { measureCatalogue } from "./list.ts";
import type { RecordedRun } from "./recordings.ts";
import { diagramAnswers, diagramFrames } from "./space-time.ts";
import { firstView, initialScripts, SLOW_4G } from "./story.ts";
import { measureWorkerSteps } from "./worker-steps.ts";

type Log = (line: string) => void;

export function pageBenchmarks(long: boolean): readonly Benchmark[] {
  const rows: readonly (readonly [
    Omit<Benchmark, "measure">,
    (fixture: BrowserFixture, log: Log) => Promise<Measurement>,
  ])[] = [
    [
      { name: "first-view", unit: "ms", budget: 1_000, better: "lower" },
      (fixture) => firstView(fixture, "picture", null),
    ],
    [
      { name: "first-view-slow-4g", unit: "ms", budget: 1_500, better: "lower" },
      (fixture) => firstView(fixture, "picture", SLOW_4G),
    ],
    [
      { name: "first-click-slow-4g", unit: "ms", budget: 3_000, better: "lower" },
      (fixture) => firstView(fixture, "answer", SLOW_4G),
    ],
    [
      { name: "list-slow-4g", unit: "ms", budget: 1_000, better: "lower" },
      (fixture) => measureCatalogue(fixture, "list"),
    ],
    [
      { name: "story-from-list", unit: "ms", budget: 1_000, better: "lower" },
      (fixture) => measureCatalogue(fixture, "story"),
    ],
    [{ name: "initial-scripts", unit: "gzip bytes", budget: 120_000, better: "lower" }, initialScripts],
    [{ name: "embed-click", unit: "ms", budget: 1_000, better: "lower" }, (fixture) => article(fixture, "wait")],
    [
      { name: "embed-processor", unit: "ms", budget: 1_000, better: "lower" },
      (fixture) => article(fixture, "processor"),
    ],
    [{ name: "embed-memory", unit: "MB", budget: 100, better: "lower" }, (fixture) => article(fixture, "memory")],
    [{ name: "frame-time-story", unit: "ms, p95", budget: 16.8, better: "lower" }, frameTimeOfStory],
    [{ name: "frame-time", unit: "ms, p95", budget: 16.8, better: "lower" }, frameTime],
    [{ name: "frame-time-locks", unit: "ms, p95", budget: 16.8, better: "lower" }, frameTimeOfLocks],
    [{ name: "frame-time-keys", unit: "ms, p95", budget: 16.8, better: "lower" }, frameTimeOfKeys],
    [{ name: "frame-time-diagram", unit: "ms, p95", budget: 16.8, better: "lower" }, diagramFrames],
    [{ name: "why", unit: "ms, p95", budget: 50, better: "lower" }, diagramAnswers],
    [
      { name: "search-counterexample", unit: "ms", budget: 2_000, better: "lower" },
      (fixture) => measureSearch(fixture, "counterexample"),
    ],
    [
      { name: "search-matrix", unit: "ms", budget: 15_000, better: "lower" },
      (fixture) => measureSearch(fixture, "matrix"),
    ],
    [{ name: "main-thread-idle", unit: "% busy", budget: 10, better: "lower" }, mainThread],
    [{ name: "worker-steps", unit: "steps/s", budget: 7_000, better: "higher" }, measureWorkerSteps],
    [
      { name: "memory", unit: "MB", budget: 300, better: "lower" },
      (fixture, log) => memory(fixture, log, long ? 3_600 : SCALED_S),
    ],
  ];
  return rows.map(([row, measure]) => ({
    ...row,
    measure: (log) => withBrowserFixture(log, (fixture) => measure(fixture, log)),
  }));
}

// ── frames ──

const FRAMES_MS = 12_000;
const STORY_MS = 30_000;

const frameTime = (fixture: BrowserFixture, log: Log): Promise<Measurement> =>
  frames(fixture, log, { recording: "crowded", speed: 0.1 });

/** The lock view (queue, believed and actual holders, resource), with the stage of all clients and the timeline. */
const frameTimeOfLocks = (fixture: BrowserFixture, log: Log): Promise<Measurement> =>
  frames(fixture, log, { recording: "contending", speed: 1 });

const frameTimeOfKeys = (fixture: BrowserFixture, log: Log): Promise<Measurement> =>
  frames(fixture, log, { recording: "keys", speed: 1 });

interface PlayingPage {
  readonly recording: "crowded" | "contending" | "keys";
  readonly speed: number;
}

async function frames(
  { site, newPage }: BrowserFixture,
  log: Log,
  { recording, speed }: PlayingPage,
): Promise<Measurement> {
  log("recording the run …");
  const run = await recordingOf(recording);
  log(run.note);
  const { page, cdp } = await newPage();
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  await play(page, site, speed, run);
  await page.waitForTimeout(2_000);
  const before = await taskSeconds(cdp);
  const intervals = await frameIntervals(page, FRAMES_MS);
  const busy = (await taskSeconds(cdp)) - before;
  await page.locator("[data-drawer=details]").click();
  const flights = await page.getByRole("button", { name: /^Messages/ }).innerText();
  const alerts = await page.getByRole("alert").allInnerTexts();
  const late = intervals.filter((ms) => ms > 20).length;
  return {
    value: quantile(intervals, 0.95),
    note:
      `${run.note}; ${flights.replace(/\D+/g, "")} in flight at the end, page alerts: ${alerts.join(" ") || "none"}; ` +
      `median ${median(intervals).toFixed(1)} ms, ${late} of ${intervals.length} frames over 20 ms, ` +
      `${((busy * 1_000) / intervals.length).toFixed(1)} ms of main-thread work per frame`,
  };
}

/** Covers the first paint to the fourth scene, while the engine starts in the background. */
async function frameTimeOfStory({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page } = await newPage();
  await page.goto(site.address);
  await leader(page).waitFor();
  const intervals = await frameIntervals(page, STORY_MS);
  return {
    value: quantile(intervals, 0.95),
    note: `${intervals.filter((ms) => ms > 20).length} of ${intervals.length} frames over 20 ms`,
  };
}

function frameIntervals(page: Page, forMs: number): Promise<number[]> {
  return page.evaluate(
    (span) =>
      new Promise<number[]>((resolve) => {
        const found: number[] = [];
        const began = performance.now();
        let last: number | null = null;
        const frame = (now: number): void => {
          if (last !== null) found.push(now - last);
          last = now;
          if (now - began < span) requestAnimationFrame(frame);
          else resolve(found);
        };
        requestAnimationFrame(frame);
      }),
    forMs,
  );
}

// ── the main thread ──

const IDLE_S = 12;

async function mainThread({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page, cdp } = await newPage();
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(`${site.address}?sandbox`);
  await leader(page).waitFor();
  await page.waitForTimeout(2_000);
  const shares: number[] = [];
  for (let i = 0; i < 3; i += 1) {
    // oxlint-disable-next-line no-await-in-loop
    const [before, began] = [await taskSeconds(cdp), performance.now()];
    // oxlint-disable-next-line no-await-in-loop
    await page.waitForTimeout(IDLE_S * 1_000);
    // oxlint-disable-next-line no-await-in-loop
    shares.push((((await taskSeconds(cdp)) - before) / ((performance.now() - began) / 1_000)) * 100);
  }
  return { value: median(shares), note: `5 members, default speed, ${IDLE_S} s each; ${spread(shares, 1)}` };
}

// ── memory ──

/** Long enough for the recorder to reach its maximum number of checkpoints. */
const SCALED_S = 120;
const SPEED = 10;

/**
 * Measures the private memory of the page's renderer process: heaps, code and canvases, including those of the workers,
 * which are its threads. The page runs under load at ten times real time, or as fast as the machine allows.
 *
 * Most of that memory is uncollected garbage, so growth is measured between two forced collections and extrapolated to
 * an hour.
 */
async function memory({ site, browser, newPage }: BrowserFixture, log: Log, spanS: number): Promise<Measurement> {
  const run = await recordingOf("busy");
  log(run.note);
  const { page } = await newPage();
  await play(page, site, SPEED, run);
  const cdp = await browser.newBrowserCDPSession();
  const { processInfo } = await cdp.send("SystemInfo.getProcessInfo");
  const pids = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id);
  const held = (): number => Math.max(...pids.map(privateMb));
  const live = async (): Promise<number> => {
    await cdp.send("Tracing.start", { transferMode: "ReturnAsStream", categories: "disabled-by-default-memory-infra" });
    await cdp.send("Tracing.requestMemoryDump", { deterministic: true, levelOfDetail: "background" });
    await cdp.send("Tracing.end");
    return held();
  };
  const peaks: number[] = [];
  const watch = async (forS: number): Promise<void> => {
    for (const until = performance.now() + forS * 1_000; performance.now() < until; ) {
      // oxlint-disable-next-line no-await-in-loop
      await page.waitForTimeout(1_000);
      peaks.push(held());
    }
    log(`${peaks.length} s: ${held().toFixed(0)} MB`);
  };
  await watch((spanS * 2) / 3);
  const before = await live();
  await watch(spanS / 3);
  const after = await live();
  const virtual = await page.getByRole("status", { name: "Virtual time" }).innerText();
  const growth = Math.max(0, after - before) / (spanS / 3);
  const peak = Math.max(...peaks);
  return {
    value: peak + growth * (3_600 - spanS),
    note:
      `peak ${peak.toFixed(0)} MB in ${spanS} s (virtual ${virtual} s); after a collection ` +
      `${before.toFixed(0)} MB, and ${after.toFixed(0)} MB ${(spanS / 3).toFixed(0)} s later` +
      (spanS < 3_600 ? "; extrapolated to the hour" : ""),
  };
}

// ── shared helpers ──

function leader(page: Page) {
  return page.getByRole("button", { name: /^n\d: leader, term \d+/ });
}

/**
 * Opens a recorded run and waits until it plays from its position. A long run is also displayed while it catches up.
 */
async function play(page: Page, site: BrowserFixture["site"], speed: number, run: RecordedRun): Promise<void> {
  await page.goto(`${site.address}?autoplay=1&speed=${speed}${linkTo(run)}`);
  await page.waitForFunction(
    (seconds) => Number(document.querySelector("output[aria-label]")?.textContent?.replaceAll(",", "")) > seconds,
    run.at / SECOND,
    { timeout: 180_000 },
  );
}

/** Benchmarks of the built page in Chromium: frame times, main-thread load and memory. */
import type { Browser, Page } from "@playwright/test";
import { SECOND } from "../../engine/base/units.ts";
import { type Measurement, median, quantile, spread } from "./benchmark.ts";
import { pageRenderers, privateMb, type BrowserFixture, taskSeconds, withBrowserFixture } from "./browser.ts";
import type { Log } from "./build.ts";
import {
  type Benchmark,
  type Measure,
  SAME_RATE,
  SAME_TIME,
  shared,
  timesBaseline,
  timesCommit,
  type Trial,
} from "./definition.ts";
import { article } from "./embed.ts";
import { recordingOf } from "./engine.ts";
import { measureFirstMistake, measureSearch, measureSecondWorker, measureSlowestCard } from "./find-failure.ts";
import { land, LANDINGS, type Times } from "./first-pictures.ts";
import { linkTo } from "./link.ts";
import { markClass } from "./marking.ts";
import { movingFrames } from "./moving-frames.ts";
import type { RecordedRun } from "./recordings.ts";
import { diagramAnswers, diagramFrames, diagramOpening } from "./space-time.ts";
import { sliderCrashes, sliderInput } from "./slider.ts";
import { firstView, homeLoads, SLOW_4G, STORY_PAGE } from "./story.ts";
import { measureWorkerSteps } from "./worker-steps.ts";

type MeasurePage<T = Measurement> = (fixture: BrowserFixture, log: Log) => Promise<T>;

function inPage<T>(measure: MeasurePage<T>): (trial: Trial) => Promise<T> {
  return ({ build, log }) => withBrowserFixture(build, (fixture) => measure(fixture, log));
}

/** A time that users wait, with its target in milliseconds. */
function wait(name: string, target: number, measure: MeasurePage): Benchmark {
  return { name, unit: "ms", better: "lower", budget: SAME_TIME, target, measure: inPage(measure) };
}

function atMost(name: string, budget: number, unit: string, measure: Measure): Benchmark {
  return { name, unit, better: "lower", budget, measure };
}

function frameTime(name: string, measure: Measure): Benchmark {
  return atMost(name, 16.8, "ms, p95", measure);
}

/** The most that each time may take, as a part of its time at `4f1027d2`. */
const LANDING_BUDGETS: Record<keyof typeof LANDINGS, Partial<Times>> = {
  home: { picture: 1.1, click: 0.25, motion: 0.9 },
  chinese: { picture: 0.35, click: 0.25, motion: 0.9 },
  learn: { picture: 1.1 },
  raft: { picture: 0.35, click: 1.1 },
  etcd: { picture: 0.35, click: 1.1 },
  locks: { picture: 1.1, click: 1.1, motion: 0.9 },
  lesson: { picture: 0.35, click: 0.75 },
  "lesson-page": { picture: 0.35, click: 0.75 },
  docs: { picture: 1.1 },
};

function headerBenchmarks(): Benchmark[] {
  return (Object.keys(LANDINGS) as (keyof typeof LANDINGS)[]).flatMap((name) => {
    const landing = shared(inPage((fixture) => land(fixture, LANDINGS[name])));
    return (Object.entries(LANDING_BUDGETS[name]) as [keyof Times, number][]).map(
      ([what, limit]): Benchmark => ({
        name: `header-${name}-${what}`,
        unit: "ms",
        better: "lower",
        budget: timesCommit("4f1027d2", limit),
        requires: "home-picture",
        measure: async (trial) => (await landing(trial))[what],
      }),
    );
  });
}

export function pageBenchmarks(long: boolean): readonly Benchmark[] {
  const playing = (recording: Recording, speed: number, query = "") =>
    inPage((fixture, log) => frames(fixture, log, recording, `speed=${speed}${query}`));
  // The lock view (queue, believed and actual holders, resource), with the stage of all clients and the timeline.
  const locks = shared(playing("contending", 1));
  const queue = shared(inPage(hourOfQueue));
  const home = shared(inPage(homeLoads));
  const lateFrames: Measure = async (trial) => {
    const { latePercent, note } = await locks(trial);
    return { value: latePercent, note };
  };
  return [
    wait("first-view", 1_000, (fixture) => firstView(fixture, "picture", null)),
    wait("first-view-slow-4g", 1_500, (fixture) => firstView(fixture, "picture", SLOW_4G)),
    wait("first-click-slow-4g", 3_000, (fixture) => firstView(fixture, "answer", SLOW_4G)),
    ...headerBenchmarks(),
    atMost("home-picture", 1.35, "× the story's", async (trial) => (await home(trial)).picture),
    atMost("home-click", 1.35, "× the story's", async (trial) => (await home(trial)).click),
    atMost("home-story-link", 1.5, "× the story's", async (trial) => (await home(trial)).link),
    atMost("home-bytes", 750_000, "gzip bytes", async (trial) => (await home(trial)).bytes),
    {
      name: "home-main-thread",
      unit: "% busy",
      better: "lower",
      budget: timesCommit("b99a8e8b", 1.4),
      measure: inPage((fixture) => mainThread(fixture, "", 1, HANDOVERS_S)),
    },
    {
      name: "home-moving-frames",
      unit: "% of frames",
      better: "higher",
      budget: 90,
      requires: null,
      measure: inPage(movingFrames),
    },
    wait("slider-input", 100, (fixture) => sliderInput(fixture, "at once")),
    { ...wait("slider-prepared", 50, (fixture) => sliderInput(fixture, "prepared")), budget: null },
    wait("slider-crashes", 1_500, sliderCrashes),
    wait("mark-30-links", 10_000, markClass),
    wait("embed-click", 1_000, (fixture) => article(fixture, "wait")),
    wait("embed-processor", 1_000, (fixture) => article(fixture, "processor")),
    atMost(
      "embed-memory",
      100,
      "MB",
      inPage((fixture) => article(fixture, "memory")),
    ),
    frameTime("frame-time-story", inPage(frameTimeOfStory)),
    frameTime("frame-time", playing("crowded", 0.1)),
    frameTime("frame-time-locks", locks),
    { ...atMost("late-frames-locks", 1, "% over 20 ms", lateFrames), headline: true, requires: "frame-time-locks" },
    frameTime("frame-time-stack", playing("queued", 1, "&stack")),
    frameTime("frame-time-queue", async (trial) => (await queue(trial)).frames),
    atMost("queue-memory", 250, "MB", async (trial) => (await queue(trial)).memory),
    frameTime("frame-time-keys", playing("keys", 1)),
    frameTime("frame-time-diagram", inPage(diagramFrames)),
    {
      name: "diagram-open",
      unit: "ms",
      better: "lower",
      budget: timesBaseline(0.333),
      headline: true,
      requires: "frame-time-diagram",
      measure: inPage(diagramOpening),
    },
    { ...wait("why", 50, diagramAnswers), unit: "ms, p95" },
    // The baseline has no search to compare with.
    { ...wait("search-recorded", 1_000, (fixture) => measureSearch(fixture, "recorded")), budget: null },
    { ...wait("search-counterexample", 2_000, (fixture) => measureSearch(fixture, "counterexample")), budget: null },
    { ...wait("search-matrix", 10_000, (fixture) => measureSearch(fixture, "card")), budget: null },
    { ...wait("edit-mistake-redis", 1_000, (fixture) => measureFirstMistake(fixture, "redis")), budget: null },
    { ...wait("edit-mistake-etcd", 3_000, (fixture) => measureFirstMistake(fixture, "etcd")), budget: null },
    { ...wait("search-slowest", 25_000, measureSlowestCard), budget: null },
    ...[false, true].map(
      (isWarm): Benchmark => ({
        ...wait(`search-second-worker${isWarm ? "-warm" : ""}`, 1.6, (fixture) => measureSecondWorker(fixture, isWarm)),
        unit: "× one worker",
        better: "higher",
        budget: null,
      }),
    ),
    {
      name: "main-thread-idle",
      unit: "% busy",
      better: "lower",
      budget: SAME_TIME,
      target: 10,
      measure: inPage((fixture) => mainThread(fixture, "?sandbox", 3, IDLE_S)),
    },
    {
      name: "worker-steps",
      unit: "steps/s",
      better: "higher",
      budget: SAME_RATE,
      target: 7_000,
      measure: inPage(measureWorkerSteps),
    },
    atMost(
      "memory",
      300,
      "MB",
      inPage((fixture, log) => memory(fixture, log, long ? 3_600 : SCALED_S)),
    ),
  ];
}

// ── frames ──

const FRAMES_MS = 12_000;
const STORY_MS = 30_000;

type Recording = "crowded" | "contending" | "queued" | "keys";

/** The value is the 95th percentile of the frame times. */
interface Frames extends Measurement {
  readonly latePercent: number;
}

async function frames(fixture: BrowserFixture, log: Log, recording: Recording, query: string): Promise<Frames> {
  const { build, newPage } = fixture;
  log("recording the run …");
  const run = await recordingOf(build, recording);
  log(run.note);
  const { page, cdp } = await newPage();
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  await play(page, fixture, query, run);
  await page.waitForTimeout(2_000);
  const before = await taskSeconds(cdp);
  const intervals = await frameIntervals(page, FRAMES_MS);
  const busy = (await taskSeconds(cdp)) - before;
  // The baseline has a tab in place of the drawer.
  await page
    .locator("[data-drawer=details]")
    .or(page.getByRole("tab", { name: "State" }))
    .first()
    .dispatchEvent("click");
  const flights = await page.getByRole("button", { name: /^Messages/ }).innerText();
  const alerts = await page.getByRole("alert").allInnerTexts();
  const late = intervals.filter((ms) => ms > 20).length;
  return {
    value: quantile(intervals, 0.95),
    latePercent: (100 * late) / intervals.length,
    note:
      `${run.note}; ${flights.replace(/\D+/g, "")} in flight at the end, page alerts: ${alerts.join(" ") || "none"}; ` +
      `median ${median(intervals).toFixed(1)} ms, ${late} of ${intervals.length} frames over 20 ms, ` +
      `${((busy * 1_000) / intervals.length).toFixed(1)} ms of main-thread work per frame`,
  };
}

/** Covers the first paint to the fourth scene, while the engine starts in the background. */
async function frameTimeOfStory({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page } = await newPage();
  await page.goto(site.address + STORY_PAGE);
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
/** The sample of the home page covers several handovers. */
const HANDOVERS_S = 60;

async function mainThread(
  { site, newPage }: BrowserFixture,
  query: string,
  samples: number,
  seconds: number,
): Promise<Measurement> {
  const { page, cdp } = await newPage();
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(site.address + query);
  await leader(page).waitFor();
  await page.waitForTimeout(2_000);
  const shares: number[] = [];
  for (let i = 0; i < samples; i += 1) {
    const [before, began] = [await taskSeconds(cdp), performance.now()];
    await page.waitForTimeout(seconds * 1_000);
    shares.push((((await taskSeconds(cdp)) - before) / ((performance.now() - began) / 1_000)) * 100);
  }
  return { value: median(shares), note: `default speed, ${seconds} s each; ${spread(shares, 1)}` };
}

// ── memory ──

/** Long enough for the recorder to reach its maximum number of checkpoints. */
const SCALED_S = 120;
const SPEED = 10;

interface RendererMemory {
  readonly held: () => number;
  /** Forces a garbage collection in the page and in its workers first. */
  readonly live: () => Promise<number>;
}

/** The private memory of the page's process, in MB: heaps, code and canvases. The workers are its threads. */
async function rendererMemory(browser: Browser): Promise<RendererMemory> {
  const cdp = await browser.newBrowserCDPSession();
  const pids = (await pageRenderers(cdp)).map(({ id }) => id);
  const held = (): number => Math.max(...pids.map(privateMb));
  const live = async (): Promise<number> => {
    await cdp.send("Tracing.start", { transferMode: "ReturnAsStream", categories: "disabled-by-default-memory-infra" });
    await cdp.send("Tracing.requestMemoryDump", { deterministic: true, levelOfDetail: "background" });
    await cdp.send("Tracing.end");
    return held();
  };
  return { held, live };
}

/**
 * The page runs under load at ten times real time, or as fast as the machine allows.
 *
 * Most of that memory is uncollected garbage, so growth is measured between two forced collections and extrapolated to
 * an hour.
 */
async function memory(fixture: BrowserFixture, log: Log, spanS: number): Promise<Measurement> {
  const { build, browser, newPage } = fixture;
  const run = await recordingOf(build, "busy");
  log(run.note);
  const { page } = await newPage();
  await play(page, fixture, `speed=${SPEED}`, run);
  const { held, live } = await rendererMemory(browser);
  const peaks: number[] = [];
  const watch = async (forS: number): Promise<void> => {
    for (const until = performance.now() + forS * 1_000; performance.now() < until;) {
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

/** Runs the endless queue for a simulated hour, and then watches it at Auto. It fails unless its link opens. */
async function hourOfQueue({
  site,
  browser,
  newPage,
}: BrowserFixture): Promise<Record<"frames" | "memory", Measurement>> {
  const { page } = await newPage();
  const isPastHour = (): boolean =>
    Number(document.querySelector("output[aria-label]")?.textContent?.replaceAll(",", "")) > 3_600;
  await page.goto(`${site.address}?story=lock-queue&stack&speed=max`);
  await page.waitForFunction(isPastHour, null, { timeout: 600_000 });
  await page.getByRole("combobox", { name: "Speed" }).selectOption("auto");
  await page.waitForTimeout(2_000);
  const intervals = await frameIntervals(page, FRAMES_MS);
  const { held, live } = await rendererMemory(browser);
  const uncollected = held();
  const collected = await live();
  await page.getByRole("button", { name: "Share" }).click();
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await page.goto(link);
  await page.waitForFunction(isPastHour, null, { timeout: 600_000 });
  return {
    frames: { value: quantile(intervals, 0.95), note: `${intervals.length} frames, after a simulated hour` },
    memory: {
      value: collected,
      note: `after a collection, from ${uncollected.toFixed(0)} MB; its link has ${link.length} characters, and opens`,
    },
  };
}

// ── shared helpers ──

function leader(page: Page) {
  return page.getByRole("button", { name: /^n\d: leader, term \d+/ });
}

/**
 * Opens a recorded run and waits until it plays from its position. A long run is also displayed while it catches up.
 */
async function play(page: Page, { build, site }: BrowserFixture, query: string, run: RecordedRun): Promise<void> {
  await page.goto(`${site.address}?autoplay=1&${query}${await linkTo(build, run)}`);
  await page.waitForFunction(
    (seconds) => Number(document.querySelector("output[aria-label]")?.textContent?.replaceAll(",", "")) > seconds,
    run.at / SECOND,
    { timeout: 180_000 },
  );
}

/** Benchmarks the space-time diagram of a long run in the built page: opening it, frame times, and the latency of "Why?". */
import type { Page } from "@playwright/test";
import { present } from "../../engine/base/assert.ts";
import { MS, SECOND } from "../../engine/base/units.ts";
import { type Measurement, median, quantile } from "./benchmark.ts";
import { type OpenedPage, type BrowserFixture, taskSeconds } from "./browser.ts";
import type { Build } from "./build.ts";
import { linkTo } from "./link.ts";
import type { RecordedRun } from "./recordings.ts";

const EVENTS = 100_000;

/** Ten writes per second. Every ten seconds, the next member goes down for one second. */
async function longRun(build: Build): Promise<RecordedRun> {
  // A page can only open a run that its own engine, or an older one, recorded.
  const { DEFAULT_CONFIG } = await build.import<typeof import("../../engine/run/config.ts")>("engine/run/config.ts");
  const { Run } = await build.import<typeof import("../../engine/run/run.ts")>("engine/run/run.ts");
  const { clientIds, memberIds } = await build.import<typeof import("../../engine/systems/contract/cluster.ts")>(
    "engine/systems/contract/cluster.ts",
  );
  const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
  const [client, members] = [present(clientIds(DEFAULT_CONFIG)[0], "a client"), memberIds(DEFAULT_CONFIG)];
  for (let i = 0; run.position.n < EVENTS; i += 1) {
    const process = present(members[Math.floor(i / 100) % members.length], "a member");
    if (i % 100 === 50 || i % 100 === 60) run.command({ type: i % 100 === 50 ? "crash" : "restart", process });
    run.command({ type: "write", client, member: null, value: `v${i}` });
    await run.advance(run.position.at + 100 * MS);
  }
  return { ...run.position, spec: run.spec, commands: run.commands, hash: run.hash, note: `${run.position.n} events` };
}

interface OpenedDiagram extends OpenedPage {
  /** Milliseconds from the click until the diagram shows the whole run. */
  readonly openedMs: number;
  readonly note: string;
}

async function openDiagram({ build, site, newPage }: BrowserFixture): Promise<OpenedDiagram> {
  const [run, tab] = [await longRun(build), await newPage()];
  const { page, cdp } = tab;
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(`${site.address}${await linkTo(build, run)}`);
  await page.waitForFunction(
    (seconds) => Number(document.querySelector("output")?.textContent) >= seconds,
    run.at / SECOND,
    { timeout: 180_000 },
  );
  // The page takes the times, because Playwright's waits poll only twice a second after the first one.
  const { firstMs, openedMs } = await page
    .getByRole("button", { name: "Space-time", includeHidden: true })
    .evaluate(async (button: HTMLElement) => {
      const began = performance.now();
      const until = async (isDone: () => boolean): Promise<number> => {
        while (!isDone()) {
          if (performance.now() - began > 60_000) throw new Error("the space-time view did not open within a minute");
          await new Promise(requestAnimationFrame);
        }
        await new Promise(requestAnimationFrame);
        return performance.now() - began;
      };
      button.click();
      return {
        firstMs: await until(() => document.querySelector("dialog [role=application]") !== null),
        openedMs: await until(
          () => document.querySelector("dialog :is(progress, [role=progressbar], [aria-busy=true])") === null,
        ),
      };
    });
  const note = `${run.note}, first drawn after ${Math.round(firstMs)} ms, complete after ${Math.round(openedMs)} ms`;
  return { ...tab, openedMs, note };
}

export async function diagramOpening(fixture: BrowserFixture): Promise<Measurement> {
  const { openedMs, note } = await openDiagram(fixture);
  return { value: openedMs, note };
}

const diagram = (page: Page) => page.getByRole("application", { name: "Space-time" });

/** Pans and zooms on every frame, from the whole run to about 40 ms and back, three times. */
export async function diagramFrames(fixture: BrowserFixture): Promise<Measurement> {
  const { page, cdp, note } = await openDiagram(fixture);
  const before = await taskSeconds(cdp);
  const intervals = await diagram(page).evaluate(async (canvas) => {
    const at = (clientX: number) => ({ clientX, clientY: 400, view: window, bubbles: true, cancelable: true });
    const times: number[] = [];
    for (let frame = 0; frame < 720; frame += 1) {
      const to = 640 + 30 * Math.sin(frame / 10);
      for (const [type, x] of [
        ["mousedown", 640],
        ["mousemove", to],
        ["mouseup", to],
      ] as const)
        canvas.dispatchEvent(new MouseEvent(type, at(x)));
      canvas.dispatchEvent(new WheelEvent("wheel", { ...at(640), deltaY: frame % 240 < 120 ? -54 : 54 }));
      times.push(await new Promise(requestAnimationFrame));
    }
    return times.slice(1).map((time, i) => time - (times[i] ?? 0));
  });
  const work = (((await taskSeconds(cdp)) - before) * 1_000) / intervals.length;
  const late = `${intervals.filter((ms) => ms > 20).length} of ${intervals.length} frames over 20 ms`;
  return {
    value: quantile(intervals, 0.95),
    note: `${note}; ${late}, ${work.toFixed(1)} ms of main-thread work per frame`,
  };
}

/** The time from a key press or click to the drawn answer, for the suggested questions of events across the run. */
export async function diagramAnswers(fixture: BrowserFixture): Promise<Measurement> {
  const { page, note } = await openDiagram(fixture);
  const times: number[] = [];
  for (let i = 0; i < 60; i += 1) {
    await diagram(page).press("0");
    await diagram(page).click({ position: { x: 160 + 16 * i, y: 4 } });
    await diagram(page).press(i % 4 === 0 ? "ArrowRight" : "PageDown");
    await page.waitForTimeout(300); // Let the stage behind the diagram seek to that time.
    const asks =
      i % 2 === 0
        ? page.getByRole("dialog").getByRole("button", { name: "Why?" })
        : page.getByRole("group", { name: "Questions" }).getByRole("button").first();
    times.push(
      await asks.evaluate(async (button: HTMLElement) => {
        const began = performance.now();
        button.click();
        await new Promise(requestAnimationFrame);
        if (document.querySelector("dialog li") === null) throw new Error("no answer");
        return performance.now() - began;
      }),
    );
  }
  return { value: quantile(times, 0.95), note: `${note}; median ${median(times).toFixed(1)} ms of ${times.length}` };
}

/** A worker thread that runs the built page without its engine, and answers each request with what the page shows. */
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { parentPort, workerData } from "node:worker_threads";
import { readText } from "../../lib/files.ts";
import { installBrowser, type Screen } from "./browser.ts";
import { LEADER, stillMarkup } from "./markup.ts";

export interface Visit {
  /** The folder of the built page. */
  readonly site: string;
  readonly entry: string;
  readonly sheets: readonly string[];
  readonly query: string;
  readonly screen: Screen;
}

type Request = { screen: Screen; isCrashed: boolean };

/** A new size is measured, rendered and followed by effects, each in a task of its own. */
const TASKS_TO_SETTLE = 6;
const START_MS_MAX = 120_000;

const { site, entry, sheets, query, screen }: Visit = workerData;
const urlOf = (file: string) => pathToFileURL(join(site, file)).href;
const css = sheets.map((sheet) => readText(site, sheet)).join("");
const styled = new Set(css.match(/(?<=\[)data-[\w-]+/g));
const resize = installBrowser(query, sheets.map(urlOf), screen);

// React splits a render into more tasks on a busy machine, so its tasks are counted.
let waitingTasks = 0;
Object.assign(globalThis, {
  setImmediate(task: () => void) {
    waitingTasks += 1;
    void setImmediate().then(() => {
      waitingTasks -= 1;
      task();
    });
  },
});

await import(urlOf(entry));
while (document.querySelector("[data-picture]") === null) {
  if (document.querySelector(".failed") !== null || performance.now() > START_MS_MAX)
    throw new Error(`The page ${query} shows no picture: ${document.body.textContent}`);
  await setImmediate();
}

async function answer(request: Request) {
  // No member leads after the crash, so it happens once.
  const leader = document.querySelector(LEADER);
  if (request.isCrashed && leader instanceof HTMLElement) leader.click();
  resize(request.screen);
  for (let idle = 0; idle < TASKS_TO_SETTLE; idle = waitingTasks === 0 ? idle + 1 : 0) await setImmediate();
  const page = document.querySelector("#root > *");
  if (page === null || page.querySelector(".failed") !== null) throw new Error(document.body.textContent);
  parentPort?.postMessage(stillMarkup(page, styled));
}

parentPort?.on("message", (request) => void answer(request));

/**
 * Reads a page's state from its accessible names, in English or Chinese, as values that do not depend on the wording.
 */
import { inflateRawSync } from "node:zlib";
import { expect } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {import("../../app/shared/link/link-body.ts").LinkBody} LinkBody */

const STATES = { crashed: /crashed|崩溃|已停机|宕机/, panicked: /panic|异常终止/i, paused: /paused|暂停|停顿/ };
const ROLES = {
  leader: /leader|领导者/,
  "pre-candidate": /pre-candidate|预候选/,
  candidate: /candidate|候选/,
  learner: /learner|学习者/,
  follower: /follower|跟随者/,
};
const OF_THE_MACHINE = /^(Workers do not start here|Web Workers are unavailable here|Worker 在这里无法启动)/;
/** The screen reader summaries have been updated after this delay. */
const SUMMARY_MS = 3_600;
const MENU = "[data-menu=site] > summary";
const HOLDS = /holds the lock|believes that it holds|持有锁|持有该锁|认为自己持有/;

/**
 * Decodes the run in a URL. Null if the URL has none.
 *
 * @param {string} address
 * @returns {LinkBody | null}
 */
export function unpack(address) {
  const [, packed] = /[#&]s=1\.([\w-]+)/.exec(address) ?? [];
  return packed === undefined ? null : JSON.parse(inflateRawSync(Buffer.from(packed, "base64url")).toString());
}

/**
 * Waits until the clock shows this time and no replay is loading.
 *
 * @param {Page} page
 * @param {number} at
 */
export async function arrive(page, at) {
  const clock = page.getByRole("status", { name: /^(Virtual time|虚拟时间)$/ });
  await clock.waitFor({ timeout: 50_000 });
  // The clock of a story counts from its start; engine 7's page shows the run's own time.
  const body = page.url().includes("/v7/") ? null : unpack(page.url());
  const origin = body?.view?.story === undefined ? 0 : (body.config.lab?.warmUp ?? 0);
  const seconds = ((at - origin) / 1e6).toLocaleString("en-US", { minimumFractionDigits: 3 });
  await expect(clock).toHaveText(seconds, { timeout: 50_000 });
  await expect(page.getByRole("progressbar")).toHaveCount(0);
  return true;
}

/**
 * Seeks to the start, then steps forward `count` times. The story view has no steps, so it advances by scenes.
 *
 * @param {Page} page
 * @param {{ kind: number; count: number }} stand
 */
export async function standAt(page, stand) {
  const slider = page.getByRole("slider").last();
  await slider.press("End", { timeout: 50_000 });
  await slider.press("Home");
  if (await isStoryView(page)) {
    const scenes = page.getByRole("region").filter({ has: slider }).locator("button[tabindex='-1']:has(+ small)");
    await scenes.nth(Math.min(stand.count, await scenes.count()) - 1).click();
    await slider.press("ArrowRight");
    return;
  }
  if (isEngine7(page)) await page.locator("input[name=step]").nth(stand.kind).check({ force: true });
  else {
    await page.locator(MENU).click();
    await page.getByRole("combobox", { name: /^(Step by|步长)$/ }).selectOption({ index: stand.kind });
    await page.locator(MENU).click();
  }
  await page.getByRole("button", { name: /^(Step forward|前进)/ }).click({ clickCount: stand.count });
}

/** @param {Page} page */
function isEngine7(page) {
  return page.url().includes("/v7/");
}

/** @param {Page} page */
async function isStoryView(page) {
  return (await page.getByRole("timer").count()) > 0;
}

/**
 * Reads everything in one call, without retries: the state that must not change, and the page's wording.
 *
 * @param {Page} page
 * @param {boolean} embed
 */
export async function shownOn(page, embed) {
  await page.waitForTimeout(SUMMARY_MS);
  const stage = await stageOf(page);
  const alerts = await texts(page, "[role=alert]");
  const machine = alerts.filter((alert) => OF_THE_MACHINE.test(alert));
  const words = { heads: await texts(page, "main :is(h1, h2)"), alerts, notes: await texts(page, "main [role=note]") };
  const panels = embed || (await isStoryView(page)) ? {} : await panelsOf(page);
  return { facts: { ...stage, warnings: alerts.length - machine.length, ...panels }, words, machine };
}

/** @param {Page} page */
async function panelsOf(page) {
  const isEtcd = (await page.locator("nav [aria-current]").textContent()) === "etcd";
  return { ...(isEtcd && { keys: await keysOf(page), console: await consoleOf(page) }), run: await runOf(page) };
}

/**
 * Engine 7's page has a tab for each panel.
 * @param {Page} page
 * @param {RegExp} name
 */
async function openTab(page, name) {
  await page.getByRole("tab", { name }).click();
  await expect(page.getByRole("tabpanel", { name })).toHaveText(/\S/, { useInnerText: true });
  await expect(page.getByText(/^(Loading|加载中)…$/)).toHaveCount(0);
}

/** @param {Page} page */
export function lookOf(page) {
  return page.evaluate(() => {
    const { lang, dataset } = document.documentElement;
    return { lang, theme: dataset["theme"] ?? null, present: "present" in dataset };
  });
}

/**
 * Screen reader summaries are updated only periodically, so callers should poll.
 *
 * @param {Page} page
 */
export async function stageOf(page) {
  const labelled = page.locator("main svg [aria-label], main :is(button, [role=button])[aria-label]");
  const names = [
    ...new Set(await labelled.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel ?? ""))),
  ].toSorted();
  const members = names
    .filter((name) => /^n\d\s*[:：]/.test(name))
    .map((name) => /** @type {const} */ ([name.slice(0, 2), memberSummary(name)]));
  const clients = names.filter((name) => /^[A-Z]{1,2}\s*[:：]/.test(name));
  const details = (await texts(page, "main h2 + *")).join("\n");
  const summaries = await texts(page, "main :is(.sr-only, .heard):not([data-announcements]) p:not([hidden])");
  const rows = await page.locator("[data-log] > ol").evaluateAll((all) => all.map((row) => row.ariaDescription ?? ""));
  const logs = [...summaries, ...rows].filter((line) => /^\D*?n\d\D/.test(line));
  // A violation takes the headline's place. The leader's row then says how far the log is committed.
  const isViolated = (await texts(page, "main h2")).some((title) => title.startsWith("Invariant violated"));
  const [leader] = members.find(([, is]) => is.startsWith("leader")) ?? [];
  const progress = isViolated ? (rows.find((row) => row.startsWith(`Log of ${leader}`)) ?? "") : details;
  return {
    leaders: members.filter(([, is]) => is.startsWith("leader")).map(([id, is]) => is.replace("leader", id)),
    members: Object.fromEntries(members),
    committed: /(?:committed up to|提交到(?:索引)?)\s*(\d+)/.exec(progress)?.[1] ?? null,
    logs: logs.map((line) => line.match(/\d+/g)?.join(" ")),
    warnings: (await texts(page, "[role=alert]")).length,
    rulesOff: (await texts(page, "main [role=note]")).length,
    holders:
      clients.length === 0
        ? undefined
        : clients.filter((name) => HOLDS.test(name)).map((name) => name.split(/[:：]/)[0]),
    ...(await lookOf(page)),
  };
}

/** @param {Page} page */
async function openKeyHistory(page) {
  for (const closed of ["[data-drawer=details]", "[data-panel=history] > h2 > button"]) {
    const button = page.locator(closed);
    if ((await button.getAttribute("aria-expanded")) !== "false") continue;
    if (closed.startsWith("[data-drawer")) await page.locator(MENU).click();
    await button.click();
  }
  await page.locator("[data-panel=history]").getByRole("slider").waitFor();
}

/** @param {Page} page */
export async function keysOf(page) {
  if (isEngine7(page)) await openTab(page, /^(State|状态|Keys|键)$/);
  else await openKeyHistory(page);
  const rows = page.locator(isEngine7(page) ? "[role=tabpanel]" : "[data-panel=history]").locator("table tr");
  return await rows.evaluateAll((all) =>
    all.slice(1).map((row) => [...row.children].map((cell) => cell.textContent.trim()).join(" | ")),
  );
}

/** @param {Page} page */
export async function consoleOf(page) {
  if (isEngine7(page)) await openTab(page, /^(Code|代码|Console|控制台)$/);
  const lines = isEngine7(page) ? "[role=tabpanel] [role=log] > div" : "[data-panel=console] [role=log] [data-stream]";
  return await texts(page, lines);
}

/**
 * Reads the page's run by sharing it again.
 *
 * @param {Page} page
 */
export async function runOf(page) {
  await page
    .getByRole("button", { name: /^(Share|分享)$/ })
    .first()
    .click();
  const body = unpack(await page.getByRole("textbox", { name: /^(Link|链接)$/ }).inputValue());
  if (body === null) return null;
  const { seed, n, at, hash, commands, config, view } = body;
  return { seed, n, at, hash, commands: commands.length, config, speed: view?.speed, story: view?.story };
}

/**
 * Summarises a member's accessible name, for example as `paused leader t2`.
 *
 * @param {string} name
 */
function memberSummary(name) {
  const first = (/** @type {Record<string, RegExp>} */ words) =>
    Object.entries(words).find(([, word]) => word.test(name))?.[0];
  const term = /(?:term|任期)\s*(\d+)|第\s*(\d+)\s*任期/.exec(name);
  return [first(STATES), first(ROLES), term === null ? "" : `t${term[1] ?? term[2]}`].filter(Boolean).join(" ");
}

/**
 * @param {Page} page
 * @param {string} selector
 */
async function texts(page, selector) {
  const all = await page.locator(selector).allTextContents();
  return all.map((text) => text.replace(/\s+/g, " ").trim()).filter(Boolean);
}

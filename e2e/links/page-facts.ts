/** What a page shows, as facts that do not hang on wording: read from its accessible names, English or Chinese. */
import { inflateRawSync } from "node:zlib";
import type { Page } from "@playwright/test";
import type { LinkBody } from "../../app/player/link-body.ts";
import { expect } from "../harness.ts";

const STATES = { crashed: /crashed|崩溃|已停机|宕机/, panicked: /panic|异常终止/i, paused: /paused|暂停/ };
const ROLES = {
  leader: /leader|领导者/,
  "pre-candidate": /pre-candidate|预候选/,
  candidate: /candidate|候选/,
  learner: /learner|学习者/,
  follower: /follower|跟随者/,
};
const HOLDS = /holds the lock|believes that it holds|持有锁|持有该锁|认为自己持有/;

/** Null for an address without a run in it. */
export function unpack(address: string): LinkBody | null {
  const [, packed] = /[#&]s=1\.([\w-]+)/.exec(address) ?? [];
  return packed === undefined
    ? null
    : (JSON.parse(inflateRawSync(Buffer.from(packed, "base64url")).toString()) as LinkBody);
}

/** Waits until the clock shows this instant and no replay is on its way. */
export async function arrive(page: Page, at: number): Promise<void> {
  const clock = page.getByRole("status", { name: /^(Virtual time|虚拟时间)$/ });
  const seconds = (at / 1e6).toLocaleString("en-US", { minimumFractionDigits: 3 });
  await expect(clock).toHaveText(seconds, { timeout: 50_000 });
  await expect(page.getByRole("progressbar")).toHaveCount(0);
}

export function lookOf(page: Page) {
  return page.evaluate(() => {
    const { lang, dataset } = document.documentElement;
    return { lang, theme: dataset["theme"] ?? null, present: "present" in dataset };
  });
}

/** Summaries for screen readers are written once in a while: ask until they fit. */
export async function stageOf(page: Page) {
  const labelled = page.locator("main svg [aria-label], main [role=button][aria-label]");
  const names = [
    ...new Set(await labelled.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel ?? ""))),
  ].toSorted();
  const members = names
    .filter((name) => /^n\d\s*[:：]/.test(name))
    .map((name) => [name.slice(0, 2), standing(name)] as const);
  const clients = names.filter((name) => /^[A-Z]{1,2}\s*[:：]/.test(name));
  const details = (await texts(page, "main h2 + *")).join("\n");
  const logs = (await texts(page, "main .heard p:not([hidden])")).filter((line) => /^\D*?n\d\D/.test(line));
  return {
    leaders: members.filter(([, is]) => is.startsWith("leader")).map(([id, is]) => is.replace("leader", id)),
    members: Object.fromEntries(members),
    committed: /(?:committed up to|提交到(?:索引)?)\s*(\d+)/.exec(details)?.[1] ?? null,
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

export async function keysOf(page: Page): Promise<string[]> {
  await page.getByRole("tab", { name: /^(Keys|键)$/ }).click();
  const rows = page.getByRole("tabpanel").locator("table tr");
  return await rows.evaluateAll((all) =>
    all.slice(1).map((row) => [...row.children].map((cell) => cell.textContent.trim()).join(" | ")),
  );
}

export async function consoleOf(page: Page): Promise<string[]> {
  await page.getByRole("tab", { name: /^(Console|控制台)$/ }).click();
  return await texts(page, "[role=tabpanel] [role=log] > div");
}

/** By sharing it again. */
export async function runOf(page: Page) {
  await page
    .getByRole("button", { name: /^(Share|分享)$/ })
    .first()
    .click();
  const body = unpack(await page.getByRole("textbox", { name: /^(Link|链接)$/ }).inputValue());
  if (body === null) return null;
  const { seed, n, at, hash, commands, config, view } = body;
  return { seed, n, at, hash, commands: commands.length, config, speed: view?.speed, story: view?.story };
}

/** As in `paused leader t2`. */
function standing(name: string): string {
  const first = (words: Record<string, RegExp>) => Object.entries(words).find(([, word]) => word.test(name))?.[0];
  const term = /(?:term|任期)\s*(\d+)|第\s*(\d+)\s*任期/.exec(name);
  return [first(STATES), first(ROLES), term === null ? "" : `t${term[1] ?? term[2]}`].filter(Boolean).join(" ");
}

async function texts(page: Page, selector: string): Promise<string[]> {
  const all = await page.locator(selector).allTextContents();
  return all.map((text) => text.replace(/\s+/g, " ").trim()).filter(Boolean);
}

/** Playwright helpers for the Raft sandbox. They find elements by role and accessible name, in English by default. */
import { inflateRawSync } from "node:zlib";
import type { FrameLocator, Locator, Page } from "@playwright/test";
import { expect } from "./harness.ts";
import { openMenu } from "./header.ts";

type Root = Page | FrameLocator | Locator;

/** A fixed seed gives each test the same run every time. */
export const SEED = 7;

export function member(root: Root, id: string): Locator {
  return root.getByRole("button", { name: new RegExp(`^${id}(?:: |：)`) });
}

export function members(root: Root): Locator {
  return root.getByRole("button", { name: /^n\d: / });
}

export function leader(root: Root): Locator {
  return root.getByRole("button", { name: /^n\d: leader, term \d+/ });
}

/** The members that are marked as unable to reach a quorum. */
export function withoutQuorum(root: Root): Locator {
  return root.getByRole("button", { name: /^n\d: .*, no quorum/ });
}

/** Opens the page on a fixed run and waits for its first leader. */
export async function openCluster(page: Page, query: Record<string, string> = {}): Promise<void> {
  await page.goto(`/?${new URLSearchParams({ seed: String(SEED), speed: "1", ...query }).toString()}`);
  await expect(leader(page)).toHaveCount(1);
}

/** Reads the leader's id and term from its accessible name. */
export async function currentLeader(root: Root): Promise<{ readonly id: string; readonly term: number }> {
  const name = (await leader(root).getAttribute("aria-label")) ?? "";
  const [, id = "", term = "0"] = /^(n\d): leader, term (\d+)/.exec(name) ?? [];
  return { id, term: Number(term) };
}

/** The id of each panel. */
const PANELS = {
  Scenes: "scenes",
  Stories: "stories",
  Compare: "compare",
  Cases: "cases",
  "Timeline and captions": "timeline",
  Events: "events",
  Servers: "servers",
  Write: "write",
  "Log indexes": "indexes",
  Lock: "lock",
  History: "history",
  Keys: "keys",
  Leases: "leases",
  Watches: "watches",
  Members: "inside",
  Storage: "storage",
  Messages: "messages",
  Rules: "rules",
  Code: "code",
  Console: "console",
  psql: "terminals",
  Requests: "requests",
  Raft: "raft",
  Lab: "setup",
  Network: "network",
  Cluster: "cluster",
} as const;

const ON_THE_PAGE = new Set(["lock", "keys", "code", "console"]);
const IN_SETTINGS = new Set(["setup", "network", "cluster"]);

/** Opens and expands a panel. It retries, because the previous sandbox remains while another one loads. */
export async function openPanel(page: Page, name: keyof typeof PANELS): Promise<Locator> {
  const id = PANELS[name];
  const panel = page.locator(`[data-panel=${id}]`);
  const opener = ON_THE_PAGE.has(id)
    ? page.getByRole("button", { name: "Whole stack", pressed: true })
    : page.locator(`[data-drawer=${IN_SETTINGS.has(id) ? "settings" : "details"}][aria-expanded=false]`);
  await expect(async () => {
    if (!(await panel.isVisible()) && (await opener.count()) > 0) {
      if (!ON_THE_PAGE.has(id)) await openMenu(page);
      await opener.click();
    }
    expect(await panel.isVisible()).toBe(true);
  }).toPass({ intervals: [100] });
  const stepThrough = panel.getByRole("button", { name: "Step through it" });
  if (await stepThrough.isVisible()) await stepThrough.click();
  const folded = panel.locator("> h2 > [aria-expanded=false]");
  if (await folded.isVisible()) await folded.click();
  return panel;
}

/** @param through the member that the client contacts. Default: the leader */
export async function write(page: Page, value: string, through?: string): Promise<void> {
  await openPanel(page, "Write");
  const panel = page.getByRole("region", { name: "Write", exact: true }).last();
  if (through !== undefined) await panel.getByLabel("Send to").selectOption(through);
  await panel.getByRole("textbox", { name: "Value" }).fill(value);
  await panel.getByRole("button", { name: "Write" }).click();
}

/** A write's progress on each member, as the list of writes shows it: `n1: applied`. */
export async function progressOf(page: Page, value: string): Promise<Record<string, string>> {
  await openPanel(page, "Write");
  const row = page.getByRole("table", { name: "Writes" }).getByRole("row").filter({ hasText: value });
  const cells = await row.getByRole("cell").allInnerTexts();
  return Object.fromEntries(cells.map((cell) => cell.trim().split(": ")).map(([id = "", stage = ""]) => [id, stage]));
}

/** Each member's row in the log table, without its name, so that equal rows mean equal logs. */
export async function logRows(page: Page): Promise<readonly string[]> {
  const rows = (await openPanel(page, "Log indexes")).getByRole("table", { name: "Log indexes" }).getByRole("row");
  const texts = await rows.allInnerTexts();
  return texts.slice(1).map((text) => text.replace(/^\s*n\d\s*/, "").replaceAll(/\s+/g, " "));
}

/** Pauses, and returns the link that replays the run up to this point. */
export async function shareLink(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Share" }).first().click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  const link = await dialog.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await dialog.getByRole("button", { name: "Close" }).click();
  return link;
}

export function jsonIn(link: string): string {
  const [, packed = ""] = /#s=1\.([\w-]+)/.exec(link) ?? [];
  return inflateRawSync(Buffer.from(packed, "base64url")).toString();
}

/** The link's trace hash, which covers every event up to the shared position. */
export function hashIn(link: string): string {
  const body: unknown = JSON.parse(jsonIn(link));
  return typeof body === "object" && body !== null && "hash" in body ? String(body.hash) : "";
}

/** A run is shown from its start while it loads, so its hash is right only once it has reached its position. */
export async function expectLoadedHash(page: Page, hash: string): Promise<void> {
  await expect.poll(async () => hashIn(await shareLink(page))).toBe(hash);
}

export async function pause(root: Root): Promise<void> {
  await root.getByRole("button", { name: "Pause", exact: true }).click();
  await expect(root.getByRole("button", { name: "Play", exact: true })).toBeVisible();
}

/** The virtual time shown, in seconds. */
export async function virtualTime(root: Root): Promise<number> {
  const shown = await root.getByRole("status", { name: "Virtual time" }).innerText();
  return Number(shown.replaceAll(",", ""));
}

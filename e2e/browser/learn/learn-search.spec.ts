/** Learn's search, on the index that the built page has. */
import type { Page } from "@playwright/test";
import { KEYWORDS } from "../../../app/pages/learn/search/keywords.ts";
import { expect, test } from "../harness.ts";
import { HELD_OUT, type LabelledQuery, SPECIFIC, TUNING } from "./search-queries.ts";

/** Each query, and an entry that must be among its first three results. */
const TERMS = {
  "distributed lock": "pause-open-write",
  分布式锁: "pause-open-write",
  "split brain": "minority",
  "spilt-brain": "minority",
  什么是脑裂: "minority",
  红锁: "redis-lock",
  羊群效应: "thundering-herd",
  Kleppmann: "fencing-token",
  防护令牌: "fencing-token",
  "which lock should I use?": "which-lock",
  选型: "which-lock",
  "how do I test a Go program": "is-my-lock-safe",
  "lockstep explore": "is-my-lock-safe",
  "nightly job must not run twice": "which-lock",
  "etcd vs zookeeper": "compare",
  "k8s leader elections": "kubernetes-lease",
  "kuberentes lease": "kubernetes-lease",
  "redis distributed locks": "redis-lock",
  redis分布式锁: "redis-lock",
  linearizability: "stale-read",
  "GC pause": "pause-open-write",
  "clock skew": "compare/clock-jumps",
  "Figure 8": "figure-8",
  compaction: "revisions",
  "figure 7": "figure-7",
  "图 16": "control-election-timeout",
  "how long should the TTL be": "control-ttl",
  "odd number": "question/odd-number",
  votedFor: "paper/votedFor",
  prev_log_term: "paper/prevLogTerm",
  "last included index": "paper/lastIncludedIndex",
  "log[]": "paper/log",
  done: "paper/done",
  "Log Matching Property": "paper/LogMatching",
  "State Machine Safety": "paper/StateMachineSafety",
  "etcd 存储架构": "one-put",
  clientv3: "listing/go",
  thunder: "thundering-herd",
  embed: "docs-and-talks",
  基本概念: "docs/reference/glossary/",
  "Etcd 的基本概念词": "docs/reference/glossary/",
  重定向: "docs/reference/glossary/*",
  Paxos: "docs/reference/glossary/*",
  "raft vs paxos": "docs/reference/glossary/*",
  "etcd leader keeps changing": "docs/guides/disaster-recovery/#slow-disk",
  Peer: "docs/reference/glossary/*",
  邀票: "first-election",
  "what happens when etcd leader goes down": "crash-the-leader question/leader-crashes",
  创建定时任务作为租约的心跳: "fair-lock lease",
};

async function openSearch(page: Page): Promise<void> {
  await page.goto("/stories/?q=raft");
  await expect(page.locator("[data-complete]")).toBeAttached();
}

/** Enters the query within the page, which takes one round trip. */
const resultsOf = (page: Page, query: string) =>
  page.locator("#q").evaluate((field: HTMLInputElement, text) => {
    field.value = text;
    field.dispatchEvent(new Event("input"));
    return {
      ids: Array.from(document.querySelectorAll(".rows .row"), (row) => row.getAttribute("data-id") ?? ""),
      namesGap: document.querySelector(".gaps")?.checkVisibility() ?? false,
    };
  }, query);

/** The queries that have no right page among the first three, or that are not said to be uncovered. */
async function missesIn(page: Page, queries: readonly LabelledQuery[]): Promise<string[]> {
  const misses: string[] = [];
  for (const [query, pages] of queries) {
    const { ids, namesGap } = await resultsOf(page, query);
    const isRight = (id: string): boolean =>
      pages.split(" ").some((label) => (label.endsWith("*") ? id.startsWith(label.slice(0, -1)) : id === label));
    if (pages === "" ? !namesGap : !ids.slice(0, 3).some(isRight)) misses.push(query);
  }
  return misses;
}

test("a right page is among the first three results, and what the site lacks is named", async ({ page }) => {
  await openSearch(page);
  expect.soft(await missesIn(page, [...TUNING, ...SPECIFIC, ...Object.entries(TERMS)])).toEqual([]);
  const covered = HELD_OUT.filter(([, pages]) => pages !== "");
  const uncovered = HELD_OUT.filter(([, pages]) => pages === "");
  const misses = await missesIn(page, covered);
  expect.soft(misses.length, misses.join("; ")).toBeLessThanOrEqual(covered.length / 10);
  expect.soft(await missesIn(page, uncovered)).toEqual([]);

  await page.getByRole("searchbox").fill("<img src=x onerror=alert(1)> watchdog");
  await expect(page.locator(".rows a").first()).toContainText(/watchdog/i);
  await expect(page.locator(".gaps")).toContainText("“onerror”");
  await page.getByRole("searchbox").fill("epaxos");
  await expect(page.getByText("Lockstep does not cover “epaxos”.")).toBeVisible();
  await expect(page.locator(".starting-points a:visible")).toHaveCount(3);
});

test("every list of keywords belongs to a page", async ({ page }) => {
  await openSearch(page);
  const lost: string[] = [];
  for (const [id, keywords] of Object.entries(KEYWORDS))
    if (!(await resultsOf(page, keywords)).ids.includes(id)) lost.push(id);
  expect(lost).toEqual([]);
});

test("a Chinese reader finds a definition, and a library's listing with Chinese comments", async ({ page }) => {
  await page.goto("/stories/?lang=zh-CN&q=硬状态 香蕉");
  await expect(page.getByText("没有页面提到“香蕉”。")).toBeVisible();
  await page.getByRole("searchbox").fill("硬状态");
  await page.locator(".rows").getByRole("link", { name: "hard state" }).click();
  await expect(page.getByRole("row", { name: /^commit index 提交索引：.*易失/ })).toBeVisible();
  await page.getByRole("searchbox").fill("jetcd");
  await page.keyboard.press("Enter");
  await expect(page.locator("[data-complete]")).toBeAttached();
  await page.locator(".rows a").first().click();
  await expect(page.locator("ol[data-language=java]")).toContainText("每次 get() 最多等 10 秒");
});

test("the lessons on running etcd come first for their subjects", async ({ page }) => {
  await openSearch(page);
  for (const [query, id] of Object.entries({
    "slow disk": "slow-disk",
    "availability zone outage": "lost-site",
    "datacenter outage": "lost-site",
    "flapping leader": "latency-spikes",
    "asymmetric partition": "deaf-member",
    "rolling upgrade": "rolling-restart",
    SIGTERM: "rolling-restart",
    "replace member": "replace-a-member",
    机房断电: "lost-site",
    滚动升级: "rolling-restart",
  }))
    expect.soft((await resultsOf(page, query)).ids[0], query).toBe(id);
});

test("a pasted log line leads to its lessons, and a lesson to etcd's signs and the ready incident", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openSearch(page);
  const line = '{"level":"warn","ts":"2026-03-04T09:12:44.031Z","msg":"prober detected unhealthy status","rtt":"0s"}';
  await page.getByRole("searchbox").fill(line);
  await expect(page.locator(".rows .row").first()).toContainText("All members of one site fall silent together.");
  await expect(page.locator(".rows .row").nth(1)).toContainText("their round trips jump");
  await page.locator(".rows a").first().click();

  await page.getByRole("button", { name: "All scenes" }).click();
  await page.getByRole("button", { name: "What a real etcd shows" }).click();
  const sign = page.getByRole("dialog").getByText("prober detected unhealthy status");
  await expect(sign).toBeHidden();
  await page.getByText("Show it anyway").click();
  await expect(sign).toBeVisible();
  await page.keyboard.press("Escape");
  await page.getByRole("list", { name: "Scenes" }).getByRole("button").last().click();
  await expect(page.locator("[data-scene]").getByRole("link", { name: "Try it on your cluster" })).toHaveAttribute(
    "href",
    /\?sandbox=etcd&stack&incident=lost-site/,
  );
});

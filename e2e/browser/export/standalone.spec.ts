/** Standalone HTML files, written by the installed command and opened from disk. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inflateRawSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { STANDALONE_BYTES_MAX } from "../../../app/features/export/standalone-page.ts";
import { ALL_STORIES, NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { runFileOf } from "../../../engine/run/run-file.ts";
import { cluster, write } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { stepsOf } from "../../../engine/story/cases.ts";
import { recordingAt } from "../../../engine/story/record-replay.ts";
import { member } from "../cluster.ts";
import { expect, type Installed, test } from "../installed.ts";
import { HOSTILE, OUTAGE, storyLink, writeStory } from "./sources.ts";
import { variantOf } from "../tiers.ts";

/** @returns the file's URL and text */
function exported({ lockstep, folder }: Installed, source: string, ...options: string[]) {
  expect(lockstep("export", source, "out.html", ...options)).toMatchObject({ status: 0, stdout: "out.html\n" });
  const path = join(folder, "out.html");
  return { url: pathToFileURL(path).href, html: readFileSync(path, "utf8") };
}

/** Opens a page beside the file that has it in a sandboxed frame, and connects to it as the global `mounted`. */
async function connectTo(page: Page, { folder, root }: Installed): Promise<void> {
  const script = `<script src="${pathToFileURL(join(root, "dist/lockstep.js")).href}"></script>`;
  const frame = '<iframe sandbox="allow-scripts" src="out.html" width="800" height="600"></iframe>';
  writeFileSync(join(folder, "host.html"), `<!doctype html>${script}${frame}`);
  await page.goto(pathToFileURL(join(folder, "host.html")).href);
  await page.locator("iframe").evaluate(async (iframe: HTMLIFrameElement) => {
    globalThis.mounted = await Lockstep.connect(iframe);
  });
}

/** Error messages that only each system's server has. */
const SERVER_CODE = {
  etcd: "mvcc: required revision is a future revision",
  zookeeper: "not a ZooKeeper command",
  redis: "WRONGTYPE Operation against",
  postgres: "current transaction is aborted",
  kubernetes: "the object has been modified",
};

function systemsIn(html: string): string[] {
  const blocks = [...html.matchAll(/id="\.\/((?:engine|shared)-[\w-]+|main)" data-bytes="\d+">([^<]+)/g)];
  const code = blocks.map(([, , base64 = ""]) => inflateRawSync(Buffer.from(base64, "base64"))).join();
  return Object.entries(SERVER_CODE).flatMap(([system, text]) => (code.includes(text) ? system : []));
}

test("a story file plays offline with inert captions, and a clicker drives its talk", async ({ page, installed }) => {
  const { url, html } = exported(installed, writeStory(installed.folder, "outage.lockstep.json", OUTAGE));
  expect(html).toMatch(/<!--\n[^]*Apache License[^]*^react-dom [\d.]+ \(MIT\)[^]*-->\n$/m);
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(url);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
  await page.getByRole("link", { name: "Present" }).click();
  const slide = page.locator("main");
  await expect(slide).toHaveAttribute("data-stands", "start");
  await page.keyboard.press("PageDown");
  await expect(slide).toHaveAttribute("data-stands", "1");
  await expect(page).toHaveURL(/stop=1\b/);
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(speaker.getByText("Ask the room.")).toBeVisible();
  for (const [key, stop, text] of [
    ["PageDown", 2, HOSTILE],
    ["PageDown", 3, "Nobody noticed."],
    ["PageUp", 2, "A follower dies."],
  ] as const) {
    await page.keyboard.press(key);
    await expect(slide).toHaveAttribute("data-stands", String(stop));
    await expect(slide).toContainText(text);
  }
  await page.reload();
  await expect(slide).toHaveAttribute("data-stands", "2");
  await member(page, "n2").click();
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
  expect(requests.filter((request) => !request.startsWith(url) && !request.startsWith("blob:"))).toEqual([]);
  // The first Escape undoes the crash.
  await page.keyboard.press("Escape");
  await expect(member(page, "n2")).not.toHaveAccessibleName(/crashed/);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("link", { name: "Present" })).toBeVisible();
  await expect(page.getByRole("alert", { includeHidden: true })).toBeEmpty();
});

test("a story link exports in Chinese, and the SDK connects to it in a frame", async ({ page, installed }) => {
  exported(installed, storyLink(OUTAGE), "--lang", "zh-CN");
  await connectTo(page, installed);
  expect(await page.evaluate(() => mounted.ready)).toMatchObject({ title: OUTAGE.title, steps: { length: 5 } });
  await page.evaluate(() => mounted.seek("step:3"));
  const frame = page.frameLocator("iframe");
  await expect(frame.locator("html")).toHaveAttribute("lang", "zh-CN");
  await expect(frame.getByText("Nobody noticed.")).toBeVisible();
  await expect(frame.getByRole("link")).toHaveCount(0);
});

for (const [story, systems] of Object.entries({
  "figure-8": [],
  "fair-lock": ["etcd"],
  "redis-lock": ["redis"],
  "postgres-row-lock": ["postgres"],
  "kubernetes-lease": ["etcd", "kubernetes"],
  "e8-lock-zookeeper": ["zookeeper"],
}))
  test(`${story} contains only its own system, and runs it`, {
    tag: story === "fair-lock" ? [] : ["@long"],
  }, async ({ page, installed }) => {
    const { html } = exported(installed, story.startsWith("e8-") ? storyLink({}, story) : story);
    expect(systemsIn(html)).toEqual(systems);
    await connectTo(page, installed);
    await page.evaluate(() => mounted.do({ type: "crash", process: "n1" }));
    await expect(page.frameLocator("iframe").getByText("You crashed n1").first()).toBeAttached();
  });

const CASES = new Map(ALL_STORIES.map((story) => [story.spec.config.lab?.system, story]));

test(
  "every story, and a case of every lock, reruns in its own file",
  variantOf("fair-lock contains only its own system"),
  async ({ page, installed }) => {
    test.setTimeout(900_000);
    for (const { id } of [...NARRATED_STORIES, ...CASES.values()]) {
      exported(installed, id);
      await connectTo(page, installed);
      // Making a link runs the engine to the current moment.
      const link = await page.evaluate(() => mounted.seek("verdict").then(() => mounted.link()));
      expect(link, id).toContain("out.html#s=1.");
    }
  },
);

test(
  "a run with thousands of writes leaves out its replay to stay small, and plays",
  variantOf("a story file plays offline"),
  async ({ page, installed }) => {
    const writes = Array.from({ length: 4_000 }, (_, i) => write(1_000 + 60 * i, `v${i}`, null));
    const plot = { spec: cluster(1, { members: 5 }), startsAt: 0, steps: stepsOf(writes), endsAt: 242 };
    writeFileSync(
      join(installed.folder, "long.lockstep.json"),
      runFileOf(recordingAt(ALL_SYSTEMS, plot, [], 242_000_000)),
    );
    const { url, html } = exported(installed, "long.lockstep.json");
    expect(Buffer.byteLength(html)).toBeLessThanOrEqual(STANDALONE_BYTES_MAX);
    await page.goto(`${url}#present&stop=99`);
    await expect(page.locator("[data-stands]")).toContainText("v3999");
  },
);

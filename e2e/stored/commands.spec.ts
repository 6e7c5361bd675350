/** The released exit codes, JSON fields and output files of the installed commands. */
import { spawn } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serveFolder } from "../browser/embed/host.ts";
import { expect, test } from "../browser/installed.ts";
import { openScenes } from "../browser/lesson.ts";
import { EXPLORE_FILE } from "./corpus.ts";
import { storedPath } from "./stored.ts";
import { printedAddress } from "../browser/program.ts";
import { variantOf } from "../browser/tiers.ts";
import { words } from "./surface.ts";

const TITLE = { name: "The test fails after a pause" };
const withFields = (names: string) => expect.arrayContaining(words(names));

/** It fails unless its one call is answered in time. */
const CLIENT = `const url = process.env.ETCD_URLS.split(",")[0] + "/v3/kv/put";
  await fetch(url, { method: "POST", body: '{"key":"YQ=="}', signal: AbortSignal.timeout(Number(process.argv[2])) });`;

test("explore keeps its exit codes and JSON fields", ({ installed: { lockstep, folder } }) => {
  test.slow();
  writeFileSync(join(folder, "client.mjs"), CLIENT);
  const command = ["--", process.execPath, "client.mjs", "2000"];
  const found = lockstep("explore", "--json", "--junit", "j.xml", "--out", "run.json", ...command);
  const report = JSON.parse(found.stdout);
  expect([found.status, report.exitCode], found.stderr).toEqual([1, 1]);
  const failed = report.results.at(-1);
  expect([report, report.calls[0], failed, failed.repeated, report.coverage].map((part) => Object.keys(part))).toEqual([
    withFields(`exitCode error interrupted calls planned untried warnings results runs seconds commandSeconds
      coverage`),
    withFields("client method key lock count"),
    withFields(`fault kind status reason run seconds summary commandExitCode output reproduce runFile link errorLines
      outputFile repeated`),
    withFields("failed of"),
    withFields("passed locks holders competed notTested"),
  ]);
  expect(failed).toMatchObject({ status: "failed", reproduce: expect.stringContaining(" --fault ") });
  expect(["j.xml", "run.json"].filter((file) => !existsSync(join(folder, file)))).toEqual([]);
  const emptyShard = lockstep("explore", "--shard", "999/1000", "--junit", "j.xml", ...command);
  expect([emptyShard.status, readFileSync(join(folder, "j.xml"), "utf8")]).toEqual([
    0,
    expect.stringContaining("<testcase"),
  ]);
  expect(lockstep("explore", "--", "no-such-command").status).toBe(2);
});

test("etcd keeps its exit codes and JSON fields", ({ installed: { lockstep } }) => {
  const exits = (code: number) => ["--", process.execPath, "-e", `process.exit(${code})`];
  const { status, stdout } = lockstep("etcd", "--json", ...exits(7));
  expect([status, Object.keys(JSON.parse(stdout))]).toEqual([
    7,
    withFields(`clients injected untriggered lost stuck staleWrites events invariants violation lag isFull hash runFile
      link exitCode commandExitCode testedNothing warnings`),
  ]);
  const others = [
    ["--fault", "no fault"],
    ["--strict", ...exits(0)],
    ["--", "no-such-command"],
    ["--timeout", "200ms", "--", process.execPath, "-e", "setInterval(() => {}, 1000)"],
  ];
  expect(others.map((args) => lockstep("etcd", ...args).status)).toEqual([2, 3, 127, 124]);
});

test("open plays a released file, and keeps its exit codes", async ({ installed: { program, lockstep }, page }) => {
  expect([lockstep("open").status, lockstep("open", "gone.json").status]).toEqual([2, 1]);
  const server = spawn(process.execPath, [program, "open", EXPLORE_FILE, "--port", "0", "--no-open"]);
  try {
    await page.goto(await printedAddress(server));
    await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
    await expect(await openScenes(page)).toContainText("bob acquired /guests/lock.");
  } finally {
    server.kill();
  }
});

test("export takes a released file, and its page and kit play", async ({ installed: { lockstep, folder }, page }) => {
  test.slow();
  const statuses = ["a.svg", "a.html", "a.txt"].map((out) => lockstep("export", EXPLORE_FILE, out).status);
  expect(statuses).toEqual([0, 0, 2]);
  const { stdout } = lockstep("export", "lease", EXPLORE_FILE, "kit/", "--url", "/kit/");
  const files = `lockstep.js lockstep-reveal.js player.html player/kit.json player/LICENSES.txt
    story/lease/poster.en.light.svg explore-guest-list.lockstep.json`;
  expect(words(files).filter((file) => !existsSync(join(folder, "kit", file)))).toEqual([]);

  writeFileSync(
    join(folder, "index.html"),
    `<link rel="icon" href="data:,">${stdout.slice(stdout.indexOf("<script"))}`,
  );
  const site = await serveFolder(folder);
  await page.goto(site);
  await page.locator("lockstep-story[src]").scrollIntoViewIfNeeded();
  await expect(page.frameLocator("lockstep-story[src] iframe").getByRole("heading", TITLE)).toBeVisible();
  await page.goto(`${site}kit/player.html#story=lease&start=now`);
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  await page.goto(`${site}a.html#present&lang=zh-CN&theme=dark`);
  await expect(page.locator("html[data-view=talk][lang=zh-CN][data-theme=dark]")).toBeAttached();
});

test(
  "export takes a slider and a released challenge file",
  variantOf("export takes a released file"),
  ({ installed: { lockstep } }) => {
    for (const source of ["control-pause", storedPath("challenges/leaderless.json")])
      expect(lockstep("export", source, "kit/")).toMatchObject({ status: 0 });
  },
);

/** It logs, violates a property and throws after some faults, so every part of the report is filled. */
const PROGRAM = `import Redis from "ioredis";
import { counter, critical, me, sleep, work } from "lockstep/lab";
export default async function client() {
  const redis = new Redis();
  console.log(me);
  await redis.set("job", me, "PX", 2000);
  await critical(async () => {
    const n = await counter.read();
    await work();
    await counter.write(n + 1);
  });
  await sleep(1);
  if (!(await redis.get("job"))) throw new Error("expired");
}`;

test("check keeps its exit codes and JSON fields", ({ installed: { lockstep, folder } }) => {
  test.slow();
  writeFileSync(join(folder, "lock.ts"), PROGRAM);
  const { status, stdout, stderr } = lockstep("check", "--json", "lock.ts", "--out", "run.json");
  const report = JSON.parse(stdout);
  expect([status, report.verdict, existsSync(join(folder, "run.json"))], stderr).toEqual([1, "violated", true]);
  const [example] = report.counterexamples;
  const parts = [report, report.lab, report.card[0], example, example.logs[0], report.errors[0]];
  expect(parts.map((part) => Object.keys(part))).toEqual([
    withFields("file verdict problem lab runs card counterexamples errors runFile"),
    withFields("system servers independent lock holder ttlSeconds renews hasFixedWork runtime"),
    withFields("fault faultName property verdict reason runs failures text"),
    withFields("fault property title description clients line logs"),
    withFields("seconds client text"),
    withFields("ending message line runs"),
  ]);
  for (const fault of words("none pause crash partition lost-reply delayed-request leader-crash clock-jump"))
    for (const property of words("overlap stale-write no-progress"))
      expect(report.card).toContainEqual(expect.objectContaining({ fault, property }));
  expect(report.errors).toContainEqual(expect.objectContaining({ ending: "threw", line: 13 }));

  const missing = lockstep("check", "gone.ts", "--json");
  expect([missing.status, JSON.parse(missing.stdout)]).toMatchObject([
    2,
    { verdict: "not-tested", problem: { message: expect.any(String), line: null } },
  ]);
});

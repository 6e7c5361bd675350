/** The installed command's images, kits and errors. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { folderSite, listen, siteHandler } from "../../../bin/server.mjs";
import { listFiles, readText } from "../../../scripts/lib/files.ts";
import { member } from "../cluster.ts";
import { expect, test } from "../installed.ts";
import { linkNamed } from "../../stored/corpus.ts";
import { OUTAGE, storyLink, writeStory } from "./sources.ts";

test("a story file exports as SVG, PNG and GIF with its captions", ({ installed: { lockstep, folder } }) => {
  const story = writeStory(folder, "outage.lockstep.json", OUTAGE);
  for (const args of [
    ["a.svg", "--at", "step:2"],
    ["a.png", "--width", "400"],
    ["new/a.gif", "--from", "scene:2", "--to", "scene:3", "--seconds", "0.3", "--width", "200"],
  ])
    expect(lockstep("export", story, ...args)).toMatchObject({ status: 0, stderr: "" });
  expect(readText(folder, "a.svg")).toContain("A follower dies.");
  expect(readText(folder, "a.svg")).not.toContain("</script>");
  const [png, gif] = [readFileSync(join(folder, "a.png")), readFileSync(join(folder, "new/a.gif"))];
  expect([png.toString("latin1", 1, 4), png.readUInt32BE(16)]).toEqual(["PNG", 400]);
  expect([gif.toString("latin1", 0, 6), gif.readUInt16LE(6)]).toEqual(["GIF89a", 200]);
});

test("a Chinese PNG names the missing font", ({ installed: { program, folder } }) => {
  test.skip(process.platform !== "linux", "only here do variables select the font folders");
  const env = { HOME: folder, XDG_DATA_DIRS: folder };
  const args = [program, "export", "figure-8", "a.png", "--lang", "zh-CN"];
  expect(spawnSync(process.execPath, args, { cwd: folder, env, encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/fonts-noto-cjk.*--font FILE/),
  });
  expect(readdirSync(folder)).toEqual([]);
});

test("a mistake is named, exits with 2 and writes nothing", ({ installed: { lockstep, folder } }) => {
  const typo = writeStory(folder, "typo.json", { captions: [{ at: 1, heading: "A", highlight: "n9" }] });
  for (const [args, message] of [
    [[typo, "a.html"], /^typo\.json: .*story\.captions\.0\.highlight.*n1/],
    [["figure-8", typo, "kit/"], /story\.captions\.0\.highlight/],
    [["figure-9", "a.html"], /SOURCE "figure-9"/],
    [["figure-8", "a.pdf"], /"a\.pdf" must end in \.html/],
    [["figure-8", "a.html", "--at", "1"], /--at does not apply to \.html/],
    [["figure-8", "a.mp4"], /MP4 needs a browser/],
    [["figure-8", "a.webm"], /WebM needs a browser/],
  ] as const)
    expect(lockstep("export", ...args)).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(message),
    });
  expect(readdirSync(folder)).toEqual([typo]);
});

test("a kit plays its stories, grows with later exports, and spares other files", async ({ page, installed }) => {
  const { lockstep, folder } = installed;
  const kit = join(folder, "docs/lockstep");
  mkdirSync(kit, { recursive: true });
  writeFileSync(join(kit, "notes.txt"), "mine");
  writeFileSync(join(kit, "player.html"), "mine");
  const story = writeStory(folder, "outage.lockstep.json", OUTAGE);
  const first = ["export", "redis-lock", story, "docs/lockstep/"];
  expect(lockstep(...first)).toMatchObject({ status: 2, stderr: expect.stringMatching(/player\.html\n.*--force/) });
  expect(listFiles(kit)).toEqual(["notes.txt", "player.html"]);

  const { stdout } = lockstep(...first, "--force");
  expect(stdout).toContain('<lockstep-story src="/lockstep/outage.lockstep.json">');
  expect(lockstep("export", "figure-8", storyLink(OUTAGE), "docs/lockstep/").stdout).toContain("story-1.lockstep.json");
  expect(lockstep("export", storyLink({}), "docs/lockstep/").stdout).toContain("story-2.lockstep.json");
  expect([readText(kit, "notes.txt"), readText(kit, story)]).toEqual(["mine", readText(folder, story)]);
  expect(listFiles(kit).filter((name) => /engine-(?:etcd|zookeeper|postgres)\.|lease/.test(name))).toEqual([]);
  expect(existsSync(join(kit, "story/redis-lock/poster.zh-CN.dark.narrow.svg"))).toBe(true);

  const { server, host } = await listen(0);
  server.on("request", siteHandler(folderSite(join(folder, "docs")))).unref();
  await page.goto(`http://${host}/lockstep/player.html#story=redis-lock&start=still`);
  await member(page, "n1").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await expect(page.getByRole("link")).toHaveCount(0);
  await page.goto("about:blank");
  await page.goto(`http://${host}/lockstep/player.html#story=lease`);
  await expect(page.getByRole("alert")).toContainText("Export it again with this story");
});

test("a kit without sources plays any link", async ({ page, installed: { lockstep, folder } }) => {
  expect(lockstep("export", "kit/").stdout).toContain('<script src="/kit/lockstep.js">');
  const { hash } = new URL(linkNamed("e8-lock-zookeeper").address, "https://example.org/");
  await page.goto(pathToFileURL(join(folder, "kit/player.html")).href + hash);
  await expect(member(page, "n1")).toBeVisible();
});

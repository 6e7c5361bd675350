/** The site and the package open what users of release 4f1027d2 have stored. */
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, expectProgress, linksWithFacts, LOADING, openSnippet, WINDOW } from "./stored-facts.ts";

const { storedPath } = storedBy("4f1027d2");
const SUCCESS = { status: 0, stderr: "" };

test.use({ viewport: WINDOW });

for (const { name, link, facts, tag } of linksWithFacts("4f1027d2"))
  test(`${name} shows its facts`, { tag }, ({ page }) => expectFacts(page, link, facts));

const CAPTIONS = {
  redis: ["The primary dies with the only copy", "B is told OK as well"],
  raft: ["n2 dies after x=1", "n5 takes over in term 2", "x=2 is safe on four members"],
  zookeeper: ["The leader dies before the copy", "A new leader, and one holder"],
  "etcd-plain": ["The leader dies after the put", "The next leader has team-58"],
  redlock: ["A freezes with five keys", "A second client gets a majority"],
  postgres: ["A idles inside its transaction", "The row goes to the next session"],
};

for (const [name, captions] of Object.entries(CAPTIONS))
  test(`the file of story-${name} exports with every caption`, { tag: name === "redis" ? [] : ["@long"] }, async ({
    installed: { lockstep, folder },
    page,
  }) => {
    expect(lockstep("export", storedPath(`story-${name}.lockstep.json`), "a.html")).toMatchObject(SUCCESS);
    const site = await serveFolder(folder);
    for (const [i, caption] of captions.entries()) {
      await page.goto(`${site}a.html?${i}#at=step:${i + 1}&start=still`);
      await expect(page.locator("body")).toContainText(caption, { ...LOADING, useInnerText: true });
    }
  });

const SNIPPETS = {
  "story-file": /Redlock and a long pause/,
  "redis-moment": /A and B both think.*476de523/s,
  "etcd-terminal": /rc=124.*done-29/s,
  "lesson-scene": /GETSET picks one winner/,
  "raft-exercise": /Oslo.*Lima.*北京.*Cairo.*Quito/s,
};

for (const [name, facts] of Object.entries(SNIPPETS))
  test(`the snippet ${name} shows its run`, { tag: name === "story-file" ? [] : ["@long"] }, async ({ page }) => {
    await expect(await openSnippet(page, "4f1027d2", name, "story-redlock.lockstep.json")).toContainText(
      facts,
      LOADING,
    );
  });

test("progress is restored from a file, and from the browser's storage", ({ page }) =>
  expectProgress(page, "4f1027d2", ["Redisson", "ZooKeeper", "SETNX", "three systems"]));

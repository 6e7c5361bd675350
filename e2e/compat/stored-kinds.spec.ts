/**
 * The kinds of data that several releases have stored. `stored-programs.slow.test.ts` replays every run to its hash, so
 * CI's browser opens one of each kind and engine.
 */
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, expectProgress, LOADING, openSnippet, WINDOW } from "./stored-facts.ts";

test.use({ viewport: WINDOW });

const LINKS_IN_CI = {
  "17485662": ["module-edited", "break-it-revision-2"],
  b99a8e8b: ["queue-faults"],
  d36cd551: ["console-shell", "zookeeper-crash"],
  "4f1027d2": ["raft-logs-answered", "embed-raft-exercise"],
  d7177fbf: ["story-labels-scene", "lesson-fencing-scene"],
};

for (const release of Object.keys(LINKS_IN_CI) as (keyof typeof LINKS_IN_CI)[]) {
  const { storedText } = storedBy(release);
  for (const [file, facts] of Object.entries<string[]>(JSON.parse(storedText("expected.json")))) {
    const name = file.replace(".link.txt", "");
    const tag = LINKS_IN_CI[release].includes(name) ? [] : "@long";
    test(`${name} of ${release} shows its facts`, { tag }, ({ page }) => expectFacts(page, storedText(file), facts));
  }
}

/** The tag for the rows of a table, of which CI runs the first. */
const tierOf = (row: number) => ({ tag: row === 0 ? [] : "@long" });

/** Story files, with what each of their scenes shows. */
const STORIES = [
  [
    "d7177fbf",
    "story-labels",
    "Billing draws the next invoice number",
    "Frankfurt is gone, and Dublin takes over",
    "Refunds gets its turn",
  ],
  ["d7177fbf", "story-redlock-labels", "cron-1 stalls with all five keys", "cron-2 starts the same report"],
  ["4f1027d2", "story-redis", "The primary dies with the only copy", "B is told OK as well"],
  ["4f1027d2", "story-raft", "n2 dies after x=1", "n5 takes over in term 2", "x=2 is safe on four members"],
  ["4f1027d2", "story-zookeeper", "The leader dies before the copy", "A new leader, and one holder"],
  ["4f1027d2", "story-etcd-plain", "The leader dies after the put", "The next leader has team-58"],
  ["4f1027d2", "story-redlock", "A freezes with five keys", "A second client gets a majority"],
  ["4f1027d2", "story-postgres", "A idles inside its transaction", "The row goes to the next session"],
  [
    "d36cd551",
    "etcd-story",
    /The motto outlives n2.*n2 dies with the motto committed/s,
    ["n1 leads term 2 and still knows keep-calm", /^n1\b.*leader.*term 2/],
  ],
  [
    "b99a8e8b",
    "stack-story",
    ["The leader dies while A holds the lock", /^n1\b.*crashed/],
    [/^(?=.*n3 wins term 2, and A keeps the lock).*revision 2\b.*9\.0 s.*no-op/s, /^n3\b.*leader.*term 2/],
  ],
] as const;

for (const [row, [release, name, ...scenes]] of STORIES.entries())
  test(
    `the file ${name} exports with every caption`,
    tierOf(row),
    async ({ installed: { lockstep, folder }, page }) => {
      const file = storedBy(release).storedPath(`${name}.lockstep.json`);
      expect(lockstep("export", file, "a.html")).toMatchObject({ status: 0, stderr: "" });
      const site = await serveFolder(folder);
      for (const [i, scene] of scenes.entries()) {
        const [text, member] = [scene].flat();
        await page.goto(`${site}a.html?${i}#at=step:${i + 1}&start=still`);
        await expect(page.locator("body")).toContainText(text!, { ...LOADING, useInnerText: true });
        if (member !== undefined) await expect(page.getByRole("button", { name: member }).first()).toBeVisible();
      }
    },
  );

const LABELLED_POSTER = /^(?=.*Frankfurt is gone, and Dublin takes over).*etcd-dub/s;
const SNIPPETS = [
  ["d7177fbf", "story-labels", LABELLED_POSTER],
  ["d7177fbf", "story-file", LABELLED_POSTER],
  ["4f1027d2", "story-file", /Redlock and a long pause/],
  ["4f1027d2", "redis-moment", /A and B both think.*476de523/s],
  ["4f1027d2", "etcd-terminal", /rc=124.*done-29/s],
  ["4f1027d2", "lesson-scene", /GETSET picks one winner/],
  ["4f1027d2", "raft-exercise", /Oslo.*Lima.*北京.*Cairo.*Quito/s],
] as const;
const SNIPPET_FILES = { d7177fbf: "story-labels.lockstep.json", "4f1027d2": "story-redlock.lockstep.json" };

for (const [row, [release, name, facts]] of SNIPPETS.entries())
  test(`the snippet ${name} of ${release} shows its run`, tierOf(row), async ({ page }) => {
    await expect(await openSnippet(page, release, name, SNIPPET_FILES[release])).toContainText(facts, LOADING);
  });

const PROGRESS = [
  ["d7177fbf", /tour/i, /fencing/i, /Fair lock by revision/, /election/i],
  ["4f1027d2", "Redisson", "ZooKeeper", "SETNX", "three systems"],
  ["d36cd551", "Log replication", "Leases and TTL", "Fair lock by revision"],
] as const;

for (const [row, [release, ...topics]] of PROGRESS.entries())
  test(`the progress of ${release} is restored from a file, and from the browser's storage`, tierOf(row), ({ page }) =>
    expectProgress(page, release, topics),
  );

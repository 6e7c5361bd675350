/**
 * The kinds of data that several releases have stored. `programs.slow.test.ts` replays every run to its hash, so
 * CI's browser opens one of each kind and engine.
 */
import { serveFolder } from "../browser/embed/host.ts";
import { expect, test } from "../browser/installed.ts";
import { storedBy } from "./stored.ts";
import { expectFacts, expectProgress, LOADING, openSnippet, WINDOW } from "./facts.ts";

test.use({ viewport: WINDOW });

const LINKS_IN_CI = {
  "runtime-2": ["module-edited", "break-it-revision-2"],
  "engine-10-stacks": ["queue-faults"],
  "engine-11": ["console-shell", "zookeeper-crash"],
  "engine-12": ["raft-logs-answered", "embed-raft-exercise"],
  "engine-13": ["story-labels-scene", "lesson-fencing-scene"],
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
    "engine-13",
    "story-labels",
    "Billing draws the next invoice number",
    "Frankfurt is gone, and Dublin takes over",
    "Refunds gets its turn",
  ],
  ["engine-13", "story-redlock-labels", "cron-1 stalls with all five keys", "cron-2 starts the same report"],
  ["engine-12", "story-redis", "The primary dies with the only copy", "B is told OK as well"],
  ["engine-12", "story-raft", "n2 dies after x=1", "n5 takes over in term 2", "x=2 is safe on four members"],
  ["engine-12", "story-zookeeper", "The leader dies before the copy", "A new leader, and one holder"],
  ["engine-12", "story-etcd-plain", "The leader dies after the put", "The next leader has team-58"],
  ["engine-12", "story-redlock", "A freezes with five keys", "A second client gets a majority"],
  ["engine-12", "story-postgres", "A idles inside its transaction", "The row goes to the next session"],
  [
    "engine-11",
    "etcd-story",
    /The motto outlives n2.*n2 dies with the motto committed/s,
    ["n1 leads term 2 and still knows keep-calm", /^n1\b.*leader.*term 2/],
  ],
  [
    "engine-10-stacks",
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
  ["engine-13", "story-labels", LABELLED_POSTER],
  ["engine-13", "story-file", LABELLED_POSTER],
  ["engine-12", "story-file", /Redlock and a long pause/],
  ["engine-12", "redis-moment", /A and B both think.*476de523/s],
  ["engine-12", "etcd-terminal", /rc=124.*done-29/s],
  ["engine-12", "lesson-scene", /GETSET picks one winner/],
  ["engine-12", "raft-exercise", /Oslo.*Lima.*北京.*Cairo.*Quito/s],
] as const;
const SNIPPET_FILES = { "engine-13": "story-labels.lockstep.json", "engine-12": "story-redlock.lockstep.json" };

for (const [row, [release, name, facts]] of SNIPPETS.entries())
  test(`the snippet ${name} of ${release} shows its run`, tierOf(row), async ({ page }) => {
    await expect(await openSnippet(page, release, name, SNIPPET_FILES[release])).toContainText(facts, LOADING);
  });

const PROGRESS = [
  ["engine-13", /tour/i, /fencing/i, /Fair lock by revision/, /election/i],
  ["engine-12", "Redisson", "ZooKeeper", "SETNX", "three systems"],
  ["engine-11", "Log replication", "Leases and TTL", "Fair lock by revision"],
] as const;

for (const [row, [release, ...topics]] of PROGRESS.entries())
  test(`the progress of ${release} is restored from a file, and from the browser's storage`, tierOf(row), ({ page }) =>
    expectProgress(page, release, topics),
  );

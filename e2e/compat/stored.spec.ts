/**
 * The site and the package open what users of release 2c5ae4ac have stored. `stored-programs.slow.test.ts` and
 * `solutions.slow.test.ts` check the outcomes in detail.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { DIVERGING_RUNS, storedLink, storedPath, storedText } from "../links/stored.ts";
import { editor, SEARCH } from "../own-lock/editor.ts";

for (const [name, source, outcome] of [
  ["own-redis", 'redis.get("job")', "should be 2"],
  ["own-redis-crash", 'redis.get("job")', "1 other branch"],
  ["own-etcd3", "etcd.lease(", "should be 2"],
  ["own-redlock", "new Redlock(", "Cannot extend an already-expired lock"],
] as const)
  test(`${name} shows its author's source and its outcome`, { tag: name === "own-redis-crash" ? [] : "@long" }, async ({
    page,
  }) => {
    await page.goto(`/${storedLink(name)}`);
    await expect(editor(page)).toContainText(source, { timeout: 45_000 });
    await expect(page.getByText(/author’s/).first()).toBeVisible();
    await expect(page.getByText(outcome).first()).toBeVisible();
  });

for (const [name, counts] of Object.entries({
  "break-it-solved": { Goal: "2 of 2", Faults: "3 of 3" },
  "fix-it-solved": { Goal: "3 of 3" },
}))
  test(`${name} is accepted`, async ({ page }) => {
    test.slow();
    await page.goto(`/${storedLink(name)}`);
    await expect(page.getByRole("alert")).toContainText("is accepted", SEARCH);
    for (const [region, count] of Object.entries(counts))
      await expect(page.getByRole("region", { name: region, exact: true })).toContainText(count);
  });

test("a progress file completes its two steps", async ({ page }) => {
  await page.goto("/stories/");
  await page.locator(".progress input").setInputFiles(storedPath("progress.json"));
  const done = page.locator(".course li[data-is=done]");
  await expect(done).toHaveCount(2);
  for (const id of ["leaderless", "check-then-set"])
    await expect(done.locator(`a[href*="challenge=${id}"]`).first()).toBeAttached();
});

test("a slider's link opens at its value", async ({ page }) => {
  await page.goto(`/${storedLink("slider")}`);
  await expect(page.getByText(/paused for 20\ss/).first()).toBeVisible();
  await expect(page.getByText(/\b5\ss after its 15\ss lease expired.*overwrites/).first()).toBeVisible();
});

test("the editor opens the draft that a browser has saved", async ({ page }) => {
  await page.goto("/stories/");
  await page.evaluate((text) => {
    for (const [key, value] of Object.entries<string>(JSON.parse(text))) localStorage.setItem(key, value);
  }, storedText("local-storage.json"));
  await page.goto("/?sandbox=locks&edit");
  await expect(editor(page)).toHaveText(/^\/\/ Nightly job, on three independent servers\./, { timeout: 45_000 });
});

test("runs of a program export as a page and as a kit", async ({ installed: { lockstep, folder }, page }) => {
  test.slow();
  expect(lockstep("export", storedPath("check-out.lockstep.json"), "a.html")).toMatchObject({ status: 0 });
  const kit = lockstep("export", storedPath("own-story.lockstep.json"), "kit/", "--url", "/kit/");
  expect(kit).toMatchObject({ status: 0 });
  const snippet = kit.stdout.slice(kit.stdout.indexOf("<script"));
  writeFileSync(
    join(folder, "index.html"),
    `<link rel="icon" href="data:,">${snippet.replace("<lockstep-story", '$& at="scene:1" start="still"')}`,
  );
  const site = await serveFolder(folder);
  await page.goto(`${site}a.html#at=verdict&start=still`);
  await expect(page.getByText("should be 2").first()).toBeVisible();
  await page.goto(site);
  const frame = page.frameLocator("lockstep-story iframe");
  await expect(frame.getByRole("heading", { name: "Lost increment" })).toBeVisible();
  await expect(frame.getByText("Both read <b>0</b> & keep it").first()).toBeVisible();
});

test("a run that diverges opens with a warning: live, as a story, and exported", async ({ installed, page }) => {
  test.slow();
  const warning = /may end differently/;
  const link = `#${DIVERGING_RUNS[0]?.link}`;
  for (const out of ["a.svg", "a.html"])
    expect(installed.lockstep("export", link, out)).toMatchObject({
      status: 0,
      stderr: expect.stringMatching(warning),
    });
  const exported = `${await serveFolder(installed.folder)}a.html`;
  for (const url of [`/?sandbox=locks${link}`, `/?play${link}`, `/?play&present${link}`, exported]) {
    await page.goto(url);
    // The pointer reaches the warning only if nothing covers it.
    await page.getByText(warning).hover({ timeout: 45_000 });
    await expect(page.getByRole("button", { name: /^n1\b/ }).first(), url).toBeVisible();
  }
});

/**
 * What only one release's corpus has. `programs.slow.test.ts` and `solutions.slow.test.ts` check the outcomes in
 * detail.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readText, write } from "../../scripts/lib/files.ts";
import { serveFolder } from "../browser/embed/host.ts";
import { expect, test } from "../browser/installed.ts";
import { DIVERGING_RUNS, storedBy } from "./stored.ts";
import { editor, SEARCH } from "../browser/own-lock/editor.ts";
import { variantOf } from "../browser/tiers.ts";
import { LOADING, WINDOW } from "./facts.ts";

test.use({ viewport: WINDOW });

test.describe("runtime-1", () => {
  const { storedLink, storedPath, storedText } = storedBy("runtime-1");

  for (const [name, source, outcome] of [
    ["own-redis", 'redis.get("job")', "should be 2"],
    ["own-redis-crash", 'redis.get("job")', "1 other branch"],
    ["own-etcd3", "etcd.lease(", "should be 2"],
    ["own-redlock", "new Redlock(", "Cannot extend an already-expired lock"],
  ] as const)
    test(`${name} shows its author's source and its outcome`, {
      tag: name === "own-redis-crash" ? [] : "@long",
    }, async ({ page }) => {
      await page.goto(`/${storedLink(name)}`);
      await expect(editor(page)).toContainText(source, { timeout: 45_000 });
      await expect(page.getByText(/author’s/).first()).toBeVisible();
      await expect(page.getByText(outcome).first()).toBeVisible();
    });

  for (const [name, counts] of Object.entries({
    "break-it-solved": { Goal: "2 of 2", Faults: "3 of 3" },
    "fix-it-solved": { Goal: "3 of 3" },
  }))
    test(`${name} is accepted`, { tag: name === "break-it-solved" ? [] : "@long" }, async ({ page }) => {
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

  test(
    "the editor opens the draft that a browser has saved",
    variantOf("a browser's drafts, attempt"),
    async ({ page }) => {
      await page.goto("/stories/");
      await page.evaluate((text) => {
        for (const [key, value] of Object.entries<string>(JSON.parse(text))) localStorage.setItem(key, value);
      }, storedText("local-storage.json"));
      await page.goto("/?sandbox=locks&edit");
      await expect(editor(page)).toHaveText(/^\/\/ Nightly job, on three independent servers\./, { timeout: 45_000 });
    },
  );

  test(
    "runs of a program export as a page and as a kit",
    variantOf("a link plays in an embed, and exports"),
    async ({ installed: { lockstep, folder }, page }) => {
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
    },
  );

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
});

test.describe("runtime-2", () => {
  const { storedLines, storedLink, storedPath, storedText } = storedBy("runtime-2");

  test("a browser's drafts, attempt and challenge file are restored", async ({ page }) => {
    const restore = async (area: "local" | "session") => {
      await page.goto("/stories/");
      await page.evaluate(([name, text]) => void Object.assign(window[`${name}Storage`], JSON.parse(text)), [
        area,
        storedText(`${area}-storage.json`),
      ] as const);
      await page.goto("/?sandbox=locks&edit");
    };
    await restore("local");
    await expect(editor(page).first()).toHaveText(/^\/\/ Nightly export/, LOADING);
    await expect(page.getByText(/drafted driver/).first()).toBeVisible();
    await restore("session");
    await expect(editor(page).first()).toContainText("Invoice run", LOADING);
    await page.goto("/?challenge=leaderless");
    await expect(page.getByRole("region", { name: "Faults", exact: true })).toContainText(/1 of 3.*Crash n2/);
    await page.goto(`/${storedLink("own-challenge")}`);
    await expect(page.getByText("Your solution works.")).toBeVisible();
  });

  test("the marking page keeps its URLs and its CSV", async ({ page }) => {
    await page.goto(`/${storedLink("marking-own-file")}`);
    await expect(page.getByRole("heading", { name: /Mark “Lose a committed write”/ })).toBeVisible();
    await page.goto("/?mark&challenge=leaderless");
    await page.locator("main input[type=file]").setInputFiles(storedPath("class.csv"));
    await expect(page.locator("tbody tr")).toHaveText([/Solved/, /Solved/, /No verdict/]);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Export CSV" }).click();
    // The port differs, and so may the bytes of a browser's compression.
    const comparable = (csv: string) => csv.replaceAll(/http:\/\/[^/]+|(?<=#s=1\.)[\w-]+/g, "");
    expect(comparable(readFileSync(await (await download).path(), "utf8"))).toBe(comparable(storedText("marks.csv")));
  });

  test("every question keeps its page", async ({ request }) => {
    for (const id of storedLines("question-ids.txt")) await expect(await request.get(`/question/${id}/`), id).toBeOK();
  });

  test(
    "a module's counterexample exports as a page",
    variantOf("a link plays in an embed, and exports"),
    async ({ installed: { lockstep, folder }, page }) => {
      expect(lockstep("export", storedPath("check-out.lockstep.json"), "a.html")).toMatchObject({
        status: 0,
        stderr: "",
      });
      await page.goto(`${await serveFolder(folder)}a.html#at=verdict&start=still`);
      await expect(page.getByText("should be 3").first()).toBeVisible();
    },
  );
});

test.describe("engine-10-stacks", () => {
  const { storedPath, storedText } = storedBy("engine-10-stacks");

  test(
    "a stack story's file exports as a GIF",
    variantOf("a story file exports as SVG, PNG and GIF"),
    ({ installed: { lockstep, folder } }) => {
      expect(lockstep("export", storedPath("stack-story.lockstep.json"), "a.gif")).toMatchObject({ status: 0 });
      expect(readText(folder, "a.gif")).toMatch(/^GIF89a/);
    },
  );

  test("a page's script types into two terminals of an embed", async ({ installed: { lockstep, folder }, page }) => {
    expect(lockstep("export", "?sandbox=etcd", "lockstep/")).toMatchObject({ status: 0 });
    write(join(folder, "page.html"), `${storedText("embed-terminal.html")}<link rel="icon" href="data:,">`);
    await page.goto(`${await serveFolder(folder)}page.html`);
    await page.getByRole("button", { name: "Run" }).click();
    await expect(page.locator("output")).toHaveText("accepted", LOADING);
    const frame = page.frameLocator("iframe");
    const shown = async () => (await frame.locator("body").innerText()).replaceAll(/\s+/g, " ");
    await expect.poll(shown, LOADING).toMatch(/PUT colour teal.*OK.*colour teal/);
    await expect.poll(shown).toMatch(/revision 2\b/);
    await expect(frame.getByRole("textbox").first()).toBeEditable();
  });

  test("a trial's counterexample exports as an image", ({ installed: { lockstep, folder } }) => {
    expect(lockstep("export", storedPath("check-out.lockstep.json"), "a.svg")).toMatchObject({ status: 0, stderr: "" });
    const words = readText(folder, "a.svg").replaceAll(/(<[^>]*>|\s)+/g, " ");
    for (const fact of [/\bdone\b/i, /holder/i, /12 s/, /counter\D{0,20}0\b/i]) expect(words).toMatch(fact);
  });

  test(
    "a driver with trials keeps its verdict",
    variantOf("the command prints a draft"),
    ({ installed: { lockstep, folder } }) => {
      for (const name of ["report-lock.js", "report-driver.js"]) write(join(folder, name), storedText(name));
      const { status, stdout } = lockstep("check", "report-lock.js", "--driver", "report-driver.js", "--json");
      expect(status).toBe(1);
      expect(JSON.parse(stdout)).toMatchObject({
        mistakes: [{ kind: "never-released", line: 9 }],
        lab: { lock: "report:name", ttlSeconds: 15 },
      });
    },
  );
});

test.describe("engine-13", () => {
  const { storedLink, storedText } = storedBy("engine-13");

  test("the drafts of a story and of a program are restored", async ({ page }) => {
    await page.goto("/stories/");
    await page.evaluate((text) => void Object.assign(localStorage, JSON.parse(text)), storedText("local-storage.json"));
    await page.goto(`/${storedLink("draft-story")}`);
    await expect(page.getByRole("textbox", { name: "Title" })).toHaveValue("Week 6: who takes over?", LOADING);
    await expect(page.locator("body")).toContainText(/Two racks are enough/);
    await expect(page.locator("body")).toContainText("rack-2");
    await page.goto("/?sandbox=locks&edit");
    await expect(page.locator(".cm-content")).toContainText("// Payout batch, one worker at a time", LOADING);
  });
});

import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { button, expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "../layout/check.ts";
import { CORPUS } from "../../stored/corpus.ts";
import { addSuggested, download, marksOf, setTime } from "./editor.ts";
import { chooseInMenu } from "../header.ts";
import { openScenes } from "../lesson.ts";
import { storedBy } from "../../stored/stored.ts";
import { variantOf } from "../tiers.ts";

const fragmentOf = (name: string): string =>
  /#.*/.exec(CORPUS.find((link) => link.name === name)?.address ?? "")?.[0] ?? "";
const MARKUP = "</script><img src=x onerror=alert(1)> {leader} $&";
const preview = (page: Page) => page.getByRole("region", { name: "What your readers see" });

async function openFile(page: Page, path: string): Promise<void> {
  await page.locator("input[type=file]").setInputFiles(path);
}

test.use({ viewport: { width: 1_366, height: 700 }, reducedMotion: "reduce" });

test("captions are added, moved, undone and kept over a reload, and readers see them as plain text", async ({
  page,
}) => {
  await page.goto(`/?annotate${fragmentOf("e8-raft-own")}`);
  await page.getByLabel("Your title").fill(MARKUP);
  await addSuggested(page, /No leader.* at (?!0\.0+ s)/, MARKUP);
  await expect(page.getByLabel("Highlight")).toHaveValue("n5");
  await page.getByLabel("Speaker note").fill("Wait for questions.");
  await page.getByRole("slider", { name: "Playback position" }).fill("100");
  await button(page, "Add a caption").click();
  await page.keyboard.insertText("Before");
  await expect(preview(page).getByText("Before")).toBeVisible();
  const before = await marksOf(page);

  const box = await page.getByRole("slider", { name: "Playback position" }).boundingBox();
  await page.getByRole("slider", { name: "Caption 1" }).hover();
  await page.mouse.down();
  await page.mouse.move((box?.x ?? 0) + (box?.width ?? 0) + 20, box?.y ?? 0, { steps: 6 });
  await page.mouse.up();
  await expect(page.getByRole("group", { name: "Caption 2" }).getByLabel("Heading")).toHaveValue("Before");
  await page.keyboard.press("Control+z");
  expect(await marksOf(page)).toEqual(before);

  await setTime(page, "End (s)", "0.1");
  await expect(page.getByRole("alert").filter({ hasText: /^Enter a time from/ })).toBeVisible();
  await setTime(page, "End (s)", "4");
  await page.reload();
  await expect(page.getByLabel("End (s)")).toHaveValue("4");
  expect(await marksOf(page)).toEqual(before);

  await button(page, "Done editing").click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(MARKUP);
  await openScenes(page);
  await expect(page.getByRole("list", { name: "Scenes" }).getByRole("button")).toHaveText([
    "‹ Start",
    "1 Before",
    `2 ${MARKUP}`,
    "› End",
  ]);
  await expect(page.getByText("These captions came with the run.")).toHaveCount(0);
  await button(page, /^Present/).click();
  await expect(page.locator("[data-stands=start] h1")).toHaveText(MARKUP);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-stands='1']")).toContainText("Made with Lockstep");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-stands='2']").getByRole("button", { name: /^n5: crashed/ })).toBeVisible();
  await expect(notes.getByText("Wait for questions.")).toBeVisible();
});

test("a first draft of Redis's two holders ends on their figure, and its offline file opens on it", async ({ page }, {
  outputDir,
}) => {
  await page.goto(`/${storedBy("engine-12").storedLink("redis-before-the-copy")}`);
  await expect(page.locator("[data-headline]")).toContainText("both think");
  await chooseInMenu(page, "Annotate");
  await expect(page.getByLabel("End (s)")).toHaveValue("0.821");
  await button(page, /^Write a first draft/).click();
  await expect(page.getByLabel("Your title")).toHaveValue(/two clients claimed the lock/);
  await button(page, "Use as poster").click();
  await expect(button(page, "Poster at 0.821 s")).toBeHidden();
  await button(page, "Undo").click();
  await expect(button(page, /Cost: two clients claimed the lock.* Poster/)).toBeVisible();
  await page.goto(pathToFileURL(await download(page, /^Download as HTML/, outputDir)).href);
  await expect(page.locator("[aria-live]").getByText(/^Cost: two clients claimed the lock/)).toBeVisible();
  await expect(page.locator("[data-figure]")).toHaveAccessibleName(/A: holds it.*wrongly thinks it holds it/s);
});

test("a built-in story is a starting point, and its file opens again or names its mistake", async ({ page }, {
  outputDir,
}) => {
  await page.goto("/?story=crash-the-leader");
  await chooseInMenu(page, "Annotate");
  await expect(page.getByRole("slider", { name: /^Caption/ })).toHaveCount(5);
  await page.getByLabel("Your title").fill("Was passiert, wenn der Leader ausfällt?");
  const path = await download(page, /^Save story file/, outputDir);
  expect(path).toMatch(/was-passiert-wenn-der-leader-ausfällt\.lockstep\.json$/);
  const text = readFileSync(path, "utf8");

  writeFileSync(path, text.replace(/"at": [\d.]+/, '"at": "soon"'));
  await page.goto("/?sandbox=raft");
  await button(page, "Share").click();
  await openFile(page, path);
  await expect(page.getByRole("dialog").getByRole("alert")).toHaveText(
    "The file has an invalid value at story.captions.0.at. Expected: number.",
  );
  writeFileSync(path, text.replace("Who takes over?", "Wer übernimmt?"));
  await openFile(page, path);
  await openScenes(page);
  await expect(button(page, "3 Wer übernimmt?")).toBeVisible();
  await page.reload();
  await openScenes(page);
  await button(page, "3 Wer übernimmt?").click();
  await expect(page.getByRole("button", { name: /^n\d: crashed/ })).toBeVisible();
  await chooseInMenu(page, "Take over");
  await expect(page.getByRole("region", { name: "Playback" })).toBeVisible();
});

test("a story that is too large for a link says so, and survives a reload as a file", async ({ page }, {
  outputDir,
}) => {
  await page.goto(`/?annotate${fragmentOf("e8-raft-futures")}`);
  const path = await download(page, /^Save story file/, outputDir);
  const file = JSON.parse(readFileSync(path, "utf8"));
  const noise = (seed: number) =>
    Array.from({ length: 2_000 }, (_, i) => String.fromCharCode(0x4e00 + ((seed * 7_919 + i) ** 2 % 20_011))).join("");
  file.story.captions = Array.from({ length: 50 }, (_, i) => ({
    at: i / 100,
    heading: `Heading ${i}`,
    note: noise(i),
  }));
  writeFileSync(path, JSON.stringify(file));
  await button(page, "Share").click();
  await openFile(page, path);
  await chooseInMenu(page, "Annotate");
  await expect(page.getByRole("alert").filter({ hasText: "too large for a link" })).toBeVisible();
  await page.reload();
  await expect(button(page, "Add a caption")).toBeDisabled();
  const saved = JSON.parse(readFileSync(await download(page, /^Save story file/, outputDir), "utf8"));
  expect([saved.story.captions, saved.futures]).toEqual([file.story.captions, file.futures]);
  expect(saved.futures.length).toBeGreaterThan(0);
});

test(
  "without storage the editor works, and says that the draft is not saved",
  variantOf("a full storage is reported"),
  async ({ page }) => {
    await page.addInitScript(() => {
      for (const name of ["localStorage", "sessionStorage", "indexedDB"])
        Object.defineProperty(window, name, {
          get: () => {
            throw new DOMException("blocked", "SecurityError");
          },
        });
    });
    await page.goto("/?sandbox=etcd&autoplay=1");
    await expect(page.locator("[data-look=leader]")).toBeVisible();
    await chooseInMenu(page, "Annotate");
    await page.getByLabel("Your title").fill("Mine");
    await expect(page.getByText("This browser cannot save the draft.")).toBeVisible();
    await button(page, "Done editing").click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Mine");
  },
);

test("a talk takes any link and any case", async ({ page }) => {
  for (const fragment of [fragmentOf("e8-raft-own"), "#story=holder-dies-zookeeper"]) {
    await page.goto("about:blank");
    await page.goto(`/talk.html${fragment}`);
    await expect(page.locator("[data-stands='1'] h1")).toHaveText("The run starts.");
    await page.keyboard.press("End");
    await expect(page.locator("[data-stands] h1")).toHaveText("The run ends.");
  }
});

for (const [lang, theme, story] of [
  ["en", "light", "pause-open-write"],
  ["zh-CN", "dark", "figure-8"],
] as const)
  test(`the editor's layout and accessibility are clean (${lang}, ${theme})`, {
    tag: lang === "en" ? [] : "@long",
  }, async ({ page }) => {
    await page.goto(`/?story=${story}&lang=${lang}&theme=${theme}`);
    await chooseInMenu(page, /^(Annotate|添加字幕)$/);
    await page.getByRole("slider", { name: /^(Caption|字幕) 3/ }).click();
    const sizes = [
      { width: 1_366, height: 700 },
      { width: 1_920, height: 1_080 },
      { width: 360, height: 740 },
    ];
    await atEachSize(page, sizes, async () => {
      await expectCleanLayout(page, "editor");
      if (page.viewportSize()?.width === 1_920) return;
      const { violations } = await new AxeBuilder({ page }).analyze();
      expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join("; ")}`)).toEqual([]);
    });
  });

/** Follows the guide with the installed package: from a staged run to a docs page and an offline talk. */
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { ROOT } from "../../../scripts/lib/files.ts";
import { serveMkDocs } from "../embed/mkdocs.ts";
import { expect, type Installed, test } from "../installed.ts";
import { printedAddress } from "../program.ts";
import { addSuggested, download, setTime } from "./editor.ts";
import { chooseInMenu } from "../header.ts";
import { variantOf } from "../tiers.ts";

const GUIDE =
  /## Embed it in your docs(.*?)\n## /s.exec(readFileSync(join(ROOT, "docs/guides/publishing.md"), "utf8"))?.[1] ?? "";
const block = (lang: string): string => new RegExp(`\`\`\`${lang}\n(.*?)\n\`\`\``, "s").exec(GUIDE)?.[1] ?? "";

const CAPTIONS = [
  [/A gets the lock/, "Worker A takes the lock."],
  [/The leader, n\d, crashes/, "We lose the etcd leader."],
  [/leads term 2/, "Another member takes over."],
  [/B gets the lock/, "B gets its turn."],
] as const;

/** Crashes the leader while clients compete for a lock, and writes four captions. @returns the downloaded file */
async function writeStory(page: Page, { program, folder }: Installed, saveAs: RegExp): Promise<string> {
  const server = spawn(process.execPath, [program, "--no-open", "--port", "0"], { cwd: folder });
  try {
    await page.goto(`${await printedAddress(server)}?sandbox=locks`);
    await expect(page.getByRole("heading", { name: /^A holds the lock\. B/ })).toBeVisible();
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await expect(page.locator("[data-look=down]")).toBeVisible();
    await chooseInMenu(page, "Annotate");
    await page.getByLabel("Your title").fill("Outage");
    await setTime(page, "End (s)", "20");
    for (const [suggestion, heading] of CAPTIONS) await addSuggested(page, suggestion, heading);
    const file = await download(page, saveAs, folder);
    await page.goto("about:blank");
    return file;
  } finally {
    server.kill();
  }
}

test(
  "a writer's story plays in a MkDocs page of a project site",
  variantOf("a writer's story is an offline talk"),
  async ({ page, installed }) => {
    test.slow();
    await writeStory(page, installed, /^Save story file/);
    mkdirSync(join(installed.folder, "docs"));
    writeFileSync(join(installed.folder, "docs/index.md"), `# Postmortem\n\n${block("html")}\n`);
    const [, args = ""] = block("sh").split(" lockstep ");
    const beforeBuild = (): void => {
      const { status, stdout, stderr } = installed.lockstep(...args.split(" "));
      expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
      for (const line of block("html").split("\n")) expect(stdout).toContain(line);
    };
    await page.goto(await serveMkDocs(installed.folder, { prefix: "repo/", beforeBuild }));
    const story = page.frameLocator("lockstep-story iframe");
    await expect(story.getByRole("heading", { name: "Outage" })).toBeVisible();
    await story.getByRole("button", { name: /^Play/ }).click();
    await expect(story.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
    await expect(story.getByText(CAPTIONS[1][1])).toBeVisible();
    await expect(story.getByRole("button", { name: /^n\d: crashed/ })).toBeVisible();
  },
);

test("a writer's story is an offline talk that a clicker drives forwards and back", async ({
  page,
  context,
  installed,
}) => {
  test.slow();
  const file = await writeStory(page, installed, /^Download as HTML/);
  await context.setOffline(true);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(pathToFileURL(file).href);
  await page.getByRole("link", { name: "Present" }).click();
  const walk = async (stops: readonly number[], key: string): Promise<string[]> => {
    const seen = [];
    for (const stop of stops) {
      const slide = page.locator(`[data-stands='${stop + 1}']`);
      await expect(slide.getByRole("heading")).toHaveText(CAPTIONS[stop]?.[1] ?? "");
      await expect(slide.getByRole("button", { name: /^n\d: crashed/ })).toHaveCount(Math.min(stop, 1));
      seen.push(await slide.innerText());
      await page.keyboard.press(key);
    }
    return seen;
  };
  await expect(page.locator("[data-stands=start]")).toBeVisible();
  await page.keyboard.press("PageDown");
  const forwards = await walk([0, 1, 2, 3], "PageDown");
  expect(forwards[3]).toContain("is B’s");
  await expect(page.locator("[data-stands=end]")).toBeVisible();
  await page.keyboard.press("PageUp");
  expect(await walk([3, 2, 1, 0], "PageUp")).toEqual(forwards.toReversed());
});

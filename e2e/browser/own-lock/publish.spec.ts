/** A user's program outside the editor: in an embed, and in the files that `lockstep export` writes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { mergeTests, type Page } from "@playwright/test";
import { download } from "../annotate/editor.ts";
import { hashIn, jsonIn, shareLink } from "../cluster.ts";
import { test as withHosts } from "../embed/host.ts";
import { press } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { expect, test as withPackage } from "../installed.ts";
import { dropFile, editor, MODULE, openEditor, SEARCH, status, verdicts } from "./editor.ts";
import { variantOf } from "../tiers.ts";

const test = mergeTests(withHosts, withPackage);
const LABEL = "The clients run the author’s own code.";
const CREDIT = "Made with Lockstep";
const CODE = { name: "The client’s code" };

test("a link plays in an embed, and exports with the runtime", async ({ page, hosts, installed }) => {
  test.slow();
  await openEditor(page, "redlock");
  await expect(page.getByRole("button", { name: "Step C finished" })).toBeVisible(SEARCH);
  const link = await shareLink(page);

  await hosts.mount(page, { s: link });
  await expect(page.frameLocator("iframe").getByText(LABEL)).toBeVisible();
  expect(hashIn(await page.evaluate(() => mounted.link()))).toBe(hashIn(link));

  const exported = (source: string, name: string): string => {
    expect(installed.lockstep("export", source, name)).toMatchObject({ status: 0, stderr: "" });
    return readFileSync(join(installed.folder, name), "utf8");
  };
  expect(exported("fair-lock", "built-in.html")).not.toMatch(/wasm-unsafe-eval|quickjs/);
  expect(exported(link, "own.svg")).toContain("<svg");
  const html = exported(link, "own.html");
  expect(html).toMatch(/'wasm-unsafe-eval'[^]*quickjs[^]*redlock v5/);
  expect(html).not.toMatch(/'unsafe-eval'|etcd3 1/);
  expect(html.length).toBeLessThanOrEqual(2_000_000);
  const file = pathToFileURL(join(installed.folder, "own.html")).href;
  await page.goto(`${file}#at=0.5&start=still`);
  await expect(page.getByText(CREDIT)).toBeVisible();
  await expect(page.getByText(LABEL)).toHaveCount(0);
  const code = page.getByRole("figure", CODE);
  await expect(code).toContainText("A is at line 10");
  await expect(code.locator("[aria-current]")).toContainText("await work();");
  const box = await code.boundingBox();
  await page.getByRole("slider").press("Home");
  await expect(code.locator("[aria-current]")).toContainText(".using(");
  expect(await code.boundingBox()).toEqual(box);

  // The file's author has not written what a link opens in it.
  await page.goto(`${file}${new URL(link).hash}&at=start&isSelfHosted=1`);
  await expect(page.getByText(LABEL)).toBeVisible(SEARCH);
  await expect(page.getByText(CREDIT)).toHaveCount(0);
});

/** A new draft would lack this comment, so it shows that the driver itself was carried. */
const DRIVER_EDIT = "// Our driver.";
const driverEditor = (page: Page) => page.getByRole("textbox", { name: /^Driver/ });
const moduleLine = (code: string): number => MODULE.split("\n").findIndex((line) => line.includes(code)) + 1;

async function openWithoutDrafts(page: Page, url: string): Promise<void> {
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await page.goto(url);
}

async function expectBothFiles(page: Page): Promise<void> {
  await expect(driverEditor(page)).toContainText(DRIVER_EDIT, SEARCH);
  await expect(editor(page)).toContainText("cache.del");
}

test(
  "a module's run keeps its driver and its line numbers wherever it goes",
  variantOf("a link plays in an embed, and exports with the runtime"),
  async ({ page, hosts, installed: { folder, lockstep } }) => {
    test.slow();
    const pause = new RegExp(`pauses for .* at line ${moduleLine("cache.del")}\\.`);
    // A lower window shows one file at a time.
    await page.setViewportSize({ width: 1_280, height: 1_080 });
    await openEditor(page, "redis-buggy", MODULE);
    await driverEditor(page).press("ControlOrMeta+Home", SEARCH);
    await page.keyboard.insertText(`${DRIVER_EDIT}\n`);
    await expect(verdicts(page)).toHaveAttribute("data-status", "done", SEARCH);

    await test.step("stepping", async () => {
      await press(page, "Restart and step");
      const set = moduleLine("cache.set");
      const lines = Array.from({ length: moduleLine("return ") - set + 1 }, (_, i) => `run line ${set + i}`);
      // The driver waits for its client to connect, and then calls the module.
      const start = ["finish driver line 19", ...[20, 21, 22].map((line) => `run driver line ${line}`)];
      for (const hasText of [...start, ...lines, "run driver line"])
        await page
          .getByRole("button", { name: /^Step A/ })
          .filter({ hasText })
          .click();
      await expect(status(page)).toContainText("A ran driver line");
    });

    await test.step("a run file", async () => {
      await press(page, "Share");
      const saving = page.waitForEvent("download");
      await page.getByRole("group", { name: "Run file" }).getByRole("button", { name: "Save" }).click();
      const file = readFileSync(await (await saving).path(), "utf8");
      await openWithoutDrafts(page, "/?sandbox=locks&edit");
      await expect(editor(page)).toBeVisible(SEARCH);
      await dropFile(page, file);
      await expectBothFiles(page);
    });

    const story = await test.step("the report card's links", async () => {
      await expect(verdicts(page)).toHaveAttribute("data-status", "done", SEARCH);
      await press(page, "Report card");
      await press(page, "By line");
      await expect(page.getByRole("table")).toContainText(`Driver1 ${DRIVER_EDIT}`);
      await page
        .getByRole("main")
        .getByRole("button", { name: /^Share/ })
        .click();
      const links = page.getByRole("dialog").getByRole("textbox");
      const storyLink = await links.first().inputValue();
      await openWithoutDrafts(page, await links.last().inputValue());
      await expectBothFiles(page);
      return storyLink;
    });

    await test.step("an own story, as HTML from the page and from the command", async () => {
      await openWithoutDrafts(page, story);
      await expect(page.getByText(LABEL)).toBeVisible(SEARCH);
      await expect(page.getByRole("figure", CODE)).toBeVisible();
      await expect(page.getByText("checks tokens")).toHaveCount(0);
      await chooseInMenu(page, "Annotate");
      await page.getByLabel("Your title").fill("Our module");
      await expect(page.getByRole("figure", CODE)).toBeVisible();
      const downloaded = await download(page, /^Download as HTML/, folder);
      expect(lockstep("export", story, "module.html")).toMatchObject({ status: 0, stderr: "" });
      for (const file of [downloaded, join(folder, "module.html")]) {
        await page.goto(pathToFileURL(file).href);
        await page.getByRole("button", { name: /^Play/ }).first().click();
        await expect(page.getByText(pause).first()).toBeVisible(SEARCH);
        // An action reruns the module, which needs the client library that only its driver imports.
        await page.getByRole("button", { name: /^n1: / }).click();
        await expect(page.getByRole("button", { name: /^n1: crashed/ })).toBeVisible();
      }
    });

    await test.step("an embed", async () => {
      await hosts.mount(page, { s: story });
      const frame = page.frameLocator("iframe");
      await frame.getByRole("button", { name: /^Play/ }).first().click();
      await expect(frame.getByText(pause).first()).toBeVisible(SEARCH);
      const code = frame.getByRole("figure", CODE);
      await expect(code).toContainText(`is paused at line ${moduleLine("cache.del")}`);
      await expect(code.locator("[aria-current]")).toContainText("cache.del");
      expect(jsonIn(await page.evaluate(() => mounted.link()))).toContain(DRIVER_EDIT);
    });
  },
);

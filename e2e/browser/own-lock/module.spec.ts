/** The guide's module, which runs through a drafted driver. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AxeBuilder } from "@axe-core/playwright";
import { download } from "../annotate/editor.ts";
import { shareLink } from "../cluster.ts";
import { press } from "../harness.ts";
import { expect, scratchFolder, test } from "../installed.ts";
import { editor, MODULE, openEditor, SEARCH, status } from "./editor.ts";

test("a draft follows its module, an edited driver stays, and a file and a link carry both", async ({ page }) => {
  test.slow();
  const driver = page.getByLabel("Driver. F9");
  const guesses = page.getByRole("list", { name: /guesses/ });
  await page.setViewportSize({ width: 1280, height: 1080 });
  await openEditor(page, "redis-buggy", MODULE);
  await expect(guesses).toContainText("acquireLock", SEARCH);
  await expect(driver.getByText("subject.acquireLock")).toBeInViewport();
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect(driver).toBeHidden();
  const linesShown = await editor(page).evaluate(
    (code) => code.closest(".cm-scroller")!.clientHeight / Number.parseFloat(getComputedStyle(code).lineHeight),
  );
  expect(linesShown).toBeGreaterThanOrEqual(14);
  await page.setViewportSize({ width: 1280, height: 1080 });
  await editor(page).press("ControlOrMeta+Home");
  await page.keyboard.press("Shift+End");
  await page.keyboard.insertText('const cache = require("./redis");');
  await expect(driver).toContainText("./redis", SEARCH);
  const saved = readFileSync(await download(page, /^Save$/, scratchFolder()), "utf8");
  expect(saved).toMatch(/const cache = require[^]*subject\.acquireLock/);

  await expect(editor(page)).toBeVisible();
  await expect(driver).toBeVisible();
  await page.setViewportSize({ width: 360, height: 650 });
  await expect(driver).toBeHidden();
  await press(page, /^Driver/);
  await driver.press("ControlOrMeta+Home");
  await page.keyboard.insertText("const = 1;\n");
  await expect(status(page)).toContainText("Driver line 1: SyntaxError", SEARCH);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await press(page, /^Module/);
  await editor(page).press("Enter");
  await page.setViewportSize({ width: 1280, height: 1080 });
  await page.reload();
  await expect(status(page)).toContainText("Driver line 1: SyntaxError", SEARCH);

  await press(page, "Draft again");
  await expect(editor(page)).toContainText(/cache\.del.*;The release can delete/, SEARCH);
  const link = await shareLink(page);
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await page.goto(link);
  await expect(driver).toContainText("./redis", SEARCH);
  await press(page, "Confirm guesses");
  await expect(guesses).toBeHidden();
});

test("the command prints a draft, and reports an edited driver's own lines", ({ installed: { folder, lockstep } }) => {
  writeFileSync(join(folder, "lock.js"), MODULE);
  const draft = lockstep("check", "lock.js", "--print-driver");
  expect(draft).toMatchObject({ status: 0, stdout: expect.stringContaining("// Guess: ") });

  writeFileSync(join(folder, "driver.js"), draft.stdout.replace("\n", "\r\nconst = 1;\r\n"));
  const edited = lockstep("check", "lock.js", "--driver", "driver.js", "--json");
  expect([edited.status, edited.stderr]).toEqual([2, expect.stringMatching(/^driver\.js:2: .*\n {2}2 \| const = 1;/)]);
  expect(JSON.parse(edited.stdout)).toMatchObject({ driver: { isDraft: false }, problem: { driverLine: 2 } });

  writeFileSync(join(folder, "lock.js"), MODULE.replace("const reply", 'throw new Error("down");\n$&'));
  expect(lockstep("check", "lock.js")).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/guesses:[^]*acquireLock[^]*Not tested/),
  });
});

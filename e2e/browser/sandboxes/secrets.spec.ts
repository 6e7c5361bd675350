/** A password that is planted in the console or in a program is in nothing that leaves the page or the commands. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import type { Locator, Page } from "@playwright/test";
import { expectLoadedHash, hashIn, jsonIn, leader, openPanel } from "../cluster.ts";
import { press } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { expect, test } from "../installed.ts";
import { editor, MODULE, openEditor, SEARCH } from "../own-lock/editor.ts";

const PASSWORD = "planted-pw";
const shareDialog = (page: Page): Locator => page.getByRole("dialog", { name: "Share" });

/** An HTML file has its story in a compressed block. */
function decodedText(file: string): string {
  const block = /included-story" data-bytes="\d+">([^<]*)/.exec(file)?.[1];
  return block === undefined ? file : file + inflateRawSync(Buffer.from(block, "base64")).toString();
}

async function download(page: Page, button: Locator): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
  return decodedText(readFileSync(await file.path(), "utf8"));
}

/** The decoded links and files of the open Share dialog. */
async function outputsOfShare(page: Page): Promise<Record<string, string>> {
  const dialog = shareDialog(page);
  const button = (group: string, name: string) =>
    dialog.getByRole("group", { name: group }).getByRole("button", { name });
  return {
    link: jsonIn(await dialog.getByRole("textbox", { name: "Link", exact: true }).inputValue()),
    story: jsonIn(await dialog.getByRole("textbox", { name: /^This run as a story/ }).inputValue()),
    file: await download(page, button("Run file", "Save")),
    html: await download(page, button("offline", "Download as HTML")),
    image: await download(page, button("Image of this moment", "SVG")),
    trace: await download(page, button("Trace", "JSON Lines")),
  };
}

const having = (text: string, outputs: Record<string, string>): string[] =>
  Object.keys(outputs).filter((name) => outputs[name]?.includes(text));

test("the console's password is masked in all that Share, Why and the caption editor write", async ({ page }) => {
  test.slow();
  await page.goto("/?sandbox=etcd&services=0&speed=10");
  await expect(leader(page)).toHaveCount(1);
  const line = (await openPanel(page, "Console")).getByRole("textbox", { name: "Command" });
  await line.fill(`user add root:${PASSWORD}; etcdctl --user root:${PASSWORD} put /app/copy ${PASSWORD}`);
  await line.press("Enter");
  await expect(page.getByRole("log")).toContainText(/User root created\s*OK/);
  await page.getByRole("button", { name: "Pause", exact: true }).click();

  await page.getByRole("button", { name: "Share" }).first().click();
  const masked = await outputsOfShare(page);
  expect(having(PASSWORD, masked)).toEqual([]);
  expect(having("masked-1", masked)).toEqual(Object.keys(masked));
  await expect(shareDialog(page).getByRole("group", { name: "Screenshot" }).getByRole("button")).toHaveCount(0);
  const link = await shareDialog(page).getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await shareDialog(page).getByRole("checkbox", { name: "Mask secrets" }).uncheck();
  expect(having(PASSWORD, await outputsOfShare(page))).toEqual(Object.keys(masked));
  await page.keyboard.press("Escape");

  await chooseInMenu(page, /Space-time/);
  await page.getByRole("dialog").getByText("Save…").click();
  const trace = await download(page, page.getByRole("button", { name: /JSON Lines/ }));
  expect([trace.includes(PASSWORD), trace.includes("masked-1")]).toEqual([false, true]);
  await page.keyboard.press("Escape");

  await chooseInMenu(page, "Annotate");
  const field = page.getByRole("region", { name: "Share" }).getByRole("textbox");
  await page.getByRole("button", { name: "Write a first draft" }).click();
  await expect.poll(async () => jsonIn((await field.inputValue()) || link)).toContain('"captions"');
  await expect(page.locator("body")).not.toContainText(PASSWORD.slice(0, 5));
  await expect(page).toHaveURL(/#s=/);
  const edited = {
    link: jsonIn(await field.inputValue()),
    address: jsonIn(page.url()),
    html: await download(page, page.getByRole("button", { name: /^Download as HTML/ })),
    file: await download(page, page.getByRole("button", { name: /^Save story file/ })),
  };
  expect(having(PASSWORD.slice(0, 5), edited)).toEqual([]);
  expect(having("masked-1", edited)).toEqual(Object.keys(edited));
  await page.getByRole("checkbox", { name: "Mask secrets" }).click();
  await expect.poll(async () => jsonIn((await field.inputValue()) || link)).toContain(PASSWORD);
  // The URL has the masked run, which leads to the same draft.
  await page.reload();
  await expect(page.getByRole("slider", { name: "Caption 1" })).toBeVisible();

  await page.goto(link);
  await expectLoadedHash(page, hashIn(link));
});

const PROGRAM = MODULE.replace(
  'require("../infra/cache")',
  `new (require("ioredis"))("redis://default:${PASSWORD}@cache.example.com")`,
);

test("a program's password is masked in Share and in the search's address, and stays in the editor", async ({
  page,
}) => {
  test.slow();
  await openEditor(page, "redis-buggy", PROGRAM);
  await expect(editor(page)).toContainText("The release can delete", SEARCH);
  await page.getByRole("button", { name: "Share" }).first().click();
  const outputs = await outputsOfShare(page);
  expect(having(PASSWORD, outputs)).toEqual([]);
  expect(having("default:masked-1@", outputs)).toEqual(["link", "story", "file", "html"]);
  await page.keyboard.press("Escape");
  await expect(editor(page)).toContainText(PASSWORD);

  await press(page, "Report card");
  await expect(page).toHaveURL(/find#s=/, SEARCH);
  expect(jsonIn(page.url())).toContain("default:masked-1@");
});

test("check and export mask a program's password, unless they are told not to", async ({
  installed: { lockstep, folder },
}) => {
  test.slow();
  const text = (name: string) => decodedText(readFileSync(join(folder, name), "utf8"));
  // The report quotes the line of the mistake, and the logs.
  writeFileSync(join(folder, "lock.js"), PROGRAM.replace("await cache.del(", `console.log("${PASSWORD}"), $&`));
  const { stdout, stderr } = lockstep("check", "lock.js", "--out", "masked.json");
  expect(stdout).toContain('console.log("masked-1")');
  expect(stdout + stderr).not.toContain(PASSWORD);
  expect(text("masked.json")).toContain("default:masked-1@");
  writeFileSync(
    join(folder, "plain.json"),
    readFileSync(join(folder, "masked.json"), "utf8").replaceAll("masked-1", PASSWORD),
  );

  for (const out of ["kit/", "a.html"]) expect(lockstep("export", "plain.json", out).status).toBe(0);
  expect(readdirSync(join(folder, "kit"))).toContain("plain.lockstep.json");
  for (const name of ["kit/plain.lockstep.json", "a.html"]) {
    expect(text(name)).toContain("default:masked-1@");
    expect(text(name)).not.toContain(PASSWORD);
  }
  expect(lockstep("export", "--no-mask", "plain.json", "b.html").status).toBe(0);
  expect(text("b.html")).toContain(PASSWORD);
});

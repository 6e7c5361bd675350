import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { unpack } from "../../stored/page-facts.mjs";
import { expect, test } from "./host.ts";
import { OUTAGE, releasedLink, storyLink } from "./stories.ts";
import { chooseInMenu } from "../header.ts";

async function openDialog(page: Page) {
  await chooseInMenu(page, "Embed");
  const dialog = page.getByRole("dialog");
  return {
    dialog,
    folder: dialog.getByLabel("Where will Lockstep’s files live?"),
    command: dialog.getByLabel(/^Command that writes/),
    code: dialog.getByLabel("Code to paste"),
    preview: dialog.frameLocator("iframe"),
  };
}

test("the Embed dialog offers a run from its start, for the folder that the user names and that it remembers", async ({
  page,
}) => {
  await page.goto(`/#s=${releasedLink("e8-raft-own")}`);
  await expect(page.getByRole("button", { name: /^n5: crashed/ })).toBeVisible();
  const { dialog, folder, command, code, preview } = await openDialog(page);
  await expect(dialog.getByRole("radio", { name: "from the start to this moment" })).toBeChecked();
  await dialog.getByRole("radio", { name: "the code" }).check();
  await expect(code).toHaveValue(/^<script async src="lockstep\/lockstep\.js">/);
  expect(unpack(`#s=${/ s="([^"]+)"/.exec(await code.inputValue())?.[1]}`)).toHaveProperty("story");
  await folder.fill("https://docs.example/assets/sim");
  await expect(code).toHaveValue(/src="https:\/\/docs\.example\/assets\/sim\/lockstep\.js"/);
  await expect(command).toHaveValue(/^npx --no-install lockstep export "http.*#s=1\.[\w-]+" assets\/sim\/$/);
  await expect(preview.getByRole("button", { name: /^Play(, \d+ s)?: / })).toBeVisible();
  await folder.fill("my files");
  await expect(dialog.getByRole("alert")).toContainText("Enter a path such as /lockstep/");
  await expect(code).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect((await openDialog(page)).folder).toHaveValue("https://docs.example/assets/sim/");
});

test("the Embed dialog saves a captioned story as the file that its snippet names, even without storage", async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new Error("Storage is blocked.");
      },
    }),
  );
  await page.goto(`/#s=${storyLink("e8-raft-futures", OUTAGE)}`);
  const { dialog, folder, command, code, preview } = await openDialog(page);
  await expect(preview.getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
  for (const name of ["a file", "MkDocs"]) await dialog.getByRole("radio", { name, exact: true }).check();
  await folder.fill("/sim/");
  await dialog.getByText("Write a smaller kit with a command").click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: /^Save / }).click(),
  ]);
  const name = download.suggestedFilename();
  expect(JSON.parse(readFileSync(await download.path(), "utf8"))).toMatchObject({ story: OUTAGE });
  await expect(command).toHaveValue(`npx --no-install lockstep export ${name} docs/sim/`);
  expect(await code.inputValue()).toContain(`<lockstep-story src="/sim/${name}">`);
  await folder.fill("/handbook/sim/");
  await expect(command).toHaveValue(/ docs\/sim\/ --url \/handbook\/sim\/$/);
  await dialog.getByRole("radio", { name: "/", exact: true }).check();
  await expect(command).toHaveValue(/ docs\/handbook\/sim\/$/);
});

test("the Embed dialog leads a GitHub README to the GIF that its line names", async ({ page }) => {
  await page.goto("/?story=crash-the-leader");
  const { dialog, code } = await openDialog(page);
  await dialog.getByRole("radio", { name: "GitHub README" }).check();
  await expect(code).toHaveValue(/^!\[.+\]\([\w-]+\.gif\)$/);
  const line = await code.inputValue();
  await dialog.getByRole("button", { name: "Save a GIF…" }).click();
  const gif = page.getByRole("button", { name: "GIF", exact: true });
  await expect(gif).toBeFocused();
  await page.getByRole("group", { name: "Animation" }).getByRole("spinbutton").last().fill("0.2");
  const [download] = await Promise.all([page.waitForEvent("download"), gif.click()]);
  expect(line).toContain(`(${download.suggestedFilename()})`);
});

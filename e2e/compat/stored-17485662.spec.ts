/** The site and the package open what users of release 17485662 have stored. */
import { readFileSync } from "node:fs";
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { editor } from "../own-lock/editor.ts";
import { expectFacts, linksWithFacts, LOADING, WINDOW } from "./stored-facts.ts";

const { storedLines, storedLink, storedPath, storedText } = storedBy("17485662");

test.use({ viewport: WINDOW });

for (const { name, link, facts, tag } of linksWithFacts("17485662"))
  test(`${name} shows its facts`, { tag }, ({ page }) => expectFacts(page, link, facts));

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

test("a module's counterexample exports as a page", async ({ installed: { lockstep, folder }, page }) => {
  expect(lockstep("export", storedPath("check-out.lockstep.json"), "a.html")).toMatchObject({ status: 0, stderr: "" });
  await page.goto(`${await serveFolder(folder)}a.html#at=verdict&start=still`);
  await expect(page.getByText("should be 3").first()).toBeVisible();
});

/** The site and the package open what users of release b99a8e8b have stored. */
import { join } from "node:path";
import { readText, write } from "../../scripts/lib/files.ts";
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, linksWithFacts, LOADING, WINDOW } from "./stored-facts.ts";
import { variantOf } from "../tiers.ts";

const { storedPath, storedText } = storedBy("b99a8e8b");
const SUCCESS = { status: 0, stderr: "" };

test.use({ viewport: WINDOW });

for (const { name, link, facts, tag } of linksWithFacts("b99a8e8b"))
  test(`${name} shows its facts`, { tag }, ({ page }) => expectFacts(page, link, facts));

test("a stack story's file exports with its scenes", async ({ installed: { lockstep, folder }, page }) => {
  expect(lockstep("export", storedPath("stack-story.lockstep.json"), "a.html")).toMatchObject(SUCCESS);
  const site = await serveFolder(folder);
  const body = page.locator("body");
  const shown = { ...LOADING, useInnerText: true };
  await page.goto(`${site}a.html#at=step:1&start=still`);
  await expect(body).toContainText("The leader dies while A holds the lock", shown);
  await expect(page.getByRole("button", { name: /^n1\b.*crashed/ }).first()).toBeVisible();
  await page.goto(`${site}a.html?second#at=step:2&start=still`);
  await expect(body).toContainText("n3 wins term 2, and A keeps the lock", shown);
  await expect(page.getByRole("button", { name: /^n3\b.*leader.*term 2/ }).first()).toBeVisible();
  await expect(body).toContainText(/revision 2\b.*9\.0 s.*no-op/s, shown);
});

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
  expect(lockstep("export", storedPath("check-out.lockstep.json"), "a.svg")).toMatchObject(SUCCESS);
  const words = readText(folder, "a.svg").replaceAll(/(<[^>]*>|\s)+/g, " ");
  for (const fact of [/\bdone\b/i, /holder/i, /12 s/, /counter\D{0,20}0\b/i]) expect(words).toMatch(fact);
});

test("a driver with trials keeps its verdict", ({ installed: { lockstep, folder } }) => {
  for (const name of ["report-lock.js", "report-driver.js"]) write(join(folder, name), storedText(name));
  const { status, stdout } = lockstep("check", "report-lock.js", "--driver", "report-driver.js", "--json");
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    mistakes: [{ kind: "never-released", line: 9 }],
    lab: { lock: "report:name", ttlSeconds: 15 },
  });
});

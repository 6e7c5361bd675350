/** Marking a list of solution links. */
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { unpackLink } from "../../../app/shared/link/link.ts";
import { button, expect, test } from "../harness.ts";

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const fileOf = (id: string): Record<string, unknown> =>
  JSON.parse(read(`../../../engine/story/challenge/course/${id}.json`));
const released = (id: string): string => read(`../../stored/runtime-1/solutions/${id}.link.txt`).trim();
const rowsOf = (page: Page) => page.locator("tbody tr");

function linkOf(challenge: unknown, answer: unknown, revision?: number): string {
  const packed = deflateRawSync(JSON.stringify({ challenge, answer, revision })).toString("base64url");
  return `https://elsewhere.test/?challenge#s=1.${packed}`;
}

async function upload(page: Page, name: string, text: string | Buffer): Promise<void> {
  await page
    .locator("main input[type=file]")
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
}

async function paste(page: Page, lines: readonly string[]): Promise<void> {
  await page.getByRole("textbox").fill(lines.join("\n"));
  await button(page, "Mark").click();
}

test("a teacher marks a list by their own file, exports it, and watches an answer", async ({ page }) => {
  const { solution, ...handedOut } = fileOf("lose-a-write");
  const good = linkOf(handedOut, solution);
  const easier = { ...handedOut, goals: (handedOut["goals"] as unknown[]).slice(0, 1) };
  await page.goto("./?mark");
  await upload(page, "mine.json", JSON.stringify({ ...handedOut, solution, hints: ["Reworded"] }));
  await expect(button(page, "Open a list")).toBeVisible();
  const list = [
    "Name;Link",
    `=1+1;${good}`,
    `Cut;${good.slice(0, -30)}`,
    `Other;${released("no-expiry")}`,
    `Easier;${linkOf(easier, (solution as unknown[]).slice(0, 2))}`,
    "Absent;",
    `<b>Twin</b>;${good}`,
  ];
  await upload(page, "class.csv", list.join("\n"));
  await expect(rowsOf(page)).toHaveText([
    /^=1\+1Solved\dGroup 1Watch$/,
    /No verdict.*truncated/,
    /No verdict.*another challenge/,
    /Not solved.*altered copy.*Goal not reached/,
    /No verdict.*no link/,
    /^<b>Twin<\/b>Solved\dGroup 1/,
  ]);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  const download = page.waitForEvent("download");
  await button(page, "Export CSV").click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(
    /^\uFEFFName,.*\r\n'=1\+1,Solved,\d,Group 1,,http/,
  );

  const watch = String(await page.getByRole("link", { name: "Watch: =1+1" }).getAttribute("href"));
  expect(new URL(watch).origin).toBe(new URL(page.url()).origin);
  const challenge = { ...handedOut, hints: ["Reworded"] };
  expect(unpackLink(watch)).toEqual({ ok: true, value: { challenge, answer: solution, engine: 13 } });
  await page.reload();
  await expect(button(page, "Open a list")).toBeVisible();
  await page.goto(watch);
  await expect(page.locator("[data-outcome=accepted]")).toBeVisible();
});

test("a sheet for two challenges exports one row for each student, with its columns", async ({ page }) => {
  const [good, other] = [released("lose-a-write"), released("no-expiry")];
  await page.goto("./?mark&challenge=lose-a-write");
  await paste(page, ["ID,Name,Week 1,Week 2", `007,Li Wei,${other},${good}`, `008,Li Wei,${other},`]);
  await expect(page.getByRole("status")).toHaveText("2 of 2 marked, 1 solved");
  await expect(page.getByText("Left out: 1 extra link")).toBeVisible();
  const download = page.waitForEvent("download");
  await button(page, "Export CSV").click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(
    /Watch,ID,Name \(2\),Week 1,Week 2\r\nLi Wei,Solved,.*,007,.*\r\nLi Wei,No verdict,.*,008,.*\r\n$/,
  );
});

test("a released link is flagged, and a list that is too long changes nothing", async ({ page }) => {
  await page.goto("./?mark&challenge=lose-a-write");
  await paste(page, [released("lose-a-write")]);
  await expect(rowsOf(page)).toHaveText([/Row 1Solved2.*earlier version/]);
  await upload(page, "class.csv", `${released("lose-a-write")}\n`.repeat(1_001));
  await expect(page.getByRole("alert")).toContainText("more than 1,000 rows");
  await expect(rowsOf(page)).toHaveCount(1);
});

test("a list in a code page is marked once the teacher has chosen it", async ({ page }) => {
  await page.goto("./?mark&challenge=lose-a-write");
  await upload(page, "class.csv", Buffer.from(`Emre Küçük,${released("lose-a-write")}`, "latin1"));
  await expect(page.getByRole("alert")).toContainText("not UTF-8");
  await expect(rowsOf(page)).toHaveCount(0);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.getByRole("button", { name: "Emre Küçük Windows-1252" }).click();
  await expect(rowsOf(page)).toHaveText([/^Emre KüçükSolved/]);
});

test("marks and pasted text survive a reload, until they are deleted in any tab", async ({ page, context }) => {
  await page.goto("./?mark&challenge=lose-a-write");
  await upload(page, "class.csv", `Ann,${released("lose-a-write")}`);
  await expect(rowsOf(page)).toHaveText([/^AnnSolved/]);
  await page.getByRole("textbox").fill("Bo");
  await page.reload();
  await expect(rowsOf(page)).toHaveText([/^AnnSolved/]);
  await expect(page.getByRole("textbox")).toHaveValue("Bo");
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(rowsOf(other)).toHaveText([/^AnnSolved/]);
  await button(other, "Delete: Ann").click();
  await expect(rowsOf(page)).toHaveCount(0);
});

test("a runaway program fails only its row, and cancelled marking continues", async ({ page }) => {
  test.slow();
  const { program, solution } = fileOf("no-expiry") as Record<"program" | "solution", string[]>;
  const programs = [program, ["export default async function client() { for (;;); }"], solution];
  await page.goto("./?mark&challenge=no-expiry");
  await paste(
    page,
    programs.map((lines) => linkOf("no-expiry", lines.join("\n"), 2)),
  );
  await button(page, "Cancel").click();
  await expect(rowsOf(page).last()).toContainText("Not marked yet");
  await button(page, "Continue").click();
  await expect(rowsOf(page)).toHaveText([/Not solvedGoal not reached/, /Not solved/, /Solved/], { timeout: 80_000 });
});

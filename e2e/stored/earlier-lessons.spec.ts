/** Links that hold an earlier run of a lesson open that run, and take nothing from the lesson's present one. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expect, test } from "../browser/harness.ts";
import { nextButton, sceneOf } from "../browser/lesson.ts";
import { variantOf } from "../browser/tiers.ts";
import { arrive, runOf, unpack } from "./page-facts.mjs";

const linkNamed = (name: string): string =>
  readFileSync(new URL(`earlier-lessons/${name}.link.txt`, import.meta.url), "utf8").trim();

const BEFORE_THE_HEAL: readonly string[] = [
  ["etcdctl put app/mode day", "OK"],
  ["etcdctl put app/size 8", "OK"],
  ["etcdctl put other 1", "OK"],
  ["etcdctl put app/mode night --endpoints=n1:2379", "OK"],
  ["etcdctl del app/size --endpoints=n1:2379", "1"],
  ["etcdctl watch app/ --prefix --rev=3 --endpoints=n3:2379", "PUT", "app/size", "8"],
].flat();
const ALL_LINES: readonly string[] = [...BEFORE_THE_HEAL, "PUT", "app/mode", "night", "DELETE", "app/size"];
const HEADINGS: readonly string[] = [
  "Settings live under one prefix.",
  "n3 misses two changes.",
  "A watch can begin in the past.",
  "Silence is not “nothing changed”.",
  "n3 is back, and catches up.",
  "Every change, once, in order.",
];

async function expectOneTerminal(page: Page, lines: readonly string[]): Promise<void> {
  const shown = async (): Promise<string[]> => {
    const texts = await page.locator("[data-terminal] [data-stream]").allTextContents();
    return texts.map((text) => text.replace(/^\$ /, "").trim()).filter(Boolean);
  };
  await expect.poll(shown).toEqual(lines);
  await expect(page.locator("[data-terminal], [data-chip=terminal]")).toHaveCount(1);
  await expect(page.getByText(/differs from the one|may end differently/)).toHaveCount(0);
}

for (const [name, lines] of [
  ["watch", ALL_LINES],
  ["watch-own-fault", BEFORE_THE_HEAL],
  ["watch-take-over", BEFORE_THE_HEAL],
] as const)
  test(`${name} opens with its hash, its terminal and its lines`, { tag: name === "watch" ? [] : "@long" }, async ({
    page,
  }) => {
    const link = linkNamed(name);
    const { at, hash, commands } = unpack(link)!;
    await page.goto(`/${link}`);
    await arrive(page, at);
    await expectOneTerminal(page, lines);
    expect(await runOf(page)).toMatchObject({ at, hash, commands: commands.length });
  });

test("watch-take-over plays on with its own commands", variantOf("watch opens with its hash"), async ({ page }) => {
  const link = linkNamed("watch-take-over");
  await page.goto(`/${link}`);
  await arrive(page, unpack(link)!.at);
  await page.getByRole("button", { name: /^Play/ }).click();
  await expectOneTerminal(page, ALL_LINES);
});

test("watch-own-story keeps its captions, its terminal and its lines", async ({ page }) => {
  const link = linkNamed("watch-own-story");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`/${link}`);
  await expect(sceneOf(page)).toContainText("Late events, but none missed.");
  for (const heading of HEADINGS) {
    await nextButton(page).click();
    await expect(sceneOf(page)).toContainText(heading);
  }
  await expectOneTerminal(page, ALL_LINES);
});

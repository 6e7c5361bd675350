/**
 * The page paints its scene, and nothing else. `fit/fit.slow.test.ts` checks the scenes of every hard state in every
 * window, and these tests show that its results hold in a browser.
 */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import { CLEARANCE } from "../../../app/views/live/stack/frame/measures.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { incidentFace } from "../../../app/views/picture/faces/incident.ts";
import { SHARE_BEFORE } from "../../../app/views/picture/marks/marks.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { expect, hold, test } from "../harness.ts";
import { scrolling } from "../picture.ts";
import { expectCleanLayout } from "./check.ts";
import { textOf } from "../../contracts/fit/defects.ts";
import { type FontName, RULERS } from "../../contracts/fit/fonts.ts";
import { pictureOf } from "../../contracts/fit/pictures.ts";
import { smallestType } from "./seen.ts";
import { linkTo, type StateName, STATES } from "../../fixtures/states.ts";

const PLACES = {
  page: { url: "/?", type: 13 },
  embed: { url: "/player.html?start=still&", type: 13 },
  slide: { url: "/?present&", type: 24 },
};

const CASES: readonly (readonly [StateName, keyof typeof PLACES, number, number, "en" | "zh-CN", FontName])[] = [
  ["believers", "page", 1440, 800, "en", "Inter"],
  ["handover", "page", 360, 740, "en", "Inter"],
  ["election", "slide", 1920, 1080, "zh-CN", "DejaVu Sans"],
  ["handover", "embed", 688, 600, "en", "DejaVu Sans"],
  ["txn-lost", "page", 1366, 650, "zh-CN", "Inter"],
  ["typed-lease", "page", 1280, 720, "en", "Inter"],
  ["stuck", "page", 1024, 650, "en", "DejaVu Sans"],
  ["nine", "page", 1366, 650, "en", "DejaVu Sans"],
  ["txn", "page", 360, 740, "zh-CN", "DejaVu Sans"],
  ["one-way", "embed", 640, 600, "zh-CN", "DejaVu Sans"],
];
/** The first cases have each place, language and font. `fit/` checks every state without a browser. */
const CASES_IN_CI = 4;

/** Hinting and rounding move a text by up to this many pixels. */
const SLACK = 3;

/** The picture's room and its texts, in pixels at a root font of 16 px. Tokens and the list have their own tests. */
function readPicture(page: Page) {
  return page.locator("[data-picture]").evaluate((picture) => {
    const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    const corner = picture.getBoundingClientRect();
    const room = picture.parentElement!.parentElement!.getBoundingClientRect();
    const isOwn = picture.querySelector("[data-terminal]") === null;
    const elements = [...picture.querySelectorAll("[data-text]")].filter(
      (element) => element.closest(isOwn ? "[data-token]" : "[data-token], [data-panel=keys]") === null,
    );
    const texts = elements.map((element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const { x, y, width, height } = range.getBoundingClientRect();
      return {
        text: element.textContent,
        size: Number.parseFloat(getComputedStyle(element).fontSize) / scale,
        x: (x - corner.x) / scale,
        width: width / scale,
        middle: (y + height / 2 - corner.y) / scale,
      };
    });
    return { room: { width: room.width / scale, height: room.height / scale }, texts };
  });
}

for (const [i, [name, where, width, height, lang, font]] of CASES.entries())
  test.describe(() => {
    test.use({
      viewport: { width, height },
      colorScheme: lang === "en" ? "light" : "dark",
      hasInter: font === "Inter",
    });
    test(`${name} on a ${width} px ${where}, in ${lang} and ${font}`, { tag: i < CASES_IN_CI ? [] : "@long" }, async ({
      page,
    }) => {
      const place = PLACES[where];
      await page.goto(`${place.url}lang=${lang}#${await linkTo(name)}`);
      await expect(page.locator("[data-band]").first()).toBeAttached();
      await expect(page.locator("main progress")).toHaveCount(0);
      expect.soft((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
      await expectCleanLayout(page, name);
      expect.soft(await smallestType(page.locator("main"))).toBeGreaterThanOrEqual(place.type);
      await expect.soft(page.locator("[data-scrolls]")).toHaveCount(0);
      // The list of keys may scroll.
      if (name !== "typed-lease") expect.soft(await scrolling(page)).toEqual([]);

      await loadLang(lang);
      const { room, texts } = await readPicture(page);
      const { view } = await ScriptedRun.of(STATES[name]);
      const setting = { language: languageOf(lang), ruler: RULERS[font], hasControls: true };
      const { scene, incident } = pictureOf(view, { ...setting, room: { ...room, height: room.height - CLEARANCE } });
      const terminals = "console" in scene && [{ marks: scene.console.marks }, scene.console.chips];
      const screens = "console" in scene && scene.console.terminals.map(({ marks }) => ({ marks }));
      const faces = [scene.faces, terminals, screens, incident && incidentFace(scene, incident, true)];
      const marks = marksIn(faces).filter((mark) => mark.is === "text");
      expect(texts.map(({ text }) => text).sort()).toEqual(marks.map(textOf).sort());
      const misplaced = marks.filter((mark) => {
        const { box, anchor, type } = mark;
        const isNear = (painted: (typeof texts)[number]): boolean =>
          Math.abs(painted.x - box.x + SHARE_BEFORE[anchor] * (painted.width - box.width)) <= SLACK &&
          Math.abs(painted.middle - box.y - box.height / 2) <= SLACK &&
          Math.abs(painted.width - box.width) <= SLACK + 0.05 * box.width &&
          Math.abs(painted.size - type.size) < 0.1;
        return !texts.some((painted) => painted.text === textOf(mark) && isNear(painted));
      });
      expect(misplaced.map(textOf)).toEqual([]);
    });
  });

test.describe(() => {
  test.use({ hasInter: true, viewport: { width: 1440, height: 800 } });
  test("the picture measures its texts again when a font has loaded, without the fonts' events", async ({ page }) => {
    await page.addInitScript("document.fonts.addEventListener = () => {}");
    const arrive = await hold(page, /inter\.woff2/);
    await page.goto(`/#${await linkTo("rest")}`, { waitUntil: "commit" });
    const heading = page.locator("[data-text]", { hasText: "has its own log" });
    const before = (await heading.boundingBox())!.width;
    arrive();
    await expect.poll(async () => (await heading.boundingBox())!.width).toBeLessThan(0.97 * before);
  });
});

import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { FONT_FILE, webFont } from "./font.ts";

test("the font is the subset of the installed package; UPDATE_FONT=1 writes it again", async () => {
  const font = await webFont();
  if (process.env.UPDATE_FONT) writeFileSync(FONT_FILE, font);
  expect(font.equals(readFileSync(FONT_FILE))).toBe(true);
  expect(font.length).toBeLessThan(28_000);
});

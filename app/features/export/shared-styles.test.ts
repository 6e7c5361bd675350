import { readdirSync, readFileSync } from "node:fs";
import { Resvg } from "@resvg/resvg-js";
import { expect, it } from "vitest";
import { withSharedStyles } from "./shared-styles.ts";

const GOLDEN = new URL("../../features/export/golden/", import.meta.url);
const font = { loadSystemFonts: false, fontDirs: ["node_modules/dejavu-fonts-ttf/ttf"] };
const pixels = (svg: string) => new Resvg(svg, { font }).render().pixels;

it.each(readdirSync(GOLDEN).filter((name) => name.startsWith("story-")))("%s shrinks, and looks the same", (name) => {
  const svg = readFileSync(new URL(name, GOLDEN), "utf8");
  const smaller = withSharedStyles(svg);
  expect(smaller.length).toBeLessThan(svg.length);
  expect(pixels(smaller).equals(pixels(svg))).toBe(true);
});

import { expect, it } from "vitest";
import { cropOf, fittedInto } from "./crop.ts";

it.each([
  [0, 0, { x: 10, y: 20 }, 600],
  [5, 700, { x: 15, y: 720 }, 771],
])("a window scrolled by %i, %i is cropped at %j of a page %i px tall", (scrollX, scrollY, corner, height) => {
  const area = { x: 10, y: 20, width: 99.2, height: 50.2 };
  expect(cropOf(area, { scrollX, scrollY, innerWidth: 800, innerHeight: 600 })).toEqual({
    crop: { ...corner, width: 100, height: 51 },
    page: { width: 800, height },
  });
});

it.each([
  [80, 20, { x: 0, y: 25, width: 160, height: 40 }],
  [20, 30, { x: 50, y: 0, width: 60, height: 90 }],
])("a frame of %i by %i fits whole on a slide, at %j", (width, height, expected) => {
  expect(fittedInto({ width: 160, height: 90 }, { width, height })).toEqual(expected);
});

import { expect, it } from "vitest";
import { joined, sliced } from "./file.ts";
import { differsOnlyInLengths, makeStretchy, stretch } from "./stretch.ts";

const WINDOW = { width: 400, height: 700 };

/** Its font grows in one jump, just above `WINDOW`. */
const page = (width: number, height: number): string =>
  `<i class="_12" style="left:${width / 4}px;font-size:${height > 705 ? 20 : 14}px">0.240</i><path d="M0 -${height / 2}"/>`;

it("a stretched still has another window's lengths, and keeps its texts, its classes and a length that jumps", () => {
  const wider = [10, -10].map((step) => ({ step, markup: page(400 + step, 700) }));
  const higher = [10, -10].map((step) => ({ step, markup: page(400, 700 + step) }));
  expect(stretch(makeStretchy(page(400, 700), wider, higher), WINDOW, { width: 440, height: 660 })).toBe(
    '<i class="_12" style="left:110.000px;font-size:14px">0.240</i><path d="M0 -330.000"/>',
  );
});

it("a number in a text or a class is no length", () => {
  const others = [page(500, 800), page(400, 700).replace("0.240", "0.250"), page(400, 700).replace("_12", "_13")];
  expect(others.map((other) => differsOnlyInLengths(page(400, 700), other))).toEqual([true, false, false]);
});

it("slices give back moments of any length", () => {
  const moments = ["the opening 🙂 of a page", "after"];
  expect(joined(JSON.parse(JSON.stringify(sliced(moments))))).toEqual(moments);
});

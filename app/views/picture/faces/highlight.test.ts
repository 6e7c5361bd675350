import { expect, it } from "vitest";
import { obstacleAt } from "../scene/clearing.ts";
import { along, type Box, lengthOf, type Point } from "../marks/geometry.ts";
import { glyphAt, type Mark, plate } from "../marks/marks.ts";
import { highlightFace } from "./highlight.ts";

const CARD: Box = { x: 20, y: 20, width: 160, height: 80 };
const STAMP: Box = { x: 60, y: 92, width: 50, height: 20 };
const SIGN = glyphAt("crown", { x: 15, y: 60 }, 16, "ink");

function pointsAround(marks: readonly Mark[]): Point[] {
  return highlightFace(CARD, "A", { marks }).marks.flatMap((mark) =>
    mark.is === "line" ? Array.from({ length: lengthOf(mark.path) }, (_, at) => along(mark.path, at)) : [],
  );
}

it("is one closed line where only a large plate lies under it", () => {
  const lane = plate({ x: 0, y: 0, width: 600, height: 120 }, {});
  const { marks } = highlightFace(CARD, "A", { marks: [lane, glyphAt("crown", { x: 90, y: 60 }, 16, "ink")] });
  expect(marks).toHaveLength(1);
});

it("leaves a gap for a sign, and for the whole of a stamp", () => {
  const labels = [SIGN, plate(STAMP, {}), glyphAt("crown", { x: 85, y: 98 }, 6, "ink")];
  const crossing = (points: Point[]): Point[] =>
    points.filter((point) => obstacleAt(point, { width: 3, height: 3 }, [SIGN.box, STAMP]));
  expect(crossing(pointsAround([])).length).toBeGreaterThan(60);
  expect(crossing(pointsAround(labels))).toEqual([]);
  expect(pointsAround(labels).length).toBeGreaterThan(0.8 * pointsAround([]).length);
});

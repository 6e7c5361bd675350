import { expect, it } from "vitest";
import { LabelRoom } from "./label-room.ts";

it("a label avoids the edge, the members and the labels before it", () => {
  const room = new LabelRoom([{ x: 100, y: 50, rim: 30 }]);
  const centres = [10, 140, 160, 190, 220].map((x) => ({ x, y: 50 }));
  const take = () => room.take(centres, 50, 16, { x: 0, y: 0, width: 300, height: 100 })?.x;
  expect([take(), take(), take()]).toEqual([160, 220, undefined]);
});

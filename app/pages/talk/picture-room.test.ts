import { expect, it } from "vitest";
import { isCramped } from "../../views/picture/layouts/lesson/low-rooms.ts";
import { terminalCounts } from "../../views/picture/layouts/terminals/scene.ts";
import { layoutOf } from "../../views/picture/scene/layout.ts";
import { PICTURE_ROOMS, scaleFor } from "./picture-room.ts";

it.each([
  ["landscape", { width: 906, height: 391 }],
  ["landscape", { width: 906, height: 290 }],
  ["landscape", { width: 888, height: 442 }],
  ["landscape", { width: 1_300, height: 200 }],
  ["portrait", { width: 344, height: 380 }],
  ["portrait", { width: 888, height: 500 }],
] as const)("a %s slide that leaves its stage %o keeps the whole picture", (orientation, room) => {
  const scale = scaleFor(room, PICTURE_ROOMS[orientation]);
  const laidOut = { width: Math.round(room.width / scale), height: Math.round(room.height / scale) };
  const clusters = [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((members) => [
    ...[2, 3, 4].map((clients) => ({ members, clients, keys: clients })),
    terminalCounts(members),
  ]);
  expect(clusters.filter((counts) => isCramped(laidOut, counts, layoutOf))).toEqual([]);
});

it("does not scale a stage that has room, or that has not been measured", () => {
  expect(scaleFor({ width: 906, height: 391 }, PICTURE_ROOMS.landscape)).toBe(1);
  expect(scaleFor({ width: 0, height: 0 }, PICTURE_ROOMS.portrait)).toBe(1);
});

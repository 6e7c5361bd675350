import { describe, expect, it } from "vitest";
import { windowsToDraw } from "./drawn-windows.ts";
import { zoomed } from "./room.ts";
import { nearestWindow } from "./windows.ts";

describe.each(["home", "raft", "etcd-stack"] as const)("%s", (name) => {
  const drawn = windowsToDraw(name);
  const nearest = (width: number, height: number) => nearestWindow(name, drawn, zoomed({ width, height }));

  it.each([
    [393, 659],
    [402, 714],
    [384, 693],
    [1_366, 641],
    [1_470, 798],
    [1_512, 858],
    [1_536, 695],
    [1_920, 919],
  ])("has a still for a browser of %i by %i", (width, height) => expect(nearest(width, height)).toBeDefined());

  it("has none for a window whose picture is unlike every drawn one", () => expect(nearest(844, 340)).toBeUndefined());
});

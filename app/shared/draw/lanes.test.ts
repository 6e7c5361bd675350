import { expect, it } from "vitest";
import { layoutLane, linearAxis, playbackAxis } from "./lanes.ts";

const BAND = { kind: "holder", label: "" } as const;
const AXIS = linearAxis({ from: 1_000, to: 2_000 }, 10, 100);
const rounded = (points: readonly (readonly number[])[] | null | undefined) =>
  points?.map((point) => point.map((value) => Math.round(value * 10) / 10));

it("drops bands outside the axis, clips the others, and widens those that would be invisible", () => {
  const bands = [
    { from: 0, to: 1_000 },
    { from: 500, to: 1_500 },
    { from: 1_600, to: 1_601 },
    { from: 1_900, to: 9_000 },
    { from: 2_000, to: 3_000 },
  ].map((band) => ({ ...BAND, ...band }));
  expect(layoutLane(bands, AXIS, 1).map(({ x, width }) => [x, width])).toEqual([
    [10, 50],
    [70, 1],
    [100, 10],
  ]);
});

it("a lease drains, jumps back at its renewal, and stays empty after it expires", () => {
  const levelAt = (at: number) => Math.max(0, 1 - (at - (at < 1_200 ? 1_000 : 1_200)) / 400);
  const [placed] = layoutLane(
    [{ ...BAND, from: 1_000, to: 2_000, fill: { levelAt, breaks: () => [1_600, 1_200] } }],
    AXIS,
  );
  expect(rounded(placed?.fill)?.join(" ")).toBe("10,1 10,0 29.9,0.5 30,0 69.9,1 70,1 109.9,1 110,1");
});

it("a fill has a corner where the playback speed changes", () => {
  const segment = { scene: 0, speedChange: null, lasts: 1 };
  const axis = playbackAxis(
    [
      { ...segment, from: 0, to: 100_000, starts: 0 },
      { ...segment, from: 100_000, to: 1_000_000, starts: 1 },
    ],
    0,
    100,
  );
  const fill = { levelAt: (at: number) => 1 - at / 1_000_000, breaks: () => [] };
  expect(rounded(layoutLane([{ ...BAND, from: 0, to: 1_000_000, fill }], axis)[0]?.fill)).toContainEqual([50, 0.1]);
});

it("a label has room only up to the next label, so that two never overlap", () => {
  const bands = [
    { ...BAND, from: 1_000, to: 2_000, label: "partitioned" },
    { ...BAND, from: 1_200, to: 2_000, label: "lost quorum" },
  ];
  expect(layoutLane(bands, AXIS).map(({ room }) => room)).toEqual([20, 80]);
});

it("an instant that playback has widened leaves the room to the label of the band that it begins", () => {
  const segment = { scene: 0, speedChange: null, lasts: 1 };
  const axis = playbackAxis(
    [
      { ...segment, from: 0, to: 1, starts: 0 },
      { ...segment, from: 1, to: 1_000, starts: 1 },
    ],
    0,
    100,
  );
  const bands = [
    { ...BAND, from: 0, to: 1, label: "expired" },
    { ...BAND, from: 0, to: 1_000, label: "stale holder" },
  ];
  expect(layoutLane(bands, axis).map(({ width, room }) => [width, room])).toEqual([
    [50, 0],
    [100, 100],
  ]);
});

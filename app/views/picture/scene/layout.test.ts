import { expect, it } from "vitest";
import { rngFor } from "../../../../engine/base/rng.ts";
import { along, type Box, centreOf, distance, endOf, nearestOn, type Path, type Point } from "../marks/geometry.ts";
import { type Layout, layoutOf } from "./layout.ts";
import { squareAt } from "../marks/marks.ts";
import { applyOf, copyOf, coverOf, linkOf, wireOf } from "./routes.ts";

const SLACK = 0.01;

function* layouts(count: number) {
  const rng = rngFor(1, "layout");
  for (let i = 0; i < count; i += 1) {
    const clients = rng.between(1, i % 2 === 0 ? 6 : 50);
    const counts = {
      members: rng.between(1, 9),
      clients,
      keys: clients,
      footer: [0, 44, 60][i % 3]!,
      hasLongNames: i % 5 === 0,
      ...(i % 15 === 0 && { terminals: i % 2 === 0 ? ("usual" as const) : ("tall" as const) }),
    };
    // A window of 320 px leaves this much between its margins.
    const room = { width: rng.between(296, i % 4 === 0 ? 2560 : 1200), height: rng.between(200, 1400) };
    yield { name: JSON.stringify({ room, counts }), room, layout: layoutOf(room, counts), counts };
  }
}

function boxesOf({ heads, cards, keys, lanes, radius }: Layout): Box[] {
  const parts = lanes.flatMap(({ disc, slot, cells, tail }) => [
    { x: disc.x - radius, y: disc.y - radius, width: 2 * radius, height: 2 * radius },
    slot,
    ...cells,
    tail,
  ]);
  return [...Object.values(heads), ...cards, ...keys, ...parts];
}

const overlap = (a: Box, b: Box) =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > SLACK &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > SLACK;

const isIn = ({ x, y }: Point, box: Box, slack = SLACK) =>
  x >= box.x - slack && x <= box.x + box.width + slack && y >= box.y - slack && y <= box.y + box.height + slack;

const crosses = (path: Path, box: Box) => isIn(along(path, nearestOn(path, centreOf(box)).length), box, -1);

it("no two boxes overlap, none is outside, and each is large enough to use", () => {
  for (const { name, layout } of layouts(600)) {
    const boxes = boxesOf(layout);
    const whole = { x: 0, y: 0, width: layout.width, height: layout.height };
    const defects = [
      ...boxes.filter((box) => !isIn(box, whole) || !isIn({ x: box.x + box.width, y: box.y + box.height }, whole)),
      ...boxes.filter((box, i) => boxes.slice(0, i).some((other) => overlap(box, other))),
      ...[...layout.cards, ...layout.keys].filter(({ width }) => width < 64),
      ...layout.lanes.flatMap(({ cells }) => cells).filter(({ width }) => width < 48),
    ];
    expect(defects, name).toEqual([]);
    expect(layout.radius, name).toBeGreaterThanOrEqual(12);
  }
});

it("the picture is higher than its room only at its least height", () => {
  for (const { name, room, layout, counts } of layouts(300)) {
    const top = counts.terminals ? (layout.isSide ? 100 : 128) : 62;
    const pitches = layout.isSide ? [25] : [28, layout.footer > 0 ? 48 : 54];
    const isLeast = layout.cards[0]!.height - layout.footer === top && pitches.includes(layout.stair.y);
    expect(layout.height <= room.height + 1 || isLeast, name).toBe(true);
  }
});

it("from a window of 768 px, every log has three entries", () => {
  const wide = [...layouts(600)].filter(({ room }) => room.width >= 736);
  expect(Math.min(...wide.map(({ layout }) => layout.log.columns))).toBe(3);
});

it("a tablet's picture fills its height", () => {
  expect(layoutOf({ width: 788, height: 935 }, { members: 3, clients: 3, keys: 3 }).height).toBe(935);
});

it("the counter's card covers no member", () => {
  for (const { name, layout } of layouts(300)) {
    const members = layout.lanes.flatMap(({ disc, slot }) => [squareAt(disc, 2 * layout.radius), slot]);
    expect(
      members.filter((box) => overlap(box, coverOf(layout).box)),
      name,
    ).toEqual([]);
  }
});

it("nine members fit a slide", () => {
  expect(layoutOf({ width: 974, height: 395 }, { members: 9, clients: 12, keys: 12 }).height).toBeLessThanOrEqual(395);
});

it("every line joins its two ends, and goes through no third disc or cell", () => {
  for (const { name, layout } of layouts(60)) {
    const { lanes, radius, cards, log } = layout;
    const column = log.columns - 1;
    for (const [a, from] of lanes.entries()) {
      const wire = wireOf(layout, cards[a % cards.length]!, a).path;
      expect([isIn(wire[0]!, cards[a % cards.length]!), endOf(wire)], name).toEqual([true, from.disc]);
      const others = lanes.filter((lane) => lane !== from);
      const applied = applyOf(layout, a, column, 0);
      expect(
        others.filter(({ cells }) => crosses(applied, cells[column]!)),
        name,
      ).toEqual([]);
      for (const to of others) {
        const third = others.filter((lane) => lane !== to);
        const link = linkOf(layout, a, lanes.indexOf(to)).path;
        const copy = copyOf(layout, a, lanes.indexOf(to), column, true).path;
        expect(Math.max(distance(link[0]!, from.disc), distance(endOf(link), to.disc)), name).toBeLessThan(radius);
        expect(endOf(copy), name).toEqual(centreOf(to.cells[column]!));
        expect(
          third.filter(({ cells }) => crosses(copy, cells[column]!)),
          name,
        ).toEqual([]);
      }
    }
  }
});

it.each([
  [1360, 558, { isSide: true, slotKind: "large", radius: 42 }, 6],
  [656, 464, { isSide: false, slotKind: "small" }, 3],
  [366, 480, { isPhone: true, slotKind: "edge" }, 3],
])("three members in %i by %i", (width, height, facts, columns) => {
  const layout = layoutOf({ width, height }, { members: 3, clients: 3, keys: 3 });
  expect(layout).toMatchObject({ ...facts, log: { columns } });
  expect(layout.height).toBeLessThanOrEqual(height);
});

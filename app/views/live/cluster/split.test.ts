import { beforeAll, describe, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, MS, type ProcessId } from "../../../../engine/index.ts";
import { REGISTER_ONLY } from "../../../../engine/scenario/registry.ts";
import { createCoordinator } from "../../../../engine/worker/coordinator.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { describeUncommitted } from "../../stage/raft/uncommitted.ts";
import { liveLanes } from "../timeline/live-lanes.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { sidesOf } from "../../../playback/store/sides.ts";
import { closest, layoutRing } from "./geometry.ts";
import { sideModels } from "../../stage/cluster/model.ts";
import { MEMBERS_EN } from "../../stage/cluster/strings.ts";
import { clusterOf } from "../../../shared/view/facts.ts";
import { layoutSplit } from "./split-layout.ts";

const ids = (names: string) => names.split(" ") as ProcessId[];
const [FEW, MANY] = [ids("n1 n5"), ids("n2 n3 n4")];
let view = EMPTY_MIRROR;

beforeAll(async () => {
  await loadLang("en");
  const run = createCoordinator(REGISTER_ONLY, null);
  const moments = [await run.open("run", { seed: 7, config: DEFAULT_CONFIG }, [], null)];
  moments.push(await run.advance("run", 800 * MS, Number.POSITIVE_INFINITY));
  moments.push((await run.dispatch("run", { type: "partition", groups: [MANY, FEW] })).update);
  moments.push(
    (await run.dispatch("run", { type: "write", client: "c1", member: "n5", value: "fig" } as Command)).update,
  );
  moments.push(await run.advance("run", 1_500 * MS, Number.POSITIVE_INFINITY));
  view = moments.reduce((before, { delta }) => applyDelta(before, delta), view);
});

describe("a partition", () => {
  it("has two sides, and the majority side has a quorum", () => {
    expect(sidesOf(view)).toEqual([FEW, MANY]);
    expect(sideModels(clusterOf(view), MEMBERS_EN)).toEqual([
      { ids: FEW, hasQuorum: false, count: 2, label: "2 of 5: no quorum" },
      { ids: MANY, hasQuorum: true, count: 3, label: "3 of 5: quorum" },
    ]);
  });
  it("does not exist while one link still works in one direction", () => {
    expect(sidesOf({ ...view, cuts: new Set([...view.cuts].slice(1)) })).toEqual([]);
  });
  it("leaves the minority with an entry that will never commit", () => {
    expect(describeUncommitted(languageOf("en"), view, [2])).toMatch(/^“fig” is on 2 of 5, and will never commit/);
  });
  it("is marked in the lanes of the minority, whose leader stays beside the new one", () => {
    const lanes = liveLanes(view, view.at, languageOf("en"));
    expect(
      Object.fromEntries(
        lanes.map(({ name, bands }) => [
          name,
          bands.filter(({ kind }) => /leader|partitioned/.test(kind)).map(({ label }) => label),
        ]),
      ),
    ).toEqual({
      writes: [],
      n1: ["partitioned"],
      n2: ["n2 leads term 2"],
      n3: [],
      n4: [],
      n5: ["partitioned", "n5 leads term 1", "lost quorum"],
    });
  });
  it.each([[[2, 3]], [[3, 3, 3]], [[1, 8]], [[1, 1, 1, 2]]])("keeps the members of sides %j apart", (sizes) => {
    const sides = sizes.map((size, side) => Array.from({ length: size }, (_, i) => `n${side}${i}`));
    const { grounds, places, disc } = layoutSplit(
      layoutRing(sides.flat(), [], { width: 400, height: 320, scale: 1 }),
      sides,
    );
    expect(grounds.map((ground) => ground.ids)).toEqual(sides);
    expect(closest([...places.values()])).toBeGreaterThan(2 * disc + 16);
  });
  it.each([
    [860, 500, 9],
    [320, 340, 5],
  ])("places every member inside its side's area, at %i by %i with up to %i members", (width, height, most) => {
    for (let count = 2; count <= most; count += 1)
      for (let few = 1; few <= count / 2; few += 1) {
        const all = Array.from({ length: count }, (_, i) => `n${i + 1}`);
        const { grounds, places, disc } = layoutSplit(layoutRing(all, ["c1"], { width, height, scale: 1 }), [
          all.slice(0, few),
          all.slice(few),
        ]);
        const inside = grounds.flatMap((ground) =>
          ground.ids.filter((id) => {
            const { x = 0, y = 0 } = places.get(id) ?? {};
            return (
              Math.min(x - ground.x, ground.x + ground.width - x, y - ground.y, ground.y + ground.height - y) > disc
            );
          }),
        );
        expect(inside).toEqual(all);
      }
  });
});

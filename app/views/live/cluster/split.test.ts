import { beforeAll, describe, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, MS, type ProcessId } from "../../../../engine/index.ts";
import { REGISTER_ONLY } from "../../../../engine/run/registry.ts";
import { createCoordinator } from "../../../../engine/worker/coordinator.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { describeUncommitted } from "../../stage/raft/uncommitted.ts";
import { liveLanes } from "../timeline/live-lanes.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { sidesOf } from "../../../playback/store/sides.ts";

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
  it("has two sides", () => {
    expect(sidesOf(view)).toEqual([FEW, MANY]);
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
      n5: ["partitioned", "n5 leads term 1", "n5 leads without quorum"],
    });
  });
});

import { describe, expect, it } from "vitest";
import { type Command, DEFAULT_CONFIG, HOLDS_SHOWN, SECOND, SPANS_KEPT } from "../../../../engine/index.ts";
import { Run } from "../../../../engine/run/run.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { labView } from "../../../playback/store/testing.ts";
import { markAt } from "../../stage/timeline/bands.ts";
import { hasSameLanes, keptSince, liveLanes } from "./live-lanes.ts";
import { spanFor, thinned, ticksFor } from "./scale.ts";

await loadLang("en");
const EN = languageOf("en");

describe("the axis", () => {
  it("rounds its span up to a round duration, and keeps it between those steps", () => {
    expect([0, 1.9, 2.1, 48].map((head) => spanFor(head * SECOND) / SECOND)).toEqual([2, 2, 5, 50]);
  });
  it("has round tick values that fit", () => {
    expect(ticksFor(2 * SECOND, 900, 90)).toHaveLength(11);
    expect(ticksFor(10 * SECOND, 400, 90).at(-1)).toBe(10 * SECOND);
  });
  it("draws many short bands as a few", () => {
    const many = Array.from({ length: 100 }, (_, i) => markAt("leader", i * 100));
    expect(thinned(many, (at) => at / 10_000, 2_000)).toEqual({ bands: [many[49], many[99]], stripes: [] });
  });
  it("turns the narrow bands of a dense lane into stripes, but keeps its faults and its wide bands", () => {
    const narrow = Array.from({ length: 100 }, (_, i) => markAt("holder", i * 3));
    const kept = [markAt("failure", 50), { ...markAt("holder", 300), to: 400 }];
    expect(thinned([...narrow, ...kept], (at) => at, 800)).toEqual({ bands: kept, stripes: narrow });
  });
});

describe("the lanes", () => {
  /** Runs one command each second, and lists the bands of each lane that match the pattern. */
  async function bandsAfter(pattern: RegExp, ...commands: object[]) {
    const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
    for (const [i, command] of [...commands, null].entries()) {
      await run.advance((i + 1) * SECOND);
      if (command !== null) run.command(command as Command);
    }
    const view = applyDelta(EMPTY_MIRROR, run.keyframe());
    const seconds = (at: number) => Math.round(at / SECOND);
    return liveLanes(view, view.at, EN).flatMap(({ name, bands }) =>
      bands.flatMap(({ label, from, to }) =>
        pattern.test(label) ? `${name}: ${label} ${seconds(from)}-${seconds(to)}` : [],
      ),
    );
  }

  it.each([
    [SPANS_KEPT - 1, HOLDS_SHOWN - 1, HOLDS_SHOWN - 1, 0],
    [SPANS_KEPT, 0, 0, 10],
    [SPANS_KEPT, HOLDS_SHOWN, 0, 20],
    [0, HOLDS_SHOWN, HOLDS_SHOWN, 30],
  ])("with %i closed spans, %i holds and %i beliefs are complete from %i on", (closed, held, believed, expected) => {
    const listOf = (length: number, first: number) =>
      Array.from({ length }, (_, i) => ({ from: first + i, to: first + i }));
    const spans = new Map([{ from: 0, to: null }, ...listOf(closed, 10)].entries());
    const lab = labView({ held: listOf(held, 20), believed: listOf(believed, 30) } as never);
    expect(keptSince({ ...EMPTY_MIRROR, spans, lab } as never)).toBe(expected);
  });

  it("are built again after a fault, but not after heartbeats", async () => {
    const run = new Run({ seed: 7, config: DEFAULT_CONFIG });
    await run.advance(SECOND);
    const before = applyDelta(EMPTY_MIRROR, run.keyframe());
    await run.advance(2 * SECOND);
    expect(hasSameLanes(before, applyDelta(before, run.keyframe()))).toBe(true);
    run.command({ type: "pause", process: "n1" } as Command);
    await run.advance(2 * SECOND);
    const after = applyDelta(before, run.keyframe());
    expect(hasSameLanes(before, after)).toBe(false);
    // In a long run, the fault waits until the playhead has moved by a pixel.
    expect(hasSameLanes({ ...before, at: 3_000 * SECOND }, { ...after, at: 3_001 * SECOND })).toBe(true);
    expect(hasSameLanes({ ...before, at: 3_000 * SECOND }, { ...after, at: 3_010 * SECOND })).toBe(false);
  });
  it("show an ongoing leadership up to the current time", async () => {
    expect(await bandsAfter(/leads/)).toEqual(["n5: n5 leads term 1 0-1"]);
  });
  it("end a pause at a crash, and the crash at the restart", async () => {
    const commands = ["pause", "crash", "restart"].map((type) => ({ type, process: "n1" }));
    expect(await bandsAfter(/paused|crashed/, ...commands)).toEqual(["n1: paused 1-2", "n1: crashed 2-3"]);
  });
  it("mark every side without a quorum until the partition heals", async () => {
    const groups = [["n1", "n2"], ["n3", "n4"], ["n5"]];
    expect(await bandsAfter(/partitioned|isolated/, { type: "partition", groups }, { type: "heal" })).toEqual([
      ...["n1", "n2", "n3", "n4"].map((id) => `${id}: partitioned 1-2`),
      "n5: isolated 1-2",
    ]);
  });
  it("have a network lane only for faults that no process shows", async () => {
    const commands = [
      { type: "crash", process: "n1" },
      { type: "cut", links: [{ from: "n2", to: "n3" }] },
    ];
    expect(await bandsAfter(/crashed|cut/, ...commands)).toEqual(["n1: crashed 1-3", "network: n2 → n3 cut 2-3"]);
  });
});

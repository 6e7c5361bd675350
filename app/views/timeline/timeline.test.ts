import { describe, expect, it } from "vitest";
import { type Note, type ProcessId, SECOND } from "../../../engine/index.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { EMPTY_MIRROR } from "../../playback/store/mirror.ts";
import { clusterLane, faultBands, networkLanes } from "./live-lanes.ts";
import { onePerPixel, spanFor, ticksFor } from "./scale.ts";

await loadLang("en");
const EN = languageOf("en");
const N1 = "n1" as ProcessId;

describe("the axis", () => {
  it("rounds its span up to a round duration, and keeps it between those steps", () => {
    expect([0, 1.9, 2.1, 48].map((head) => spanFor(head * SECOND) / SECOND)).toEqual([2, 2, 5, 50]);
  });
  it("has round tick values that fit", () => {
    expect(ticksFor(2 * SECOND, 900, 90)).toHaveLength(11);
    expect(ticksFor(10 * SECOND, 400, 90).at(-1)).toBe(10 * SECOND);
  });
  it("draws many short bands as a few", () => {
    const many = Array.from({ length: 100 }, (_, i) => ({ kind: "leads", from: i * 100, to: i * 100 + 90 }));
    expect(onePerPixel(many, (at) => at / 10_000)).toHaveLength(2);
  });
});

describe("the lanes", () => {
  const withFaults = (...notes: [what: string, process: string | null, figures?: Note["figures"]][]) => ({
    ...EMPTY_MIRROR,
    faults: notes.map(
      ([what, process, figures = {}], i): Note => ({
        event: i,
        at: i + 1,
        what,
        process: process as ProcessId,
        means: "harm",
        figures,
      }),
    ),
  });
  const spans = (run: typeof EMPTY_MIRROR) =>
    faultBands(run, N1, 10, EN).map(({ label, from, to }) => `${label} ${from}-${to}`);

  it("show an ongoing leadership up to the current time", () => {
    const leaderships = [
      { leader: N1, term: 1, from: 0, to: 1 },
      { leader: N1, term: 2, from: 2, to: null },
    ];
    expect(clusterLane({ ...EMPTY_MIRROR, leaderships }, 5, EN).bands).toMatchObject([
      { to: 1 },
      { to: 5, label: "n1 leads term 2" },
    ]);
  });
  it("end a pause at a crash, and the crash at the restart", () => {
    const run = withFaults(["paused", "n1"], ["crashed", "n1"], ["crashed", "n2"], ["restarted", "n1"]);
    expect(spans(run)).toEqual(["paused 1-2", "crashed 2-4"]);
  });
  it("mark every side without a majority until the partition heals", () => {
    const run = withFaults(
      ["partitioned", null, { groups: "n1 n2 | n3 n4 | n5" }],
      ["healed", null],
      ["partitioned", null, { groups: "n1 n2 | n3" }],
    );
    expect(spans(run)).toEqual(["partitioned 1-2"]);
  });
  it("have a network lane only for faults that no process shows", () => {
    expect(networkLanes(withFaults(["crashed", "n1"]), 10, EN)).toEqual([]);
    expect(networkLanes(withFaults(["cut", null, { from: "n1", to: "n2" }]), 10, EN)).toMatchObject([
      { bands: [{ label: "n1 → n2 cut" }] },
    ]);
  });
});

import { expect, it } from "vitest";
import { type LabView, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { labClientView, labView } from "../../../playback/store/testing.ts";
import { lockSummarySelector, summaryOf } from "./summary.ts";

/** A lab in which `holder` holds, and knows it or not; null: nobody does. */
function lab(holder: string | null, knows = true): LabView {
  const hold = { client: holder as ProcessId, identity: "k", token: "1", from: 0, to: null, event: 1 };
  return labView({
    clients: ["c1", "c2"].map((id) =>
      labClientView(id, { standing: id === holder ? (knows ? "holder" : "unaware") : "waiting" }),
    ),
    held: holder === null ? [] : [hold],
  });
}

const state = (at: number, shown: LabView, playing = true) =>
  ({ view: { ...EMPTY_MIRROR, at, lab: shown }, playing, speed: 1 }) as const;

it("while time runs, a lock that changes hands goes from one holder to the next", () => {
  const say = lockSummarySelector();
  expect(say(state(0, lab("c1")))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(10_000, lab(null)))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(20_000, lab("c2", false)))?.verdict).toMatchObject({ is: "holder", id: "c1" });
  expect(say(state(30_000, lab("c2")))?.verdict).toMatchObject({ is: "holder", id: "c2" });
});

it("reports only lasting states during playback, and every state when stepping", () => {
  const say = lockSummarySelector();
  say(state(0, lab("c1")));
  say(state(10_000, lab(null)));
  expect(say(state(400_000, lab(null)))?.verdict).toEqual({ is: "free" });
  expect(say(state(400_010, lab("c2", false), false))?.verdict).toMatchObject({ is: "unaware", id: "c2" });
});

it.each([
  [1, 299_999, "holder"],
  [1, 300_000, "releasing"],
  [10, 2_999_999, "holder"],
  ["max", 2_999_999, "holder"],
  ["max", 3_000_000, "releasing"],
  ["auto", 0, "releasing"],
  [1, -1, "releasing"],
] as const)("at speed %s, %i µs after a release began, the verdict is %s", (speed, lasted, is) => {
  const say = lockSummarySelector();
  const releasing = labView({ clients: [labClientView("c1", { standing: "releasing" })] });
  say(state(0, lab("c1")));
  say({ ...state(10, releasing), speed });
  expect(say({ ...state(10 + lasted, releasing), speed })?.verdict.is).toBe(is);
});

const write = (event: number, client: string, fate: string, value?: number) => ({
  event,
  client,
  fate,
  at: event * SECOND,
  count: value && { value },
});
const WRITES = [write(1, "c2", "accepted", 4), write(2, "c3", "refused", 9), write(3, "c1", "stale", 3)];
const OVERLAP = { to: 3 * SECOND };
const DAMAGE = { staleWriter: "c1", lost: 2, overlap: OVERLAP, overwritten: { wrote: 3, client: "c2", value: 4 } };

it.each([
  ["stays in a run with an end", false, 60, WRITES, DAMAGE],
  ["stays for 6 s in an endless run", true, 9, WRITES, DAMAGE],
  ["then goes", true, 9.1, WRITES, { staleWriter: null, lost: 0, overlap: null, overwritten: null }],
  [
    "has no values for a file",
    false,
    9,
    [write(1, "c2", "accepted"), write(3, "c1", "stale")],
    { ...DAMAGE, overwritten: null },
  ],
  ["needs no stale write in a run with an end", false, 9, [], { staleWriter: null, lost: 2 }],
])("damage %s", (_, isEndless, seconds, writes, expected) => {
  const view = labView({ isEndless, overlaps: [OVERLAP], resource: { writes, lostUpdates: 2, refused: 1 } } as never);
  expect(summaryOf(view, seconds * SECOND)).toMatchObject({ ...expected, refused: 1 });
});

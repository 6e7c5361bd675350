import { expect, it } from "vitest";
import { SECOND } from "../../../../engine/index.ts";
import { labView } from "../../../playback/store/testing.ts";
import { summaryOf } from "./summary.ts";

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

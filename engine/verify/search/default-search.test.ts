import { expect, it } from "vitest";
import { withClients } from "../../labs/form.ts";
import { defaultLab, recordedCells, withRecorded } from "./default-search.ts";
import { RECORDED_CARDS } from "./recorded-cards.ts";
import type { PlacedCell } from "./report-card.ts";

const LAB = defaultLab("etcd-fair-published");
const verdictsOf = (cells: readonly PlacedCell[]) => cells.map(({ verdict }) => verdict);

it.each(Object.entries(RECORDED_CARDS))("%s shows its own recording", (id, { verdicts, unfenced = verdicts }) => {
  expect(verdictsOf(recordedCells(1, defaultLab(id)))).toEqual(Object.values(verdicts).flat());
  expect(verdictsOf(recordedCells(1, defaultLab(id, "off")))).toEqual(Object.values(unfenced).flat());
});

it.each([
  ["another seed", 2, LAB],
  ["another TTL", 1, { ...LAB, params: { ...LAB.params, ttl: 2_000_000 } }],
  ["a client's own TTL", 1, { ...LAB, clients: LAB.clients.map((client) => ({ ...client, params: { ttl: 1 } })) }],
  ["a fourth client", 1, withClients(LAB, 4)],
  ["fenced writes only", 1, defaultLab("etcd-fair-published", "writes")],
  ["a user's program", 1, { ...LAB, system: "own-etcd" as const, variant: "own" }],
])("a search with %s has no recording", (_, seed, lab) => {
  expect(recordedCells(seed, lab)).toEqual([]);
});

it("a verdict of the search replaces the recorded one, even if they differ", () => {
  const recorded = recordedCells(1, LAB);
  const searched = [
    { row: "none", property: "overlap", verdict: "held" },
    { row: "crash", property: "overlap", verdict: "pending" },
  ] as PlacedCell[];
  expect(withRecorded([], recorded)).toHaveLength(24);
  expect(withRecorded(searched, [])).toEqual(searched);
  expect(withRecorded(searched, recorded)).toEqual([
    searched[0],
    expect.objectContaining({ row: "crash", property: "overlap", verdict: "violated", isRecorded: true }),
  ]);
});

it("a lab that spells out its defaults is unchanged", () => {
  const clients = LAB.clients.map((client) => ({ ...client, params: {} }));
  expect(recordedCells(1, { ...LAB, clients, params: { ...LAB.params, again: false } })).toHaveLength(24);
});

it("a recorded exception qualifies only its row's progress", () => {
  const throwing = recordedCells(1, defaultLab("etcd-txn-published")).filter(({ throws }) => throws);
  expect(throwing.map(({ row, property }) => `${row} ${property}`)).toEqual([
    "pause no-progress",
    "partition no-progress",
    "delayed-request no-progress",
  ]);
});

import { expect, it } from "vitest";
import type { ProcessId } from "../../../bus/command.ts";
import type { AnyEvent } from "../../../bus/events.ts";
import { EntryStages, NO_STAGES } from "./entry-stages.ts";

const leads = (term: number) => ({ type: "role-changed", role: "leader", term });
const appends = (term: number, index: number) => ({ type: "entries-shown", entries: [{ term, index }] });

/** n1 leads term 1, and is cut off. n2 then leads term 2, and applies its entries at the indexes 1 and 2. */
function stagesAfter(...events: readonly (readonly [string, object])[]) {
  const stages = new EntryStages(NO_STAGES, (_, place) => ({ ...place, client: null, owner: null, isWatched: false }));
  const before = [leads(2), appends(2, 1), appends(2, 2), { type: "applied", to: 2 }].map(
    (one) => ["n2", one] as const,
  );
  for (const [member, event] of [["n1", leads(1)] as const, ...before, ...events])
    stages.add(member as ProcessId, event as AnyEvent);
  return stages.kept.all().map(({ term, index, stage }) => `${term}/${index} ${stage}`);
}

it("a deposed leader's entry is lost from the start, even at an index that is already applied", () => {
  expect(stagesAfter(["n1", appends(1, 1)])).toEqual(["2/1 applied", "2/2 applied", "1/1 lost"]);
});

it.each([
  { type: "role-changed", role: "follower", term: 2 },
  { type: "recovered", entries: [] },
])("after $type, an old entry that a former leader appends is no proposal", (event) => {
  expect(stagesAfter(["n1", event], ["n1", appends(1, 1)])).toEqual(["2/1 applied", "2/2 applied"]);
});

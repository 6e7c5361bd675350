import { expect, it } from "vitest";
import { NestedWriter } from "../../../../base/nested-writer.ts";
import { type ByteSequence, flatten, isSpliced } from "../../../../base/spliced-bytes.ts";
import { CompactionRequest } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import { deleteOf, EtcdStateFixture, putOf } from "../testing.ts";

const KEYS = 700;
const VALUE = "x".repeat(100);

/** Two members that apply each put in turn, as in a cluster. The second may get another value for one key. */
function members(divergesAt = -1): readonly [EtcdStateFixture, EtcdStateFixture] {
  const [a, b] = [new EtcdStateFixture(), new EtcdStateFixture()];
  for (let i = 0; i < KEYS; i += 1) {
    a.apply({ put: putOf(`k${i}`, VALUE) });
    b.apply({ put: putOf(`k${i}`, i === divergesAt ? "other" : VALUE) });
  }
  return [a, b];
}

function snapshotOf({ state }: EtcdStateFixture): ByteSequence {
  const out = new NestedWriter(256, { splicing: true });
  state.writeSnapshot(out);
  return out.takeSequence();
}

function expectRestores(member: EtcdStateFixture): void {
  const { state } = new EtcdStateFixture();
  state.restore(flatten(snapshotOf(member)));
  expect(state.mvcc.changesFrom(0)).toEqual(member.state.mvcc.changesFrom(0));
}

it("the members' snapshots share one copy of small keys", () => {
  const chunks = members()
    .map(snapshotOf)
    .flatMap((snapshot) => (isSpliced(snapshot) ? snapshot.splices.map(({ chunk }) => chunk) : []));
  expect(chunks.reduce((sum, { length }) => sum + length, 0)).toBeGreaterThan(2 * KEYS * VALUE.length);
  expect(new Set(chunks).size).toBe(chunks.length / 2);
});

it("a member that diverges keeps its own value, in its store and in its snapshot", () => {
  const both = members(300);
  expect(both.map(({ state }) => state.mvcc.get("k300")?.value)).toEqual([VALUE, "other"]);
  both.forEach(expectRestores);
});

it("a snapshot includes the writes and compactions since the previous one", () => {
  const [member] = members();
  expectRestores(member);
  member.apply({ put: putOf("k300", "new") });
  member.apply({ deleteRange: deleteOf("k10") });
  expectRestores(member);
  member.apply({ compaction: create(CompactionRequest, { revision: member.state.mvcc.revision }) });
  expect(member.state.mvcc.changeCount).toBe(KEYS);
  member.apply({ put: putOf("large", "x".repeat(5_000)) });
  expectRestores(member);
});

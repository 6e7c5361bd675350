import { describe, expect, it } from "vitest";
import * as m from "../core/api/messages.ts";
import { create } from "../core/api/proto.ts";
import { EMPTY_STORE, ETCD_MODEL, eventsOf, type StoreInput, type StoreState } from "./model.ts";
import { watchViolations, type WatchGuarantee, type WatchResponseSeen } from "./watch-guarantees.ts";

const put = (key: string, value: string): StoreInput => ({
  method: "KV/Put",
  body: create(m.PutRequest, { key, value }),
});
const two: StoreInput = {
  method: "KV/Txn",
  body: {
    compare: [],
    success: ["a", "b"].map((key) => create(m.RequestOp, { requestPut: create(m.PutRequest, { key, value: "t" }) })),
    failure: [],
  },
};

/** Revisions 2: a=1, 3: a=2, 4: a=t and b=t, 5: a deleted, 6: a=3. */
const last: StoreState = [
  put("a", "1"),
  put("a", "2"),
  two,
  { method: "KV/DeleteRange", body: create(m.DeleteRangeRequest, { key: "a" }) } as const,
  put("a", "3"),
].reduce<StoreState>((state, input) => ETCD_MODEL.step(state, input, null) ?? state, EMPTY_STORE);

const [a1, a2, a4, b4, gone, a6] = eventsOf(last) as [m.Event, m.Event, m.Event, m.Event, m.Event, m.Event];

const responseAt = (revision: number, ...events: m.Event[]): WatchResponseSeen => ({
  header: create(m.ResponseHeader, { revision }),
  events,
});

function broken(
  responses: readonly WatchResponseSeen[],
  given: Partial<m.WatchCreateRequest> = {},
): readonly WatchGuarantee[] {
  const request = create(m.WatchCreateRequest, { key: "a", rangeEnd: "c", startRevision: 2, ...given });
  const watch = { client: "c1", request, from: request.startRevision, responses };
  return [...new Set(watchViolations(last, [watch]).map(({ guarantee }) => guarantee))];
}

describe("watch guarantees", () => {
  it("all hold when every event arrives once and in order", () => {
    expect(
      broken([responseAt(3, a1, a2), responseAt(4, a4, b4), responseAt(4), responseAt(6, gone, a6), responseAt(6)]),
    ).toEqual([]);
  });

  it("filter: an event of another key, or of a kind that was filtered out", () => {
    expect(broken([responseAt(4, b4)], { key: "a", rangeEnd: "", startRevision: 4 })).toContain("filter");
    expect(broken([responseAt(5, gone)], { filters: ["NODELETE"], startRevision: 5 })).toContain("filter");
  });

  it("ordered: a revision that is older than one seen", () => {
    expect(broken([responseAt(3, a2), responseAt(2, a1)])).toContain("ordered");
  });

  it("unique: an event that comes twice", () => {
    expect(broken([responseAt(2, a1), responseAt(3, a2), responseAt(3, a2)])).toContain("unique");
  });

  it("atomic: a revision that is split over two responses", () => {
    expect(broken([responseAt(4, a4), responseAt(4, b4)], { startRevision: 4 })).toEqual(["atomic"]);
  });

  it("bookmarkable: an event at or below a notified progress revision, or progress that decreases", () => {
    expect(broken([responseAt(3), responseAt(3, a1, a2)])).toContain("bookmarkable");
    expect(broken([responseAt(3, a1, a2), responseAt(3), responseAt(2)])).toEqual(["bookmarkable"]);
    expect(broken([responseAt(3, a1, a2), responseAt(2)])).toEqual(["bookmarkable"]);
  });

  it("resumable: the first event is not the first one at or after the start revision", () => {
    expect(broken([responseAt(3, a2)])).toEqual(["resumable"]);
    expect(broken([responseAt(6)])).toEqual(["resumable"]);
  });

  it("reliable: an event between the first and the last is missing", () => {
    expect(broken([responseAt(2, a1), responseAt(4, a4, b4)])).toEqual(["reliable"]);
    expect(broken([responseAt(2, a1), responseAt(3)])).toEqual(["reliable"]);
  });

  it("prev-kv: a wrong previous value", () => {
    expect(broken([responseAt(2, a1), responseAt(3, { ...a2, prevKv: a6.kv })])).toEqual(["prev-kv"]);
    expect(broken([responseAt(2, a1), responseAt(3, { ...a2, prevKv: null })])).toEqual([]);
  });

  it("is-create: version 1 for a key that already existed", () => {
    const wrong = { ...a2, kv: a2.kv === null ? null : { ...a2.kv, version: 1 } };
    expect(broken([responseAt(2, a1), responseAt(3, wrong)])).toEqual(["is-create"]);
  });
});

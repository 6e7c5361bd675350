/** Requests, their log entries and their notes, from hand-built events. */
import { describe, expect, it } from "vitest";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { Note } from "../../../trace/view.ts";
import type { AccountWriter } from "../../contract/fold.ts";
import { KeyValue, type TxnRequest } from "../core/api/messages.ts";
import type { UnaryMethod } from "../core/api/methods.ts";
import { create } from "../core/api/proto.ts";
import { callId } from "../core/member/core.ts";
import { callLabel } from "../core/member/requests.ts";
import { compareOf, deleteOf, lease, op, putOf, rangeOf, txnOf } from "../core/testing.ts";
import { KEYS_SHOWN } from "../view.ts";
import { EtcdFold } from "./fold.ts";
import { listed } from "./testing.ts";

/** A fold in which `client` sends requests to the only member. The console is c1. */
function start(client = "c1") {
  const fold = new EtcdFold("c1" as ProcessId, null);
  const notes: Note[] = [];
  let call = 0;
  let revision = 1;
  const add = (process: string, event: object) => fold.add({ id: call, at: call, process, event } as TraceEvent);
  const send = (from: string, to: string, frame: object) => {
    const segment = { part: "data", connection: "x", data: { ...frame, call } };
    add(from, { type: "sent", message: call, to, lost: null, segment });
  };
  const id = () => callId("x", call);
  const append = (label: string, request: string | null) =>
    add("n1", { type: "entries-shown", entries: [{ term: 1, index: call, label, request }] });
  fold.attach({ isComplete: false, note: (note: Note) => notes.push(note) } as unknown as AccountWriter);
  return {
    notes,
    request: () => listed(fold.keyframe()).requests.at(-1),
    entry: () => listed(fold.keyframe()).entries.at(-1),
    append,
    propose: (method: UnaryMethod, body: object) => {
      call += 1;
      send(client, "n1", { type: "call", method, body });
      add("n1", { type: "etcd-proposed", call: id(), key: id(), forwarded: false });
      append(callLabel(method, body), id());
    },
    /** @param keys those that start with "-" are deleted, and the others are put with the value "v" */
    apply: (keys: readonly string[], leases: object = {}) => {
      if (keys.length > 0) revision += 1;
      const changes = keys.map((key, sub) => {
        const fields = { value: "v", createRevision: revision, modRevision: revision, version: 1 };
        const kv = create(KeyValue, { key: key.replace("-", ""), ...fields });
        return { main: revision, sub, tombstone: key.startsWith("-"), kv };
      });
      const effects = { revision, changes, granted: null, ended: null, compacted: null, ...leases };
      add("n1", { type: "etcd-applied", key: id(), index: call, ...effects });
    },
    answer: (body: object = {}) => {
      add("n1", { type: "etcd-answered", call: id(), revision, error: null });
      send("n1", client, { type: "answer", body: { header: { revision }, responses: [], ...body } });
    },
    cancel: () => send(client, "n1", { type: "cancel" }),
  };
}

const LEASED = { lease: lease(255) };
const txn = (given: Partial<TxnRequest>): [UnaryMethod, object] => ["KV/Txn", txnOf(given)];

describe("a proposed request", () => {
  it.each<[string, [UnaryMethod, object], "put" | "delete", string, string | null]>([
    ["a put", ["KV/Put", putOf("a")], "put", "a", null],
    ["a leased put", ["KV/Put", putOf("a", "", LEASED)], "put", "a", "ff"],
    ["a delete", ["KV/DeleteRange", deleteOf("a")], "delete", "a", null],
    ["a delete by prefix", ["KV/DeleteRange", deleteOf("a", "b")], "delete", "a*", null],
    ["a put after a read", txn({ success: [op.get("r"), op.put("a", "", LEASED)] }), "put", "a", "ff"],
    ["a delete after a read", txn({ success: [op.get("r"), op.del("a", "c")] }), "delete", "[a, c)", null],
    ["a write in the failure branch", txn({ success: [op.get("r")], failure: [op.del("a")] }), "delete", "a", null],
    ["a write in each branch", txn({ success: [op.put("a")], failure: [op.del("b")] }), "put", "a", null],
  ])("and its entry name the first write: %s", (_, [method, body], action, key, leaseId) => {
    const { propose, request, entry } = start();
    const isTxn = method === "KV/Txn";
    propose(method, body);
    expect(request()?.target).toEqual({ action, key, lease: leaseId });
    expect(entry()).toMatchObject({ action, keys: [key], lease: leaseId });
    expect([request()?.txn !== undefined, entry()?.isTxn === true]).toEqual([isTxn, isTxn]);
  });

  it.each<[UnaryMethod, object]>([["KV/Range", rangeOf("a")], txn({ success: [op.get("a")] })])(
    "has no target if it only reads: %s",
    (method, body) => {
      const { propose, request } = start();
      propose(method, body);
      expect(request()).not.toHaveProperty("target");
    },
  );

  it.each([
    ["txn del a", "delete"],
    ["txn put a", "put"],
  ])("that is no longer tracked is known by its entry's label: %s", (label, action) => {
    const { append, entry } = start();
    append(label, null);
    expect(entry()).toMatchObject({ action, isTxn: true });
  });

  it.each([
    ["before", false, true],
    ["after", true, undefined],
  ])("is cancelled only while it is pending: its client gives up %s the response", (_, isAnswered, isCancelled) => {
    const { propose, answer, cancel, request, notes } = start();
    propose("KV/Put", putOf("a"));
    if (isAnswered) answer();
    cancel();
    expect(request()?.isCancelled).toBe(isCancelled);
    expect(notes.at(-1)?.what).toBe(isAnswered ? "call-told" : "call-given-up");
  });

  it.each([
    ["c1", ["call-sent", "call-proposed"]],
    ["t2", ["call-sent", "call-proposed"]],
    ["c2", []],
  ])("is notable only if a terminal sent it: %s", (client, expected) => {
    const { propose, notes } = start(client);
    propose("KV/Put", putOf("a"));
    expect(notes.map(({ what }) => what)).toEqual(expected);
  });
});

describe("an applied entry", () => {
  it.each<[string[], object, string, string[], object | undefined]>([
    [["-a", "b", "c"], {}, "put", ["b", "c", "a"], { put: 2, deleted: 1 }],
    [["-a", "-b"], {}, "delete", ["a", "b"], { put: 0, deleted: 2 }],
    [[], {}, "put", ["k"], { put: 0, deleted: 0 }],
    [[], { granted: { lease: lease(1), ttl: 5 } }, "put", ["k"], undefined],
    [["-a"], { ended: lease(1) }, "put", ["a"], undefined],
  ])("lists puts first, and counts them unless a lease changed: %j %j", (changes, leases, action, keys, counts) => {
    const { propose, apply, entry } = start();
    propose(...txn({ success: [op.put("k")] }));
    apply(changes, leases);
    expect(entry()).toMatchObject({ stage: "applied", action, keys });
    expect(entry()?.counts).toEqual(counts);
  });

  it("limits its puts and its deletes separately, and counts all of them", () => {
    const { propose, apply, entry } = start();
    const puts = Array.from({ length: KEYS_SHOWN + 1 }, (_, i) => `k${i}`);
    propose(...txn({}));
    apply([...puts, "-a"]);
    expect(entry()).toMatchObject({ keys: [...puts.slice(0, -1), "a"], counts: { put: puts.length, deleted: 1 } });
  });
});

describe("a transaction's response, after k was put at revision 2", () => {
  function answered(key: string, compare: object, succeeded: boolean) {
    const { propose, apply, answer, request, notes } = start();
    propose("KV/Put", putOf("k", "v"));
    apply(["k"]);
    propose(...txn({ compare: [compareOf(key, { result: "EQUAL", ...compare })] }));
    apply([]);
    answer({ succeeded });
    return { request: request(), note: notes.at(-1) };
  }

  it.each([
    ["k", { target: "VALUE", value: "w" }, { comparison: 'value("k") = "w"', field: "value", actual: '"v"' }],
    ["k", { target: "MOD", modRevision: 1 }, { comparison: 'mod_revision("k") = 1', actual: "2" }],
    ["absent", { target: "VALUE", value: "w" }, { comparison: 'value("absent") = "w"', actual: null }],
    ["k", { target: "MOD", modRevision: 1, rangeEnd: "l" }, {}],
  ])("is noted with the false comparison of %s: %j", (key, compare, figures) => {
    const { request, note } = answered(key, compare, false);
    expect(request?.otherwise).toBe(true);
    expect(note).toMatchObject({ what: "call-told-else", figures: { member: "n1", ...figures } });
  });

  it("keeps the true comparison, and gets the ordinary note", () => {
    const { request, note } = answered("k", { target: "MOD", modRevision: 2 }, true);
    expect(request).not.toHaveProperty("otherwise");
    expect(request?.txn?.decidedBy).toMatchObject({ key: "k", actual: "2" });
    expect(note?.what).toBe("call-told");
  });
});

import { describe, expect, it } from "vitest";
import {
  clientName,
  type LabClientView,
  type LabView,
  type ProcessId,
  type QueuePlace,
} from "../../../engine/index.ts";
import { rowsOf, verdictOf, waitersOf } from "./lock-facts.ts";
import { labClientView, labView } from "../../playback/store/testing.ts";

const place = (identity: string, owner: string, watches: string | null = null): QueuePlace => ({
  identity,
  client: owner as ProcessId,
  order: 1,
  watches,
  expiresAt: null,
  renewedAt: null,
  span: null,
});
const lab = (clients: readonly LabClientView[], queue: readonly QueuePlace[]): LabView =>
  labView({
    clients,
    queue,
    held: queue
      .slice(0, 1)
      .map(({ client: id, identity }) => ({ client: id, identity, token: "1", from: 0, to: null, event: 1 })),
  });

describe("the rows of a lock", () => {
  const summary = (view: LabView) =>
    rowsOf(view).map(({ client, place, holds }) => [client?.id, place?.identity, holds]);

  it("list a stale holder first, then the queue, then the other clients", () => {
    const clients = [labClientView("c1"), labClientView("c2"), labClientView("c3", { standing: "stale-holder" })];
    expect(summary(lab(clients, [place("b", "c2")]))).toEqual([
      ["c3", undefined, false],
      ["c2", "b", true],
      ["c1", undefined, false],
    ]);
  });

  it("name the client whose entry a waiter watches", () => {
    const rows = rowsOf(lab([labClientView("c1"), labClientView("c2")], [place("a", "c1"), place("b", "c2", "a")]));
    expect(rows.map(({ watches }) => watches)).toEqual([null, "c1"]);
  });

  it("have one row for an abandoned entry and one for its client", () => {
    expect(summary(lab([labClientView("c1")], [{ ...place("a", "c1"), remark: "orphaned" }]))).toEqual([
      ["c1", "a", true],
      ["c1", undefined, false],
    ]);
  });

  it("an unchanged row keeps its identity when its position changes", () => {
    const [a, b] = [labClientView("c1"), labClientView("c2")];
    const before = rowsOf(lab([a, b], [place("a", "c1"), place("b", "c2")]));
    const same = rowsOf(lab([a, b], [place("a", "c1"), place("b", "c2")]));
    expect(same).toBe(before);
    const moved = rowsOf(lab([a, b, labClientView("c3")], [place("z", "c3"), place("a", "c1"), place("b", "c2")]));
    expect(moved[2]).toBe(before[1]);
  });

  it("rows are cached separately for each simulation, whatever the order of calls", () => {
    const [one, other] = [
      lab([labClientView("c1")], [place("a", "c1")]),
      lab([labClientView("c2")], [place("b", "c2")]),
    ];
    const rows = rowsOf(one);
    expect(rowsOf(other)).not.toBe(rows);
    expect(rowsOf(one)).toBe(rows);
  });

  it("client letters continue after Z", () => {
    expect(["c1", "c26", "c27", "c50"].map((id) => clientName(id as ProcessId))).toEqual(["A", "Z", "AA", "AX"]);
  });
});

describe("the lock's summary", () => {
  const A = [place("a", "c1")];

  it("names the holder, and counts the clients that wait", () => {
    const view = lab([labClientView("c1", { standing: "holder" }), labClientView("c2"), labClientView("c3")], A);
    expect(verdictOf(view)).toEqual({ is: "holder", id: "c1", isGranted: true });
    expect(waitersOf(view).waiters).toEqual(["c2", "c3"]);
  });

  it("puts a stale holder before the client that has been granted the lock", () => {
    const stale = labClientView("c2", { standing: "stale-holder" });
    const unaware = labClientView("c1", { standing: "unaware" });
    expect(verdictOf(lab([unaware, stale], A))).toEqual({ is: "stale-holder", id: "c2", isGranted: true });
    expect(verdictOf(lab([stale], []))).toEqual({ is: "stale-holder", id: "c2", isGranted: false });
  });

  it("says that a holder is paused, has crashed, or is no known client", () => {
    expect(verdictOf(lab([labClientView("c1", { standing: "holder", liveness: "paused" })], A)).is).toBe("paused");
    expect(verdictOf(lab([labClientView("c1", { standing: "abandoned", liveness: "crashed" })], A)).is).toBe("dead");
    expect(verdictOf(lab([labClientView("c1")], [place("x", "c9")]))).toEqual({ is: "foreign" });
  });

  it("names a client that waits behind its own orphaned key", () => {
    const waiter = labClientView("c1", { standing: "waiting" });
    expect(verdictOf(lab([waiter], [place("old", "c1"), place("new", "c1")]))).toMatchObject({
      is: "abandoned",
      id: "c1",
    });
  });

  it("is finished when every client has exited, but not while one has yet to start", () => {
    const ended = [labClientView("c1", { state: "done" }), labClientView("c2", { state: "gave-up" })];
    const crashed = labClientView("c3", { liveness: "crashed", state: "working" });
    expect(verdictOf(lab([...ended, crashed], []))).toEqual({ is: "over" });
    expect(verdictOf(lab([...ended, labClientView("c3", { state: "not-started" })], []))).toEqual({ is: "free" });
  });
});

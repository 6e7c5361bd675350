import { describe, expect, it } from "vitest";
import type { LabClientView, LabView, ProcessId, QueuePlace } from "../../../engine/index.ts";
import { letterOf, rowsOf, verdictOf, waitersOf } from "./lock-facts.ts";
import { labClientView, labView } from "./testing.ts";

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

describe("each client's lock status", () => {
  it("among clients that believe they hold the lock, only the first in the queue does", () => {
    const rows = rowsOf(
      lab([labClientView("c1", { believes: true }), labClientView("c2", { believes: true })], [place("b", "c2")]),
    );
    expect(rows.map(({ lockStatus }) => lockStatus)).toEqual(["deceived", "holds"]);
    expect(rows.map((row) => row.client?.id)).toEqual(["c1", "c2"]);
  });

  it("a client still waiting at the head of the queue is unaware, and the next client's arrow points to it", () => {
    const rows = rowsOf(lab([labClientView("c1"), labClientView("c2")], [place("a", "c1"), place("b", "c2", "a")]));
    expect(rows.map(({ lockStatus }) => lockStatus)).toEqual(["unaware", "waits"]);
    expect(rows[1]?.watches).toEqual({ row: 0, client: "c1" });
  });

  it("a client with an abandoned queue entry has one row for the entry and one for itself", () => {
    const rows = rowsOf(lab([labClientView("c1", { believes: true, identity: "b" })], [place("a", "c1")]));
    expect(rows.map(({ lockStatus }) => lockStatus)).toEqual(["deceived", "left"]);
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
    expect(["c1", "c26", "c27", "c50"].map((id) => letterOf(id as ProcessId))).toEqual(["A", "Z", "AA", "AX"]);
  });
});

describe("the lock's summary", () => {
  const believer = labClientView("c1", { believes: true, state: "working" });

  it("names the holder when the client and the servers agree", () => {
    const said = lab([believer, labClientView("c2"), labClientView("c3", { state: "acquiring" })], [place("a", "c1")]);
    expect(verdictOf(said)).toEqual({ is: "holds", id: "c1" });
    expect(waitersOf(said).waiters).toHaveLength(2);
  });

  it("a paused client still waits, and a crashed one does not", () => {
    const others = [labClientView("c2", { liveness: "paused" }), labClientView("c3", { liveness: "crashed" })];
    expect(waitersOf(lab([believer, ...others], [place("a", "c1")])).waiters).toHaveLength(1);
  });

  it("a paused holder still holds the lock, and a client whose belief the servers do not share is mistaken", () => {
    const paused = labClientView("c1", { believes: true, liveness: "paused" });
    expect(verdictOf(lab([paused], [place("a", "c1")]))).toEqual({ is: "paused", id: "c1" });
    expect(verdictOf(lab([believer, labClientView("c2")], [place("b", "c2")]))).toEqual({
      is: "deceived",
      id: "c1",
      taken: true,
    });
    expect(verdictOf(lab([believer], []))).toEqual({ is: "deceived", id: "c1", taken: false });
  });

  it("the servers can hold the lock for a client that has crashed or does not know yet", () => {
    const crashed = labClientView("c1", { liveness: "crashed" });
    expect(verdictOf(lab([crashed], [place("a", "c1")]))).toEqual({ is: "dead", id: "c1" });
    const unaware = lab([labClientView("c1")], [place("a", "c1")]);
    expect(verdictOf(unaware)).toEqual({ is: "unaware", id: "c1" });
    expect(waitersOf(unaware).waiters).toHaveLength(0);
    const another = labClientView("c1", { identity: "b" });
    expect(verdictOf(lab([another], [place("a", "c1")]))).toEqual({ is: "left", id: "c1" });
    expect(waitersOf(lab([another], [place("a", "c1"), place("b", "c1")])).waiters).toHaveLength(1);
    const gone = labClientView("c1", { state: "gave-up" });
    expect(verdictOf(lab([gone], [place("a", "c1")]))).toEqual({ is: "left", id: "c1" });
    const typed = labClientView("c1", { program: "redis-by-hand", state: "done" });
    expect(verdictOf(lab([typed], [place("a", "c1")]))).toEqual({ is: "by-hand", id: "c1" });
    expect(verdictOf(lab([labClientView("c1")], [place("x", "c9")]))).toEqual({ is: "foreign" });
  });

  it("is finished when every client has exited, but not while one has yet to start", () => {
    const ended = [labClientView("c1", { state: "done" }), labClientView("c2", { state: "gave-up" })];
    const crashed = labClientView("c3", { liveness: "crashed", state: "working" });
    expect(verdictOf(lab([...ended, crashed], []))).toEqual({ is: "over" });
    expect(verdictOf(lab([...ended, labClientView("c3", { state: "not-started" })], []))).toEqual({ is: "free" });
  });
});

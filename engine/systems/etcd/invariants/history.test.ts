import { describe, expect, it } from "vitest";
import * as m from "../core/api/messages.ts";
import { create } from "../core/api/proto.ts";
import type { WorkloadEvent } from "../core/client/workload.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { EtcdHistory } from "./history.ts";

/** `a` is put at revision 2; nobody hears what came of deleting `deleted`; a local read misses `a` at revision 3. */
function wrongReads(deleted: string): number {
  const header = (revision: number) => ({ header: create(m.ResponseHeader, { revision }) });
  const called = { type: "operation-called", operation: 1 } as const;
  const answered = { type: "operation-answered", operation: 1 } as const;
  const events: [string, WorkloadEvent][] = [
    ["c1", { ...called, method: "KV/Put", body: create(m.PutRequest, { key: "a", value: "1" }) }],
    ["c1", { ...answered, body: create(m.PutResponse, header(2)) }],
    ["c1", { ...called, method: "KV/DeleteRange", body: create(m.DeleteRangeRequest, { key: deleted }) }],
    ["c2", { ...called, method: "KV/Range", body: create(m.RangeRequest, { key: "a", serializable: true }) }],
    ["c2", { ...answered, body: create(m.RangeResponse, header(3)) }],
  ];
  const history = new EtcdHistory();
  for (const [at, [process, event]] of events.entries())
    history.add({ id: at + 1, cause: 0, at, process: process as ProcessId, incarnation: 1, event });
  return history.check().wrongLocalReads.length;
}

describe("a local read that misses a key", () => {
  it("is valid when a delete of unknown outcome explains it", () => expect(wrongReads("a")).toBe(0));
  it("is invalid when nothing explains it", () => expect(wrongReads("b")).toBe(1));
});

import { expect, it } from "vitest";
import type { LeaseId } from "./core/api/ids.ts";
import { create } from "./core/api/proto.ts";
import { describeEtcd } from "./describe.ts";
import * as m from "./core/api/messages.ts";

const sent = (body: object): unknown => describeEtcd({ type: "send", call: 1, body }).figures["value"];
const labelOfBody = (body: object): unknown => describeEtcd({ type: "message", call: 1, body }).figures["value"];
const put = create(m.Event, { type: "PUT", kv: create(m.KeyValue, { key: "a", modRevision: 5 }) });

it("a stream request is labelled by what it asks for", () => {
  const createRequest = create(m.WatchCreateRequest, { key: "a", rangeEnd: "b" });
  expect(sent(create(m.WatchRequest, { createRequest }))).toBe("watch a*");
  const cancelRequest = create(m.WatchCancelRequest, { watchId: 2 });
  expect(sent(create(m.WatchRequest, { cancelRequest }))).toBe("cancel 2");
  expect(sent(create(m.WatchRequest, { progressRequest: create(m.WatchProgressRequest) }))).toBe("progress");
  expect(sent(create(m.LeaseKeepAliveRequest, { id: "26" as LeaseId }))).toBe("keep-alive 1a");
});

it("a stream response is labelled by its content", () => {
  const header = create(m.ResponseHeader, { revision: 9 });
  expect(labelOfBody(create(m.WatchResponse, { header, created: true }))).toBe("created");
  expect(labelOfBody(create(m.WatchResponse, { header, events: [put, put, put] }))).toBe("put a@5 +2");
  expect(labelOfBody(create(m.WatchResponse, { header }))).toBe("progress 9");
  expect(labelOfBody(create(m.WatchResponse, { header, canceled: true }))).toBe("cancelled");
  expect(labelOfBody(create(m.LeaseKeepAliveResponse, { id: "26" as LeaseId, ttl: 10 }))).toBe("keep-alive 1a 10 s");
});

it("a lease request between members is labelled by the lease", () => {
  const lease = "26" as LeaseId;
  const label = (fields: object): unknown => describeEtcd({ serial: 1, ...fields }).figures["value"];
  expect(label({ type: "lease-ask", question: { type: "renew", lease } })).toBe("keep-alive 1a");
  expect(label({ type: "lease-reply", reply: { type: "renewed", lease, ttl: 10 } })).toBe("keep-alive 1a 10 s");
  expect(label({ type: "lease-reply", reply: null })).toBe("not leader");
});

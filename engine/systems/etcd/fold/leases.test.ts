import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { EtcdEvent } from "../core/events.ts";
import { lease } from "../core/testing.ts";
import { EtcdFold } from "./fold.ts";
import { listed } from "./testing.ts";

const counted = (by: "grant" | "keep-alive" | "leader-change"): EtcdEvent => ({
  type: "etcd-lease-counted",
  lease: lease(1),
  ttl: 10,
  expiresIn: 10 * SECOND,
  by,
});
const EVENTS: Record<string, EtcdEvent> = {
  grants: counted("grant"),
  renews: counted("keep-alive"),
  extends: counted("leader-change"),
  expires: { type: "etcd-lease-expired", lease: lease(1) },
  resigns: { type: "etcd-leases-uncounted" },
};

describe("a lease of 10 s, with one event per second from time 0", () => {
  it.each([
    ["n1 grants, n1 renews", { expiresAt: 11 * SECOND, renewals: 1 }],
    ["n1 grants, n1 expires", { state: "expiring" }],
    ["n1 grants, n2 extends, n2 renews", { expiresAt: 12 * SECOND, renewals: 1 }],
    ["n1 grants, n2 extends, n2 expires", { state: "expiring" }],
    // A deposed leader that is cut off has no effect.
    ["n1 grants, n2 extends, n1 renews", { expiresAt: 11 * SECOND, renewals: 0 }],
    ["n1 grants, n2 extends, n1 expires", { state: "alive" }],
    ["n1 grants, n1 resigns, n2 renews", { expiresAt: 12 * SECOND, renewals: 1 }],
  ])("after %s, is %j", (history, expected) => {
    const fold = new EtcdFold(null, null);
    for (const [id, step] of history.split(", ").entries()) {
      const [process, verb] = step.split(" ") as [ProcessId, string];
      fold.add({ id, cause: 0, at: id * SECOND, process, incarnation: 1, event: EVENTS[verb]! });
    }
    expect(listed(fold.keyframe()).leases).toMatchObject([expected]);
  });
});

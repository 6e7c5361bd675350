/** A service that registers itself in etcd with a leased key for as long as it runs. */
import type { Micros } from "../../../base/units.ts";
import { leaseHex, type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import { PutRequest } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { create } from "../../../systems/etcd/core/api/proto.ts";
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { beatSleep, callAction, grantAction, renewAction, revokeAction } from "../../steps/etcd.ts";
import { variantOf } from "../../variant.ts";

interface Service extends CommonLocals {
  readonly params: LockParams;
  readonly lease: LeaseId;
  readonly registered: number;
  readonly until: Micros;
  readonly beats: Micros;
}

/** Ignores the loss of its lease, so it keeps serving but can no longer be discovered. */
export const PUBLISHED: Program<Service, EtcdRequest> = {
  id: "etcd-uses-published",
  threads: { main: "grant", heartbeat: "beat-sleep" },
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    params,
    lease: NO_LEASE,
    registered: 0,
    until: mono + params.work,
    beats: mono,
  }),
  variables: (l) => ({
    key: l.identity,
    lease: l.lease === NO_LEASE ? null : leaseHex(l.lease),
    registered: l.registered === 0 ? null : String(l.registered),
  }),
  steps: {
    grant: {
      act: ({ params }) => grantAction(params),
      then: (l, got, { mono, self }) => {
        if (got.type !== "answer") return { to: "grant" };
        const { id } = got.body as ResponseOf<"Lease/LeaseGrant">;
        const beats = mono + (l.params.beatFirst ?? 0) - l.params.beatEvery;
        const identity = `${l.params.lock}/${self}`;
        return { to: "put", set: { lease: id, identity, state: "acquiring", beats } };
      },
    },
    put: {
      act: (l, { self }) =>
        callAction(
          "KV/Put",
          create(PutRequest, { key: `${l.params.lock}/${self}`, value: `${self}:80`, lease: l.lease }),
        ),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "grant" };
        const start = l.params.beatFirst === null ? [] : ["heartbeat"];
        return { to: "serve", set: { registered: l.registered + 1, state: "working" }, start };
      },
    },
    serve: {
      act: ({ until }) => ({ do: "sleep", until }),
      then: () => ({ to: "leave", set: { state: "releasing" }, stop: ["heartbeat"] }),
    },
    leave: {
      act: ({ lease }) => revokeAction(lease),
      then: () => ({ to: null, set: { state: "done", identity: null } }),
    },
    "beat-sleep": beatSleep(),
    beat: { act: ({ lease }) => renewAction(lease), then: () => ({ to: "beat-sleep" }) },
  },
};

/** Checks each keep-alive response, and registers again if the lease is gone. */
export const FIXED = variantOf(PUBLISHED, {
  id: "etcd-uses-mended",
  steps: {
    beat: {
      act: ({ lease }) => renewAction(lease),
      then: (_l, got) => {
        if (got.type !== "answer") return { to: "beat-sleep" };
        const { ttl } = got.body as ResponseOf<"Lease/LeaseKeepAlive">;
        if (ttl > 0) return { to: "beat-sleep" };
        return { to: null, set: { state: "acquiring" }, interrupt: { main: "grant" } };
      },
    },
  },
});

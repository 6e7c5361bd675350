/**
 * A client of etcd's Lock service. The mutex runs inside the server, on the caller's lease. The caller waits for a
 * single response, which names the key but does not say whether the lease is still valid.
 */
import { leaseHex, type LeaseId, NO_LEASE } from "../../../systems/etcd/core/api/ids.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { EtcdRequest } from "../../../systems/etcd/driver.ts";
import { anyProgram, NEW_LOCALS, type Program } from "../../program.ts";
import { beatSleep, callAction, grantAction, renewAction, revisionOf, revokeAction } from "../../steps/etcd.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "../../steps/work.ts";

interface Service extends WorkLocals {
  readonly lease: LeaseId;
  readonly key: string;
  /** The revision in the Lock response's header. */
  readonly revision: number;
  readonly beats: number;
  readonly error: string | null;
}

const program: Program<Service, EtcdRequest> = {
  id: "etcd-mutex-service",
  threads: { main: "grant", heartbeat: "beat" },
  // Giving up cancels the call, and the server then deletes the key.
  gaveUp: "close",
  session: { opened: "lock", closes: "close", shared: ({ lease, identity }) => ({ lease, identity }) },
  begin: (params, { mono }) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    lease: NO_LEASE,
    key: "",
    revision: 0,
    beats: mono,
    error: null,
  }),
  variables: (l) => ({
    lease: l.lease === NO_LEASE ? null : leaseHex(l.lease),
    key: l.key === "" ? null : l.key,
    revision: l.revision === 0 ? null : String(l.revision),
    error: l.error,
  }),
  steps: {
    grant: {
      act: ({ params }) => grantAction(params),
      then: (l, got, { mono }) => {
        if (got.type !== "answer") return { to: "grant" };
        const { id } = got.body as ResponseOf<"Lease/LeaseGrant">;
        return {
          to: "lock",
          set: { lease: id, identity: `${l.params.lock}/${leaseHex(id)}`, state: "acquiring", beats: mono },
          start: l.params.beatFirst === null ? [] : ["heartbeat"],
        };
      },
    },
    lock: {
      act: ({ params, lease }) => callAction("Lock/Lock", { name: params.lock, lease }, null),
      then: (l, got, here) => {
        if (got.type !== "answer")
          return {
            to: "close",
            set: { error: got.type === "error" ? got.error : null, state: "gave-up" },
            stop: ["heartbeat"],
          };
        const { key, header } = got.body as ResponseOf<"Lock/Lock">;
        const revision = revisionOf(header);
        return { to: "read-token", set: { key, revision, ...believing(here, l.params, null) } };
      },
    },
    /** The response has no fencing token, so the client reads the key's create revision, if the key still exists. */
    "read-token": {
      act: ({ key }) => callAction("KV/Range", { key }),
      then: (_l, got) => {
        const kvs = got.type === "answer" ? (got.body as ResponseOf<"KV/Range">).kvs : [];
        return { to: "work", set: { token: kvs[0] === undefined ? null : String(kvs[0].createRevision) } };
      },
    },
    ...workSteps<Service, EtcdRequest>({ done: "unlock", lost: "unlock" }),
    unlock: {
      act: ({ key }) => callAction("Lock/Unlock", { key }),
      then: () => ({
        to: "close",
        set: { state: "releasing", believes: false, identity: null, token: null, deadline: null },
        stop: ["heartbeat"],
      }),
    },
    close: {
      act: ({ lease }) => revokeAction(lease),
      then: ({ state }) => ({
        to: null,
        set: { state: state === "gave-up" ? state : "done", identity: null },
        stop: ["heartbeat"],
      }),
    },
    beat: {
      act: ({ lease }) => renewAction(lease),
      then: (_l, got) => {
        const isGone = got.type === "answer" && (got.body as ResponseOf<"Lease/LeaseKeepAlive">).ttl <= 0;
        return { to: isGone ? null : "beat-sleep" };
      },
    },
    "beat-sleep": beatSleep(),
  },
};

export const PROGRAMS = [anyProgram(program)];

/**
 * Routes unary calls. After validation, a write is proposed to Raft, a serializable read is answered from local state,
 * and a linearizable read waits for a ReadIndex round, in which the leader confirms its commit index with a quorum.
 */
import { unreachable } from "../../../../base/assert.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import * as check from "../api/check.ts";
import { type EtcdError, etcdError } from "../api/errors.ts";
import { NO_LEASE } from "../api/ids.ts";
import * as m from "../api/messages.ts";
import {
  type GrpcMetadata,
  PROBE_TOKEN,
  type RequestOf,
  type Routed,
  UNARY,
  type UnaryMethod,
} from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import { type Caller, isFailure, type MemberCore, nameOf } from "./core.ts";
import { badTarget, downgradeOf, NO_DOWNGRADES } from "./downgrade.ts";
import { checkAccess } from "./guards.ts";
import type { LeaseCalls } from "./lease-calls.ts";
import type { Maintenance } from "./maintenance.ts";
import type { ClusterService } from "./members.ts";
import type { Proposals } from "./proposals.ts";
import type { LinearizableRead, Reads } from "./reads.ts";
import { notForLearner } from "./responses.ts";
import type { Routines } from "./routines.ts";

export interface CallServices {
  readonly proposals: Proposals;
  readonly reads: Reads;
  readonly leases: LeaseCalls;
  readonly routines: Routines;
  readonly members: ClusterService;
  readonly maintenance: Maintenance;
}

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

export class CallRouter {
  readonly #core: MemberCore;
  readonly #services: CallServices;

  constructor(core: MemberCore, services: CallServices) {
    this.#core = core;
    this.#services = services;
  }

  call(caller: Caller, method: UnaryMethod, metadata: GrpcMetadata, body: object, stamp: Stamp): void {
    const core = this.#core;
    const { proposals, leases, routines, members, maintenance } = this.#services;
    const refused = this.#earlyError(method, metadata, body);
    if (refused !== null) return core.answer(caller, refused, stamp);
    const { route } = UNARY[method];
    switch (route) {
      case "range":
        return this.#read(caller, method, metadata, body, (body as m.RangeRequest).serializable, stamp);
      case "txn": {
        const txn = body as m.TxnRequest;
        if (check.isReadOnlyTxn(txn))
          return this.#read(caller, method, metadata, txn, check.isSerializableTxn(txn), stamp);
        return proposals.call(caller, method, metadata, body, stamp);
      }
      case "lease-grant": {
        const asked = body as m.LeaseGrantRequest;
        const id = asked.id === NO_LEASE ? leases.newLease() : asked.id;
        return proposals.call(caller, method, metadata, { ...asked, id }, stamp);
      }
      case "time-to-live": {
        const request = body as RequestOf<"Lease/LeaseTimeToLive">;
        return leases.ask(caller, metadata, { type: "time-to-live", request }, stamp);
      }
      case "lease-list":
        return leases.list(caller, metadata, stamp);
      case "read-index":
        return this.#read(caller, method, metadata, body, false, stamp);
      case "routine":
        return routines.begin(caller, method as Routed<"routine">, metadata, body, stamp);
      case "membership":
        return members.call(caller, method as Routed<"membership">, metadata, body, stamp);
      case "member-list": {
        const linearizable =
          core.state.rules.linearizableMemberList && (body as RequestOf<"Cluster/MemberList">).linearizable;
        return this.#read(caller, method, metadata, body, !linearizable, stamp);
      }
      case "downgrade": {
        const asked = body as RequestOf<"Maintenance/Downgrade">;
        const refused = core.state.rules.downgradeCall ? badTarget(asked) : NO_DOWNGRADES;
        if (refused !== null) return core.answer(caller, refused, stamp);
        return this.#read(caller, method, metadata, body, false, stamp);
      }
      case "status":
        return core.answer(caller, maintenance.status(), stamp);
      case "maintenance":
        return maintenance.call(caller, method as Routed<"maintenance">, body, stamp);
      case "proposal":
        return proposals.call(caller, method, metadata, body, stamp);
      default:
        return unreachable(route);
    }
  }

  /** Called when the ReadIndex round of a linearizable read ends. */
  onReadIndexDone(reader: LinearizableRead, problem: EtcdError | null, stamp: Stamp): void {
    if (problem !== null) return this.#core.answer(reader.caller, problem, stamp);
    const call = nameOf(reader.caller);
    if (call !== null) this.#core.emit?.({ type: "etcd-read-confirmed", call });
    this.#readNow(reader, stamp);
  }

  // ── internals ──

  #earlyError(method: UnaryMethod, metadata: GrpcMetadata, body: object): EtcdError | null {
    const { isLearner, leader } = this.#core;
    // Health probes bypass gRPC's interceptors.
    if (isLearner && (metadata.token !== PROBE_TOKEN || predates(RULES.probesBypassInterceptors, this.#core))) {
      const local = method === "KV/Range" && (body as m.RangeRequest).serializable;
      if (!local && method !== "Maintenance/Status") return notForLearner(this.#core);
    }
    if (metadata.hasLeader && leader === null) return etcdError("NoLeader");
    return checkCall(method, body, this.#core) ?? checkAccess(this.#core, method, metadata, body);
  }

  #read(caller: Caller, method: UnaryMethod, metadata: GrpcMetadata, body: object, local: boolean, stamp: Stamp): void {
    const reader: LinearizableRead = { caller, method, metadata, body };
    if (local) return this.#readNow(reader, stamp);
    this.#services.reads.add(reader, stamp);
  }

  /** Answers a read from this member's applied state. */
  #readNow({ caller, method, metadata, body }: LinearizableRead, stamp: Stamp): void {
    const core = this.#core;
    const { state } = core;
    if (method === "Cluster/MemberList") {
      const members = this.#services.members.list();
      return core.answer(caller, { header: core.memberHeader(), members }, stamp);
    }
    if (method === "Auth/Authenticate") return this.#authenticate(caller, body as RequestOf<typeof method>, stamp);
    const info = state.auth.infoOf(metadata.token);
    if (method === "Maintenance/Downgrade") {
      const done = downgradeOf(body as RequestOf<typeof method>, state);
      if ("answer" in done) return core.answer(caller, done.answer, stamp);
      if (info !== null && isFailure(info)) return core.answer(caller, info, stamp);
      return this.#services.proposals.propose(caller, method, { downgradeInfoSet: done.set }, info, stamp);
    }
    if (info !== null && isFailure(info)) return core.answer(caller, info, stamp);
    if (method === "KV/Txn") {
      const txn = body as m.TxnRequest;
      return core.answer(caller, state.auth.checkTxn(info, txn) ?? state.readTxn(txn), stamp);
    }
    const range = body as m.RangeRequest;
    core.answer(caller, state.auth.checkRange(info, range) ?? state.range(range), stamp);
  }

  /** Checks the password locally, then proposes the token, because every member must know it. */
  #authenticate(caller: Caller, { name, password }: RequestOf<"Auth/Authenticate">, stamp: Stamp): void {
    const { state, host } = this.#core;
    const problem = state.auth.checkPassword(name, password);
    if (problem !== null) return this.#core.answer(caller, problem, stamp);
    const letters = Array.from({ length: 16 }, () => LETTERS.charAt(host.rng.below(LETTERS.length))).join("");
    const authenticate = create(m.InternalAuthenticateRequest, { name, simpleToken: letters });
    this.#services.proposals.propose(caller, "Auth/Authenticate", { authenticate }, null, stamp);
  }
}

/** Validation that does not depend on the store. */
function checkCall(method: UnaryMethod, body: object, { state: { rules }, config }: MemberCore): EtcdError | null {
  switch (method) {
    case "KV/Range":
      return check.checkRange(body as m.RangeRequest, rules);
    case "KV/Put":
      return check.checkPut(body as m.PutRequest);
    case "KV/DeleteRange":
      return check.checkDeleteRange(body as m.DeleteRangeRequest);
    case "KV/Txn":
      return check.checkTxn(body as m.TxnRequest, rules, config.maxTxnOps);
    default:
      return null;
  }
}

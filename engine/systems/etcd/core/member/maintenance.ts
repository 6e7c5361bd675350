/** The Maintenance service (etcd v3rpc/maintenance.go), except for alarms, which go through the log. */
import { sha256 } from "@noble/hashes/sha2.js";
import { crc32c } from "../../../../base/bytes.ts";
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import type { Stamp } from "../../../../bus/process.ts";
import { fromArray } from "../api/bytes.ts";
import { CODES, type EtcdError, etcdError } from "../api/errors.ts";
import { type MemberId, NO_MEMBER } from "../api/ids.ts";
import * as m from "../api/messages.ts";
import type { GrpcMetadata, RequestOf } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import { RULES } from "../engine-rules.ts";
import { requestTimeout } from "./config.ts";
import { type Caller, isFailure, type IsGone, type MemberCore, earlierTime } from "./core.ts";
import { checkAccess } from "./guards.ts";
import { withoutHeader } from "./responses.ts";

const SNAPSHOT_CHUNK = 32 * 1024;
const PAGE_BYTES = 4_096;
const TRANSFER_TIMEOUT: EtcdError = {
  code: CODES.Unavailable,
  message: "etcdserver: request timed out, leader transfer took too long",
};

/** A pending leadership transfer. */
interface Move {
  readonly caller: Caller;
  readonly to: NodeId;
  /** Null: as in etcd, there is no timeout, so the call lasts until the caller cancels. */
  readonly deadline: Micros | null;
}

export interface MaintenanceCheckpoint {
  readonly moves: readonly Move[];
}

type MaintenanceMethod =
  "Maintenance/Defragment" | "Maintenance/Hash" | "Maintenance/HashKV" | "Maintenance/MoveLeader";

export class Maintenance {
  readonly #core: MemberCore;
  #moves: Move[] = [];

  constructor(core: MemberCore) {
    this.#core = core;
  }

  call(caller: Caller, method: MaintenanceMethod, body: object, stamp: Stamp): void {
    const core = this.#core;
    const { mvcc } = core.state;
    switch (method) {
      case "Maintenance/Defragment":
        mvcc.defragment();
        // Without a snapshot, a restart would replay the old log and grow the database to its former size.
        core.host.takeSnapshot();
        return core.answer(caller, withoutHeader(create(m.DefragmentResponse)), stamp);
      case "Maintenance/Hash":
        mvcc.commit();
        return core.answer(caller, create(m.HashResponse, { hash: hashOf(core.state.snapshot()) }), stamp);
      case "Maintenance/HashKV": {
        const found = mvcc.hash((body as RequestOf<typeof method>).revision);
        if (isFailure(found)) return core.answer(caller, found, stamp);
        const { hash, compactRevision, revision } = found;
        const hashRevision = core.state.rules.hashRevisionReported ? revision : 0;
        return core.answer(caller, create(m.HashKVResponse, { hash, compactRevision, hashRevision }), stamp);
      }
      case "Maintenance/MoveLeader":
        return this.#moveLeader(caller, (body as RequestOf<typeof method>).targetId, stamp);
    }
  }

  status(): object {
    const { host, state, leader, config, isLearner } = this.#core;
    const status = host.status();
    const { total, inUse } = state.mvcc.size;
    const errors = leader === null ? ["etcdserver: no leader"] : [];
    for (const { memberId, alarm } of state.alarms)
      errors.push(`memberID:${memberId} alarm:${alarm}${state.rules.statusErrorsTrimmed ? "" : " "}`);
    return create(m.StatusResponse, {
      version: config.release,
      dbSize: total,
      dbSizeInUse: inUse,
      leader: leader === null ? NO_MEMBER : (state.membership.byNode(leader)?.id ?? NO_MEMBER),
      raftIndex: status.commit,
      raftTerm: status.term,
      raftAppliedIndex: host.applied.index,
      isLearner,
      errors,
      ...(state.rules.extendedStatus && {
        storageVersion: state.clusterVersion,
        dbSizeQuota: this.#core.state.quotaBytes,
        downgradeInfo: { enabled: state.downgrade !== null, targetVersion: state.downgrade ?? "" },
      }),
    });
  }

  /** Returns a backup's chunks in order (the database in whole pages, then its SHA-256), or an error. */
  snapshot(metadata: GrpcMetadata): readonly m.SnapshotResponse[] | EtcdError {
    const { state } = this.#core;
    const refused = checkAccess(this.#core, "Maintenance/Snapshot", metadata, {});
    if (refused !== null) return refused;
    state.mvcc.commit();
    const bytes = padToPages(state.snapshot());
    const version = state.rules.snapshotVersionReported ? state.clusterVersion : "";
    const parts: m.SnapshotResponse[] = [];
    for (let at = 0; at < bytes.length; at += SNAPSHOT_CHUNK) {
      const end = Math.min(bytes.length, at + SNAPSHOT_CHUNK);
      const blob = fromArray(bytes.subarray(at, end));
      parts.push(create(m.SnapshotResponse, { remainingBytes: bytes.length - end, blob, version }));
    }
    parts.push(create(m.SnapshotResponse, { blob: fromArray(sha256(bytes)), version }));
    return parts;
  }

  /** Answers the MoveLeader calls whose target has become leader. */
  onLeaderChange(stamp: Stamp): void {
    const { leader } = this.#core;
    const moved = this.#moves.filter(({ to }) => to === leader);
    if (moved.length === 0) return;
    this.#moves = this.#moves.filter(({ to }) => to !== leader);
    for (const { caller } of moved) this.#core.answer(caller, withoutHeader(create(m.MoveLeaderResponse)), stamp);
  }

  drop(isGone: IsGone): void {
    this.#moves = this.#moves.filter(({ caller }) => !isGone(caller));
  }

  expire(stamp: Stamp): void {
    const isLate = ({ deadline }: Move): boolean => deadline !== null && deadline <= stamp.awake;
    for (const { caller } of this.#moves.filter(isLate)) this.#core.answer(caller, TRANSFER_TIMEOUT, stamp);
    this.#moves = this.#moves.filter((move) => !isLate(move));
  }

  nextDeadline(): Micros | null {
    let next: Micros | null = null;
    for (const { deadline } of this.#moves) next = earlierTime(next, deadline);
    return next;
  }

  checkpoint(): MaintenanceCheckpoint {
    return { moves: [...this.#moves] };
  }

  resume({ moves }: MaintenanceCheckpoint): void {
    this.#moves = [...moves];
  }

  // ── internals ──

  #moveLeader(caller: Caller, target: MemberId, stamp: Stamp): void {
    const core = this.#core;
    const { host } = core;
    if (core.leader !== host.id) return core.answer(caller, etcdError("NotLeader"), stamp);
    const member = core.state.membership.get(target);
    if (member === null || member.isLearner) return core.answer(caller, etcdError("BadLeaderTransferee"), stamp);
    if (member.node === host.id) return core.answer(caller, withoutHeader(create(m.MoveLeaderResponse)), stamp);
    const deadline = predates(RULES.movesLeaderWithoutTimeout, core) ? stamp.awake + requestTimeout(core.config) : null;
    this.#moves.push({ caller, to: member.node, deadline });
    core.timers.requests = earlierTime(core.timers.requests, deadline);
    host.transferTo(member.node);
  }
}

function hashOf(bytes: Uint8Array): number {
  return crc32c(bytes, 0, bytes.length) >>> 0;
}

/** Pads the store to a whole number of pages, like a database file. */
export function padToPages(store: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(Math.ceil(store.length / PAGE_BYTES) * PAGE_BYTES);
  bytes.set(store);
  return bytes;
}

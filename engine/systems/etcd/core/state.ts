/**
 * The replicated state machine of an etcd member: MVCC store, leases, auth, alarms and membership, and the effect of
 * each log entry on them (etcd server/etcdserver/apply). Members that have applied the same entries have the same state
 * and the same HashKV.
 */
import { ByteReader } from "../../../base/bytes.ts";
import { NestedWriter } from "../../../base/nested-writer.ts";
import type { Micros } from "../../../base/units.ts";
import { type EtcdError, etcdError } from "./api/errors.ts";
import { type LeaseId, type MemberId, NO_LEASE } from "./api/ids.ts";
import {
  AlarmMember,
  type AlarmRequest,
  AlarmResponse,
  type AlarmType,
  CompactionResponse,
  DowngradeResponse,
  type InternalRaftRequest,
  LeaseGrantResponse,
  LeaseRevokeResponse,
  type PutRequest,
  type RangeRequest,
  type RangeResponse,
  type RequestOp,
  type TxnRequest,
  type TxnResponse,
} from "./api/messages.ts";
import { create } from "./api/proto.ts";
import { type AuthCheckpoint, type AuthInfo, AuthStore } from "./auth/auth-store.ts";
import { type ClusterMember, Membership, type MembershipCheckpoint } from "./cluster/membership.ts";
import { Lessor, type LessorCheckpoint } from "./lease/lessor.ts";
import type { MvccChange } from "./mvcc/history.ts";
import { Mvcc, type MvccCheckpoint } from "./mvcc/mvcc.ts";
import { checkPutAgainst, deleteRange, isError, put, revisionHeader, txn } from "./mvcc/txn.ts";
import { type EtcdRelease, type EtcdRules, lineOf, rulesOf } from "./releases.ts";

export interface EtcdStateConfig {
  readonly release: EtcdRelease;
  /** The minimum lease TTL, in seconds. */
  readonly minLeaseTtl: number;
  /** The backend quota, in bytes (etcd's --quota-backend-bytes). A negative value disables it. */
  readonly quotaBytes: number;
  readonly members: readonly ClusterMember[];
}

/** The result of applying an entry. */
export interface ApplyResult {
  /** The response, with at most the revision in its header, or an error. */
  readonly response: object | EtcdError;
  /** The key changes, to be delivered to watchers. */
  readonly changes: readonly MvccChange[];
}

export interface EtcdCheckpoint {
  readonly mvcc: MvccCheckpoint;
  readonly lessor: LessorCheckpoint;
  readonly auth: AuthCheckpoint;
  readonly membership: MembershipCheckpoint;
  readonly alarms: readonly AlarmMember[];
  readonly guard: AlarmType;
  readonly downgrade: string | null;
  readonly clusterVersion: string;
}

/** etcd's estimates of the overhead of a key-value pair and of a lease, in bytes. */
const KV_OVERHEAD = 256;
const LEASE_OVERHEAD = 64;

export class EtcdState {
  readonly rules: EtcdRules;
  readonly lessor: Lessor;
  readonly mvcc: Mvcc;
  readonly auth: AuthStore;
  readonly membership: Membership;
  quotaBytes: number;
  #alarms: AlarmMember[] = [];
  /**
   * The alarm that blocks requests in releases without `alarmsAddUp`. Each alarm type replaces the other's applier, so
   * the type raised last wins, and clearing the last alarm of either type unblocks requests.
   */
  #blockingAlarm: AlarmType = "NONE";
  readonly #release: EtcdRelease;
  #downgrade: string | null = null;
  #clusterVersion: string;

  constructor({ release, minLeaseTtl, quotaBytes, members }: EtcdStateConfig) {
    this.rules = rulesOf(release);
    this.lessor = new Lessor(minLeaseTtl);
    this.auth = new AuthStore(this.rules, this.lessor);
    this.mvcc = new Mvcc(this.rules, this.lessor);
    this.membership = new Membership(members);
    this.quotaBytes = quotaBytes;
    this.#release = release;
    this.#clusterVersion = this.versionDue;
  }

  /** The cluster version. Its patch number is always 0. */
  get clusterVersion(): string {
    return this.#clusterVersion;
  }

  /** The cluster version that the leader will set: the downgrade target, or else the members' own version. */
  get versionDue(): string {
    return this.#downgrade ?? `${lineOf(this.#release)}.0`;
  }

  /** The target version of the enabled downgrade; null if there is none. */
  get downgrade(): string | null {
    return this.#downgrade;
  }

  get alarms(): readonly AlarmMember[] {
    return this.#alarms;
  }

  hasAlarm(type: AlarmType): boolean {
    return this.#alarms.some(({ alarm }) => alarm === type);
  }

  // ── reading ──

  /** Alarms do not block reads, because etcd checks alarms only when applying log entries. */
  range(request: RangeRequest): RangeResponse | EtcdError {
    const found = this.mvcc.range(request);
    return isError(found) ? found : { ...found.response, header: revisionHeader(found.revision) };
  }

  /** Executes a read-only transaction. */
  readTxn(request: TxnRequest): TxnResponse | EtcdError {
    return txn(this.mvcc, this.lessor, request);
  }

  /** Whether the request fits in the quota. Uncommitted backend changes are not counted, so a burst can exceed it. */
  hasRoom(request: Partial<InternalRaftRequest>): boolean {
    const cost = this.#costOf(request);
    return cost === 0 || this.quotaBytes < 0 || this.mvcc.size.total + cost < this.quotaBytes;
  }

  // ── the log ──

  /**
   * @param index the entry's log index, which becomes part of a new auth token
   * @param now this member's clock, which a leader uses for lease expiry
   */
  apply(request: InternalRaftRequest, index: number, now: Micros): ApplyResult {
    const info: AuthInfo | null =
      request.header === null ? null : { username: request.header.username, revision: request.header.authRevision };
    const refused = this.#checkAlarms(request) ?? this.#checkPermission(request, info);
    if (refused !== null) return { response: refused, changes: NONE };
    const room = this.hasRoom(request);
    const outcome = this.#change(request, info, index, now);
    // As in etcd, a request over the quota is applied and then reported as NoSpace.
    if (!room && !isError(outcome.response)) return { ...outcome, response: etcdError("NoSpace") };
    return outcome;
  }

  /** Rejects the requests that an active alarm forbids. */
  #checkAlarms(request: InternalRaftRequest): EtcdError | null {
    const { range, put: asked, deleteRange: deleted, txn: asTxn, compaction, leaseGrant, leaseRevoke } = request;
    if (
      this.#isBlockedBy("CORRUPT") &&
      (range ?? asked ?? deleted ?? asTxn ?? compaction ?? leaseGrant ?? leaseRevoke) !== null
    )
      return etcdError("Corrupt");
    return this.#isBlockedBy("NOSPACE") && this.#costOf(request) > 0 ? etcdError("NoSpace") : null;
  }

  #isBlockedBy(type: AlarmType): boolean {
    return this.rules.alarmsAddUp ? this.hasAlarm(type) : this.#blockingAlarm === type;
  }

  #costOf(request: Partial<InternalRaftRequest>): number {
    return costOf(request, this.rules.nestedPutsCounted);
  }

  #checkPermission(request: InternalRaftRequest, info: AuthInfo | null): EtcdError | null {
    const { auth } = this;
    if (!auth.enabled) return null;
    if (request.put !== null) return auth.checkPut(info, request.put);
    if (request.range !== null) return auth.checkRange(info, request.range);
    if (request.deleteRange !== null)
      return (
        auth.checkWrite(info, request.deleteRange) ??
        (request.deleteRange.prevKv ? auth.checkRange(info, request.deleteRange) : null)
      );
    if (request.txn !== null) return auth.checkTxn(info, request.txn);
    if (request.leaseRevoke !== null) return auth.checkLease(info, request.leaseRevoke.id, "WRITE");
    return null;
  }

  #change(request: InternalRaftRequest, info: AuthInfo | null, index: number, now: Micros): ApplyResult {
    const { mvcc, lessor } = this;
    const r = request;
    if (r.put !== null) {
      const asked = r.put;
      const problem = checkPutAgainst(mvcc, lessor, asked, false);
      if (problem !== null) return { response: problem, changes: NONE };
      const { result, changes } = mvcc.write(() => put(mvcc, asked));
      return { response: result, changes };
    }
    if (r.txn !== null) {
      const asked = r.txn;
      const { result, changes } = mvcc.write(() => txn(mvcc, lessor, asked));
      return { response: result, changes };
    }
    if (r.deleteRange !== null) {
      const asked = r.deleteRange;
      const { result, changes } = mvcc.write(() => deleteRange(mvcc, asked));
      return { response: result, changes };
    }
    if (r.range !== null) return withoutChanges(this.range(r.range));
    if (r.compaction !== null)
      return withoutChanges(
        mvcc.compact(r.compaction.revision) ?? create(CompactionResponse, { header: this.#header() }),
      );
    if (r.leaseGrant !== null) {
      const granted = lessor.grant(r.leaseGrant.id, r.leaseGrant.ttl, now);
      return withoutChanges(
        isError(granted) ? granted : create(LeaseGrantResponse, { header: this.#header(), ...granted }),
      );
    }
    if (r.leaseRevoke !== null) return this.#revoke(r.leaseRevoke.id);
    if (r.leaseCheckpoint !== null) {
      for (const { id, remainingTtl } of r.leaseCheckpoint.checkpoints) lessor.setRemaining(id, remainingTtl, now);
      return withoutChanges({ header: this.#header() });
    }
    if (r.alarm !== null) return withoutChanges(this.#alarm(r.alarm));
    if (r.clusterMemberAttrSet !== null) {
      const { memberId, name, clientUrls } = r.clusterMemberAttrSet;
      this.membership.setAttributes(memberId, name, clientUrls);
      return withoutChanges({});
    }
    if (r.clusterVersionSet !== null) {
      this.#clusterVersion = r.clusterVersionSet.ver;
      return withoutChanges({});
    }
    if (r.downgradeInfoSet !== null) {
      const { enabled, ver } = r.downgradeInfoSet;
      this.#downgrade = enabled ? ver : null;
      return withoutChanges(
        create(DowngradeResponse, { header: this.#header(), version: lineOf(this.clusterVersion) }),
      );
    }
    if (r.authenticate !== null) {
      const { name, simpleToken } = r.authenticate;
      if (!this.auth.enabled) return withoutChanges(etcdError("AuthNotEnabled"));
      return withoutChanges({ header: this.#header(), token: this.auth.addToken(name, simpleToken, index) });
    }
    const done = this.auth.apply(request, info);
    return withoutChanges(isError(done) ? done : { header: this.#header(), ...done });
  }

  /** Revokes a lease and deletes its keys in one revision, in key order. */
  #revoke(id: LeaseId): ApplyResult {
    const keys = this.lessor.revoke(id);
    if (isError(keys)) return { response: keys, changes: NONE };
    const { changes } = this.mvcc.write(() => {
      for (const key of keys) this.mvcc.deleteRange({ key, rangeEnd: "" });
    });
    return { response: create(LeaseRevokeResponse, { header: this.#header() }), changes };
  }

  #alarm({ action, memberId, alarm }: AlarmRequest): AlarmResponse {
    const matches = (other: AlarmMember): boolean => other.memberId === memberId && other.alarm === alarm;
    switch (action) {
      case "GET":
        return create(AlarmResponse, {
          alarms: this.#alarms.filter((other) => alarm === "NONE" || other.alarm === alarm),
        });
      case "ACTIVATE": {
        if (alarm === "NONE") return create(AlarmResponse);
        const isFirst = !this.hasAlarm(alarm);
        const raised = this.#alarms.find(matches) ?? create(AlarmMember, { memberId, alarm });
        if (!this.#alarms.includes(raised)) this.#alarms.push(raised);
        if (isFirst) this.#blockingAlarm = alarm;
        return create(AlarmResponse, { alarms: [raised] });
      }
      case "DEACTIVATE": {
        const gone = this.#alarms.find(matches);
        if (gone === undefined) return create(AlarmResponse);
        this.#alarms = this.#alarms.filter((other) => other !== gone);
        if (!this.hasAlarm(alarm)) this.#blockingAlarm = "NONE";
        return create(AlarmResponse, { alarms: [gone] });
      }
    }
  }

  /** Drops the alarms of a removed member. */
  forgetMember(id: MemberId): void {
    this.#alarms = this.#alarms.filter(({ memberId }) => memberId !== id);
  }

  #header(): ReturnType<typeof revisionHeader> {
    return revisionHeader(this.mvcc.revision);
  }

  // ── state ──

  snapshot(): Uint8Array {
    const out = new NestedWriter(4_096);
    this.writeSnapshot(out);
    return out.take();
  }

  writeSnapshot(out: NestedWriter): void {
    this.lessor.snapshot(out);
    this.mvcc.snapshot(out);
    this.auth.snapshot(out);
    this.membership.snapshot(out);
    out.varint(this.#alarms.length);
    for (const { memberId, alarm } of this.#alarms) {
      out.text(memberId);
      out.text(alarm);
    }
    out.text(this.#blockingAlarm);
    out.text(this.#clusterVersion);
    out.text(this.#downgrade ?? "");
  }

  restore(snapshot: Uint8Array): void {
    const reader = new ByteReader(snapshot);
    this.lessor.restore(reader);
    this.mvcc.restore(reader);
    this.auth.restore(reader);
    this.membership.restore(reader);
    this.#alarms = [];
    for (let left = reader.varint(); left > 0; left -= 1)
      this.#alarms.push({ memberId: reader.text() as MemberId, alarm: reader.text() as AlarmType });
    this.#blockingAlarm = reader.text() as AlarmType;
    this.#clusterVersion = reader.text();
    const downgrade = reader.text();
    this.#downgrade = downgrade === "" ? null : downgrade;
    for (const { key, lease } of this.mvcc.live(EVERYTHING)) if (lease !== NO_LEASE) this.lessor.attach(lease, key);
  }

  checkpoint(): EtcdCheckpoint {
    return {
      mvcc: this.mvcc.checkpoint(),
      lessor: this.lessor.checkpoint(),
      auth: this.auth.checkpoint(),
      membership: this.membership.checkpoint(),
      alarms: [...this.#alarms],
      guard: this.#blockingAlarm,
      downgrade: this.#downgrade,
      clusterVersion: this.#clusterVersion,
    };
  }

  resume({ mvcc, lessor, auth, membership, alarms, guard, downgrade, clusterVersion }: EtcdCheckpoint): void {
    this.mvcc.resume(mvcc);
    this.lessor.resume(lessor);
    this.auth.resume(auth);
    this.membership.resume(membership);
    this.#alarms = [...alarms];
    this.#blockingAlarm = guard;
    this.#downgrade = downgrade;
    this.#clusterVersion = clusterVersion;
  }
}

const NONE: readonly MvccChange[] = [];
const EVERYTHING = { key: "\0", rangeEnd: "\0" };

function withoutChanges(response: object): ApplyResult {
  return { response, changes: NONE };
}

function costOf(
  { put: asked = null, txn: asTxn = null, leaseGrant = null }: Partial<InternalRaftRequest>,
  nested: boolean,
): number {
  if (asked !== null) return costOfPut(asked);
  if (asTxn !== null) return costOfTxn(asTxn, nested);
  return leaseGrant === null ? 0 : LEASE_OVERHEAD;
}

/** The cost of the more expensive branch. */
function costOfTxn({ success, failure }: TxnRequest, nested: boolean): number {
  const cost = ({ requestPut, requestTxn }: RequestOp): number => {
    if (requestPut !== null) return costOfPut(requestPut);
    return requestTxn !== null && nested ? costOfTxn(requestTxn, nested) : 0;
  };
  const sum = (ops: readonly RequestOp[]): number => ops.reduce((total, op) => total + cost(op), 0);
  return Math.max(sum(success), sum(failure));
}

function costOfPut({ key, value }: PutRequest): number {
  return KV_OVERHEAD + key.length + value.length;
}

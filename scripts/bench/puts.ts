/**
 * Measures the cost of one put on three replicas (Raft, write-ahead log, state machine) and their disks, in one thread
 * and with no latency.
 *
 * Puts arrive in batches, as with group commit. A put is complete when all three have applied it and its client has a
 * response. Snapshots and compaction use etcd's defaults.
 */
import { assert, present } from "../../engine/base/assert.ts";
import { rngFor } from "../../engine/base/rng.ts";
import { MS } from "../../engine/base/units.ts";
import type { NodeId } from "../../engine/raft/types.ts";
import { Register } from "../../engine/replica/register.ts";
import { Replica } from "../../engine/replica/replica.ts";
import type { Service } from "../../engine/replica/service.ts";
import { DEFAULT_CONFIG } from "../../engine/run/config.ts";
import type { ProcessId } from "../../engine/bus/command.ts";
import { Disk } from "../../engine/bus/disk.ts";
import type { Out, ProcessInput, Stamp } from "../../engine/bus/process.ts";
import { startSettings } from "../../engine/systems/contract/cluster.ts";
import { TIMINGS } from "../../engine/systems/contract/config.ts";
import { etcdMemberConfig } from "../../engine/systems/etcd/cluster.ts";
import { PutRequest } from "../../engine/systems/etcd/core/api/messages.ts";
import { create } from "../../engine/systems/etcd/core/api/proto.ts";
import { EtcdMember } from "../../engine/systems/etcd/core/member/member.ts";
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";
import { measurePutRate, PUT_WORKLOAD } from "./put-workload.ts";

const IDS = ["n1", "n2", "n3"] as readonly string[] as readonly ProcessId[];
const CLIENT = "c1" as ProcessId;
const CONNECTION = "c1/1/1";
const { batch: BATCH, valueBytes: VALUE_BYTES } = PUT_WORKLOAD;

/** The workload, and the state machine that it is applied to. */
interface Load {
  readonly service: () => Service;
  readonly request: (n: number, value: string) => object;
  /** etcd's --snapshot-count: 10,000 since 3.6, 100,000 before. */
  readonly snapshotEntries: number;
}

const REGISTER: Load = {
  service: () => new Register(),
  request: (n, value) => ({ type: "request", request: n, body: { type: "write", value } }),
  snapshotEntries: PUT_WORKLOAD.snapshotEntries,
};

const ETCD_KEYS = 1_000;

/** Puts are spread over 1,000 keys, so that each key has a history. */
const ETCD: Load = {
  service: () => new EtcdMember(etcdMemberConfig({ ...DEFAULT_CONFIG, timing: "etcd", members: 3 })),
  request: (call, value) => ({
    type: "call",
    call,
    method: "KV/Put",
    metadata: { token: null, hasLeader: false },
    body: create(PutRequest, { key: `key-${call % ETCD_KEYS}`, value }),
  }),
  snapshotEntries: 100_000,
};

class Member {
  readonly id: ProcessId;
  readonly disk = new Disk();
  readonly stamp: Stamp = { mono: 0, wall: 0, awake: 0 };
  readonly inbox: ProcessInput[] = [];
  readonly replica: Replica;
  answered = 0;
  wakeAt: number | null = null;

  constructor(id: ProcessId, cluster: PutCluster, { service, snapshotEntries }: Load) {
    this.id = id;
    const out: Out = {
      send: (to, message) => void cluster.member(to).inbox.push({ type: "message", from: id, message }),
      wake: (awake) => {
        this.wakeAt = awake;
      },
      append: (file, bytes) => this.disk.append(file, bytes),
      truncate: (file, length) => this.disk.truncate(file, length),
      remove: (file) => this.disk.remove(file),
      sync: (token) => {
        this.disk.beginSync();
        this.inbox.push({ type: "synced", token });
      },
      open: () => undefined,
      transmit: () => {
        this.answered += 1;
      },
      close: () => undefined,
      emit: null,
    };
    const config = {
      voters: IDS.map((one) => one as string as NodeId),
      ...TIMINGS.etcd,
      snapshotEntries,
      catchUpEntries: PUT_WORKLOAD.catchUpEntries,
    };
    this.replica = new Replica(config, service(), { id, rng: rngFor(1, id), out });
  }

  /** Processes all queued inputs as one batch. Returns false if there were none. */
  run(): boolean {
    const inputs = this.inbox.splice(0);
    if (inputs.length === 0) return false;
    for (const input of inputs) {
      if (input.type === "synced") this.disk.endSync();
      this.replica.step(input, this.stamp);
    }
    this.replica.flush(this.stamp);
    return true;
  }
}

class PutCluster {
  readonly members: readonly Member[];
  readonly #load: Load;
  puts = 0;

  constructor(load: Load = REGISTER) {
    this.#load = load;
    this.members = IDS.map((id) => new Member(id, this, load));
    const settings = startSettings(DEFAULT_CONFIG);
    for (const { inbox } of this.members) inbox.push({ type: "boot", incarnation: 1, files: [], settings });
    this.settle();
    // Advance to the earliest election timeout. No other timer fires before the election is over.
    const first = present(
      this.members.toSorted((a, b) => (a.wakeAt ?? 0) - (b.wakeAt ?? 0))[0],
      "a member that stands for election",
    );
    for (const { stamp } of this.members) stamp.awake = stamp.mono = stamp.wall = present(first.wakeAt, "its timer");
    first.inbox.push({ type: "wake" });
    this.settle();
    this.leader = first;
    first.inbox.push({ type: "accepted", connection: CONNECTION, from: CLIENT });
    this.settle();
  }

  readonly leader: Member;

  member(id: ProcessId): Member {
    return present(
      this.members.find((member) => member.id === id),
      id,
    );
  }

  settle(): void {
    let busy = true;
    while (busy) {
      busy = false;
      for (const member of this.members) busy = member.run() || busy;
    }
  }

  /** Sends puts in batches, and checks that all were applied and answered. */
  put(count: number): void {
    const { leader } = this;
    const before = leader.answered;
    for (let done = 0; done < count; done += BATCH) {
      const batch = Math.min(BATCH, count - done);
      for (let i = 0; i < batch; i += 1) {
        this.puts += 1;
        const value = String(this.puts).padStart(VALUE_BYTES, "x");
        const data = this.#load.request(this.puts, value);
        leader.inbox.push({ type: "received", connection: CONNECTION, data });
      }
      this.settle();
    }
    assert(leader.answered - before === count, "every put was answered");
    // One heartbeat per tick carries the last commit index to the followers, as it would if time were running.
    for (const { stamp } of this.members) stamp.awake = stamp.mono = stamp.wall = stamp.awake + 100 * MS;
    leader.inbox.push({ type: "wake" });
    this.settle();
  }
}

/** @returns the mean microseconds per put */
function cost(cluster: PutCluster, count: number): number {
  const spent = stopwatch();
  cluster.put(count);
  return (spent() * 1_000) / count;
}

/** Runs two other clusters first, to warm up the JIT compiler. */
function warmCluster(load: Load): PutCluster {
  for (let i = 0; i < 2; i += 1) new PutCluster(load).put(PUT_WORKLOAD.warmUpPuts);
  return new PutCluster(load);
}

export function measurePuts(): Measurement {
  return measurePutRate(PUT_WORKLOAD, () => new PutCluster());
}

/** Puts that are committed and applied to the stores of three etcd members. */
export function measureEtcdPuts(): Measurement {
  const cluster = warmCluster(ETCD);
  const rates = Array.from({ length: 5 }, () => 1_000_000 / cost(cluster, 10_000));
  return { value: median(rates), note: `batches of ${BATCH}, ${cluster.puts} puts; ${spread(rates)}` };
}

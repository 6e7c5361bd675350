/**
 * Measures the Raft core alone: three peers in one thread, with no write-ahead log, state machine or latency.
 *
 * `go-raft/cluster.go` drives go.etcd.io/raft with the same loop.
 */
import { assert, present } from "../../engine/base/assert.ts";
import { NO_CONF } from "../../engine/raft/configuration.ts";
import { createPeer, type Peer, type Ready } from "../../engine/raft/peer.ts";
import { type Message, type NodeId, nodeId, type Proposal } from "../../engine/raft/types.ts";
import type { Measurement } from "./benchmark.ts";
import { CORE_WORKLOAD, measurePutRate } from "./put-workload.ts";

const { members, batch, valueBytes, snapshotEntries, catchUpEntries } = CORE_WORKLOAD;
const IDS = Array.from({ length: members }, (_, i) => nodeId(`n${i + 1}`));
const VALUE = new Uint8Array(valueBytes);

interface Member {
  readonly peer: Peer;
  readonly inbox: Message[];
  compactedAt: number;
}

function newMember(id: NodeId): Member {
  const peer = createPeer({
    id,
    electionTicks: 10,
    heartbeatTicks: 1,
    asyncStorage: false,
    draw: () => 0,
    snapshot: () => null,
    emit: null,
    restored: {
      hardState: null,
      conf: { ...NO_CONF, voters: IDS },
      base: { term: 0, index: 0 },
      entries: [],
      applied: 0,
    },
  });
  return { peer, inbox: [], compactedAt: 0 };
}

class CoreCluster {
  readonly #members = IDS.map(newMember);
  readonly #leader = present(this.#members[0], "a member").peer;

  constructor() {
    this.#leader.step({ type: "campaign" });
    this.#settle();
  }

  /** Proposes in batches, and checks that every member applied every put. */
  put(count: number): void {
    const expected = this.#leader.applied + count;
    for (let done = 0; done < count; done += batch) {
      const proposals: Proposal[] = [];
      for (let i = Math.min(batch, count - done); i > 0; i -= 1) proposals.push({ type: "normal", data: VALUE });
      this.#leader.step({ type: "propose", proposals });
      this.#settle();
    }
    for (const { peer } of this.#members) assert(peer.applied === expected, "every member applied every put");
  }

  #settle(): void {
    for (let busy = true; busy;) {
      busy = false;
      for (const member of this.#members) {
        const { peer, inbox } = member;
        for (const message of inbox.splice(0)) peer.step({ type: "message", message });
        for (let ready = peer.ready(); ready !== null; ready = peer.ready()) {
          busy = true;
          this.#handle(member, ready);
        }
      }
    }
  }

  #handle(member: Member, { persist, send, apply }: Ready): void {
    const { peer } = member;
    for (const message of send) this.#send(message);
    if (persist !== null) {
      for (const ack of persist.then) if (ack.to !== peer.id) this.#send(ack);
      peer.advance({ type: "persisted", then: persist.then, written: persist.written });
    }
    if (apply.length > 0) peer.advance({ type: "applied", entries: apply });
    if (peer.applied - member.compactedAt < snapshotEntries) return;
    member.compactedAt = peer.applied;
    peer.compact(peer.applied - catchUpEntries);
  }

  #send(message: Message): void {
    present(this.#members[IDS.indexOf(message.to)], "the recipient").inbox.push(message);
  }
}

export function measureCore(): Measurement {
  return measurePutRate(CORE_WORKLOAD, () => new CoreCluster());
}

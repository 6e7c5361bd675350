/** The oracle for ZooKeeper locks, as of the highest zxid that any server has applied. */
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { SessionId, ToClient } from "./core/api.ts";
import { lockQueue } from "./core/recipes.ts";
import type { Countdown, Listed, LockLossReason, QueueEntry, Oracle } from "../contract/oracle.ts";

interface ZkNode {
  readonly number: number;
  readonly owner: SessionId | null;
}

interface ZkFacts {
  zxid: number;
  readonly nodes: Map<string, ZkNode>;
  /** The sessions' countdowns on the leader. */
  readonly sessions: Map<SessionId, Countdown>;
  readonly owners: Map<SessionId, ProcessId>;
  readonly gone: Map<string, LockLossReason>;
}

/** Tracks the lock's nodes under the root. The node with the lowest sequence number is the holder. */
export class ZooKeeperOracle implements Oracle {
  readonly #root: string;
  readonly #lock: string;
  readonly #clientOrder: "serial" | "text";
  #queue: readonly QueueEntry[] | null = null;
  #facts: ZkFacts = { zxid: 0, nodes: new Map(), sessions: new Map(), owners: new Map(), gone: new Map() };

  /** @param clientOrder how the clients sort the nodes that they list */
  constructor(root: string, lock: string, clientOrder: "serial" | "text" = "serial") {
    this.#clientOrder = clientOrder;
    this.#root = root;
    this.#lock = lock;
  }

  add(traced: TraceEvent): boolean {
    const event = traced.event;
    if (event.type === "session-counted") {
      const { at } = traced;
      const { session, expiresIn, timeout: span } = event;
      this.#facts.sessions.set(session, { at, expiresAt: at + expiresIn, span });
      this.#queue = null;
      return [...this.#facts.nodes.values()].some(({ owner }) => owner === session);
    }
    if (event.type === "zk-client-connected") {
      this.#facts.owners.set(event.session, event.client);
      return false;
    }
    if (event.type !== "znode-created" && event.type !== "znode-deleted") return false;
    // One write may change several nodes under one zxid. The same change from another member is ignored below.
    if (event.zxid < this.#facts.zxid || !event.path.startsWith(`${this.#root}/`)) return false;
    this.#facts.zxid = event.zxid;
    const [node] = lockQueue([event.path.slice(this.#root.length + 1)], this.#lock);
    if (node === undefined) return false;
    const isKnown = this.#facts.nodes.has(event.path);
    if (isKnown === (event.type === "znode-created")) return false;
    this.#queue = null;
    const { nodes, gone } = this.#facts;
    if (event.type === "znode-created") nodes.set(event.path, { number: node.number, owner: event.owner });
    else if (nodes.delete(event.path)) {
      const why = event.session === null ? "deleted" : "lease-ended";
      gone.set(event.path, why);
    }
    return true;
  }

  queue(): readonly QueueEntry[] {
    this.#queue ??= [...this.#facts.nodes]
      .sort(([, a], [, b]) => (a.number - b.number) | 0)
      .map(([identity, { number: order, owner }]): QueueEntry => {
        const counted = owner === null ? undefined : this.#facts.sessions.get(owner);
        return {
          identity,
          owner: owner === null ? null : (this.#facts.owners.get(owner) ?? null),
          order,
          expiresAt: counted?.expiresAt ?? null,
          renewedAt: counted?.at ?? null,
          span: counted?.span ?? null,
        };
      });
    return this.#queue;
  }

  listedIn(body: unknown, shown: number): Listed | null {
    const message = body as ToClient | null;
    const children = message?.type === "reply" && message.answer.err === "OK" && message.answer.result.children;
    if (!children) return null;
    const nodes = lockQueue(children, this.#lock, this.#clientOrder);
    return { first: nodes.slice(0, shown).map(({ name }) => `${this.#root}/${name}`), length: nodes.length };
  }

  endsAt(): null {
    return null;
  }

  whyGone(identity: string): LockLossReason | null {
    return this.#facts.gone.get(identity) ?? null;
  }

  state(): unknown {
    return copyOfZooKeeper(this.#facts);
  }

  restore(state: unknown): void {
    this.#facts = copyOfZooKeeper(state as ZkFacts);
    this.#queue = null;
  }
}

function copyOfZooKeeper(facts: ZkFacts): ZkFacts {
  return {
    ...facts,
    nodes: new Map(facts.nodes),
    sessions: new Map(facts.sessions),
    owners: new Map(facts.owners),
    gone: new Map(facts.gone),
  };
}

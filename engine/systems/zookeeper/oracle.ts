/** The oracle for ZooKeeper locks, as of the highest zxid that any server has applied. */
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { SessionId } from "./core/api.ts";
import { lockQueue } from "./core/recipes.ts";
import type { Counted, Gone, Place, Oracle } from "../contract/oracle.ts";

interface ZkNode {
  readonly number: number;
  readonly owner: SessionId | null;
}

interface ZkFacts {
  zxid: number;
  readonly nodes: Map<string, ZkNode>;
  /** The sessions' countdowns on the leader. */
  readonly sessions: Map<SessionId, Counted>;
  readonly owners: Map<SessionId, ProcessId>;
  readonly gone: Map<string, Gone>;
}

/** Tracks the lock's nodes under the root. The node with the lowest sequence number is the holder. */
export class ZooKeeperOracle implements Oracle {
  readonly #root: string;
  readonly #lock: string;
  #queue: readonly Place[] | null = null;
  #facts: ZkFacts = { zxid: 0, nodes: new Map(), sessions: new Map(), owners: new Map(), gone: new Map() };

  constructor(root: string, lock: string) {
    this.#root = root;
    this.#lock = lock;
  }

  add(traced: TraceEvent): boolean {
    const told = traced.event;
    if (told.type === "session-counted") {
      const { at } = traced;
      const { session, expiresIn, timeout: span } = told;
      this.#facts.sessions.set(session, { at, expiresAt: at + expiresIn, span });
      this.#queue = null;
      return [...this.#facts.nodes.values()].some(({ owner }) => owner === session);
    }
    if (told.type === "zk-client-connected") {
      this.#facts.owners.set(told.session, told.client);
      return false;
    }
    if (told.type !== "znode-created" && told.type !== "znode-deleted") return false;
    // One write may change several nodes under one zxid. The same change from another member is ignored below.
    if (told.zxid < this.#facts.zxid || !told.path.startsWith(`${this.#root}/`)) return false;
    this.#facts.zxid = told.zxid;
    const [node] = lockQueue([told.path.slice(this.#root.length + 1)], this.#lock);
    if (node === undefined) return false;
    const isKnown = this.#facts.nodes.has(told.path);
    if (isKnown === (told.type === "znode-created")) return false;
    this.#queue = null;
    const { nodes, gone } = this.#facts;
    if (told.type === "znode-created") nodes.set(told.path, { number: node.number, owner: told.owner });
    else if (nodes.delete(told.path)) {
      const why = told.session === null ? "deleted" : "lease-ended";
      gone.set(told.path, why);
    }
    return true;
  }

  queue(): readonly Place[] {
    this.#queue ??= [...this.#facts.nodes]
      .sort(([, a], [, b]) => (a.number - b.number) | 0)
      .map(([identity, { number: order, owner }]): Place => {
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

  endsAt(): null {
    return null;
  }

  whyGone(identity: string): Gone | null {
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

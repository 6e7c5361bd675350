/**
 * Finds out which peers are unreachable before a member is added or removed.
 *
 * etcd knows this at all times, from the streams that rafthttp keeps open between every two members. Their keep-alives
 * would clutter the view, so a member here dials its peers only when it needs to know.
 */
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import { type MemberCore, earlierTime } from "./core.ts";

/** `accepted`: the process is running or paused. `refused`: it is down. A partitioned or slow peer has no entry. */
type DialResult = "accepted" | "refused";
export type Reachability = ReadonlyMap<NodeId, DialResult>;

export interface PeerCheckCheckpoint {
  readonly deadline: Micros | null;
  readonly dials: readonly (readonly [ConnectionId, NodeId])[];
  readonly found: readonly (readonly [NodeId, DialResult])[];
}

export class PeerCheck {
  readonly #core: MemberCore;
  readonly #done: (found: Reachability, stamp: Stamp) => void;
  /** Null while no check is running. */
  #deadline: Micros | null = null;
  #dials = new Map<ConnectionId, NodeId>();
  #found = new Map<NodeId, DialResult>();

  constructor(core: MemberCore, done: (found: Reachability, stamp: Stamp) => void) {
    this.#core = core;
    this.#done = done;
  }

  /** Does nothing while a check is running. */
  begin(stamp: Stamp): void {
    if (this.#deadline !== null) return;
    const { state, config, host, timers } = this.#core;
    // This allows several round trips on any network where Raft works, and still ends well before an election.
    this.#deadline = stamp.awake + Math.ceil(0.4 * config.electionTimeout);
    timers.requests = earlierTime(timers.requests, this.#deadline);
    this.#found = new Map();
    for (const { node } of state.membership.voters()) {
      const hasMachine =
        Object.values(config.addresses).includes(node) || config.members.some((each) => each.node === node);
      if (!hasMachine) this.#found.set(node, "refused");
      else if (node !== host.id) this.#dials.set(this.#core.dial(node), node);
    }
    if (this.#dials.size === 0) this.#finish(stamp);
  }

  onConnect(connection: ConnectionId, stamp: Stamp): void {
    if (this.#dials.has(connection)) this.#core.host.close(connection);
    this.#recordResult(connection, "accepted", stamp);
  }

  onClose(connection: ConnectionId, stamp: Stamp): void {
    this.#recordResult(connection, "refused", stamp);
  }

  expire(stamp: Stamp): void {
    if (this.#deadline !== null && this.#deadline <= stamp.awake) this.#finish(stamp);
  }

  nextDeadline(): Micros | null {
    return this.#deadline;
  }

  checkpoint(): PeerCheckCheckpoint {
    return { deadline: this.#deadline, dials: [...this.#dials], found: [...this.#found] };
  }

  resume({ deadline, dials, found }: PeerCheckCheckpoint): void {
    [this.#deadline, this.#dials, this.#found] = [deadline, new Map(dials), new Map(found)];
  }

  #recordResult(connection: ConnectionId, result: DialResult, stamp: Stamp): void {
    const node = this.#dials.get(connection);
    if (node === undefined) return;
    this.#dials.delete(connection);
    this.#found.set(node, result);
    if (this.#dials.size === 0) this.#finish(stamp);
  }

  #finish(stamp: Stamp): void {
    for (const connection of this.#dials.keys()) this.#core.host.close(connection);
    this.#dials.clear();
    this.#deadline = null;
    this.#done(this.#found, stamp);
  }
}

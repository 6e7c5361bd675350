/**
 * A graceful stop, as on SIGTERM (Close in etcd's embed/etcd.go, and Stop in server.go). It has three phases:
 *
 *     draining        no client can connect, and the open calls and streams get one request timeout to end
 *     choosing        a leader finds out which voters it can reach
 *     transferring    it hands over its leadership, and waits for that for another request timeout
 *
 * Raft runs throughout. A watch or a keep-alive stream never ends by itself, so it delays the handover by the whole wait.
 */
import type { Micros } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import { isActive } from "./cluster.ts";
import { requestTimeout } from "./config.ts";
import { earlierTime, type MemberCore } from "./core.ts";
import { PeerCheck, type Reachability } from "./peer-check.ts";
import type { Streams } from "./streams.ts";

type Phase =
  | { readonly is: "serving" | "choosing" | "exited" }
  | { readonly is: "draining"; readonly deadline: Micros }
  | { readonly is: "transferring"; readonly to: NodeId; readonly deadline: Micros; readonly checkAt: Micros };

export type ShutdownCheckpoint = ReturnType<Shutdown["checkpoint"]>;

export class Shutdown {
  readonly #core: MemberCore;
  readonly #streams: Streams;
  readonly #peerCheck: PeerCheck;
  #phase: Phase = { is: "serving" };

  constructor(core: MemberCore, streams: Streams) {
    this.#core = core;
    this.#streams = streams;
    this.#peerCheck = new PeerCheck(core, (found, stamp) => this.#transfer(found, stamp));
  }

  /** A second signal changes nothing. */
  begin(stamp: Stamp): void {
    if (this.#phase.is !== "serving") return;
    this.#enter({ is: "draining", deadline: stamp.awake + requestTimeout(this.#core.config) });
    this.#streams.drain();
    if (!this.#streams.hasClients) this.#afterDraining(stamp);
  }

  onConnect(connection: ConnectionId, stamp: Stamp): void {
    this.#peerCheck.onConnect(connection, stamp);
  }

  onClose(connection: ConnectionId, stamp: Stamp): void {
    this.#peerCheck.onClose(connection, stamp);
    if (this.#phase.is === "draining" && !this.#streams.hasClients) this.#afterDraining(stamp);
  }

  expire(stamp: Stamp): void {
    this.#peerCheck.expire(stamp);
    const [phase, { awake }, { leader, config }] = [this.#phase, stamp, this.#core];
    if (phase.is === "draining" && phase.deadline <= awake) this.#afterDraining(stamp);
    if (phase.is !== "transferring" || awake < phase.checkAt) return;
    // etcd looks for the new leader once a heartbeat interval.
    if (leader === phase.to || phase.deadline <= awake) this.#exit();
    else this.#enter({ ...phase, checkAt: awake + config.tick });
  }

  nextDeadline(): Micros | null {
    const phase = this.#phase;
    if (phase.is === "draining") return phase.deadline;
    return phase.is === "transferring" ? phase.checkAt : this.#peerCheck.nextDeadline();
  }

  checkpoint() {
    return { phase: this.#phase, peerCheck: this.#peerCheck.checkpoint() };
  }

  resume({ phase, peerCheck }: ShutdownCheckpoint): void {
    this.#phase = phase;
    this.#peerCheck.resume(peerCheck);
  }

  #afterDraining(stamp: Stamp): void {
    const { leader, host } = this.#core;
    this.#streams.closeClients();
    if (leader !== host.id) return this.#exit();
    this.#enter({ is: "choosing" });
    this.#peerCheck.begin(stamp);
  }

  /** etcd takes the voter that has been connected for longest. Here it is the connected one with the longest log. */
  #transfer(found: Reachability, stamp: Stamp): void {
    const core = this.#core;
    const { host, state, config } = core;
    const matchOf = (node: NodeId): number => host.progress().find(({ id }) => id === node)?.progress.match ?? 0;
    const [successor] = state.membership
      .voters()
      .filter((member) => member.node !== host.id && isActive(core, member, found, stamp))
      .toSorted((a, b) => matchOf(b.node) - matchOf(a.node));
    if (successor === undefined || core.leader !== host.id) return this.#exit();
    const [deadline, checkAt] = [stamp.awake + requestTimeout(config), stamp.awake + config.tick];
    this.#enter({ is: "transferring", to: successor.node, deadline, checkAt });
    host.transferTo(successor.node);
  }

  #exit(): void {
    this.#enter({ is: "exited" });
    this.#core.host.exit();
  }

  #enter(phase: Phase): void {
    const { timers } = this.#core;
    this.#phase = phase;
    timers.requests = earlierTime(timers.requests, this.nextDeadline());
  }
}

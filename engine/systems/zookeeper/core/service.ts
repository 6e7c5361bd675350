/** Adapts `server.ts` to the replica's `Service` interface (`replica/service.ts`). */
import { present } from "../../../base/assert.ts";
import type { PeerStatus } from "../../../raft/peer.ts";
import type { NodeId } from "../../../raft/types.ts";
import type { LogCommand } from "../../../replica/command.ts";
import type { AppliedEntry, Service, ServiceHost } from "../../../replica/service.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { predates } from "../../../bus/engine-rules.ts";
import type { ConnectionId, Env, Stamp } from "../../../bus/process.ts";
import { nearest } from "../../../bus/timers.ts";
import type { ToServer } from "./api.ts";
import { RULES } from "./engine-rules.ts";
import type { MachineCheckpoint } from "./machine.ts";
import { type ServerCheckpoint, type ZkPeerMessage, type ZooKeeperConfig, ZooKeeperServer } from "./server.ts";

interface ServiceCheckpoint {
  readonly machine: MachineCheckpoint;
  readonly server: ServerCheckpoint;
}

export class ZooKeeperService implements Service {
  /** Log writes do not block request handling, as with ZooKeeper's SyncRequestProcessor thread. */
  readonly logsAside = true;
  readonly #server: ZooKeeperServer;
  #host: ServiceHost | null = null;
  /** True after resuming from a checkpoint, in which case the server has already booted. */
  #resumed = false;
  readonly #forwardsWhenDeposed: boolean;

  constructor(env: Pick<Env, "id" | "engine">, config: ZooKeeperConfig) {
    this.#forwardsWhenDeposed = predates(RULES.dropsDeposedProposals, env);
    const running = (): ServiceHost => present(this.#host, "a service is started before it is asked");
    this.#server = new ZooKeeperServer(env.id, config, {
      propose: (command) => void running().propose(command),
      transmit: (connection, packet) => running().transmit(connection, packet),
      close: (connection) => running().close(connection),
      sendToPeer: (member, message) => running().send(member as string as NodeId, message),
      get emit() {
        return running().emit;
      },
    });
  }

  start(host: ServiceHost): void {
    this.#host = host;
    if (!this.#resumed) this.#server.boot(host.incarnation);
  }

  onAccept(connection: ConnectionId, from: ProcessId): void {
    this.#server.onAccept(connection, from);
  }

  onData(connection: ConnectionId, data: unknown, stamp: Stamp): void {
    this.#server.onPacket(connection, data as ToServer, stamp);
    this.#sleep(stamp);
  }

  onClose(connection: ConnectionId): void {
    this.#server.onClose(connection);
  }

  onMessage(from: NodeId, data: unknown, stamp: Stamp): void {
    this.#server.onPeerMessage(from as string as ProcessId, data as ZkPeerMessage, stamp);
    this.#sleep(stamp);
  }

  apply(command: LogCommand, _applied: AppliedEntry, stamp: Stamp): void {
    this.#server.apply(command, stamp);
    this.#sleep(stamp);
  }

  onConfApplied(): void {}

  onReadable(): void {}

  /** A refused proposal is retried after a timeout, unless the leader has changed by then. */
  onDropped(): void {}

  /**
   * A leader that resumes from a pause finds every session overdue, and learns of its successor in the same instant.
   * Raft would forward those expiries to the successor, but in ZooKeeper a deposed leader's proposals go nowhere.
   */
  withdrawsProposals(role: PeerStatus["role"]): boolean {
    return this.#server.isLeading && role !== "leader" && !this.#forwardsWhenDeposed;
  }

  onRoleChange({ leader }: PeerStatus, stamp: Stamp): void {
    this.#server.onLeaderChange(leader as string | null as ProcessId | null, stamp);
    this.#sleep(stamp);
  }

  onWake(stamp: Stamp): void {
    this.#server.tick(stamp);
    this.#sleep(stamp);
  }

  label(command: LogCommand): string {
    return this.#server.label(command);
  }

  summary(): string {
    return this.#server.summary();
  }

  snapshot(): Uint8Array {
    return this.#server.snapshot();
  }

  restore(snapshot: Uint8Array): void {
    this.#server.restore(snapshot);
  }

  checkpoint(): ServiceCheckpoint {
    return { machine: this.#server.machine.checkpoint(), server: this.#server.checkpoint() };
  }

  resume(checkpoint: unknown): void {
    const { machine, server } = checkpoint as ServiceCheckpoint;
    this.#server.machine.resume(machine);
    this.#server.resume(server);
    this.#resumed = true;
  }

  #sleep(stamp: Stamp): void {
    const timers = this.#server.timers(stamp);
    present(this.#host, "a service is started before it is asked").wakeAt(nearest(timers), timers);
  }
}

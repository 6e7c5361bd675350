/** Queues the effects that may start or end a process, `launch`, `forward` and `exit`, and executes them between rounds. */
import type { ProcessId } from "./command.ts";
import type { SimContext } from "./context.ts";
import { type Founding, type Launch, type LaunchResult, startsNewCluster } from "./launch.ts";
import { isUp, type SimProcess } from "./sim-process.ts";

export class Launcher {
  founding: Founding | null = null;
  readonly #sim: SimContext;
  readonly #requests: { readonly execute: () => void; readonly cause: number }[] = [];

  constructor(sim: SimContext) {
    this.#sim = sim;
  }

  request(by: SimProcess, launch: Launch): void {
    const { cause } = this.#sim.core;
    this.#requests.push({ cause, execute: () => this.#deliver(by, launch.machine, this.#launch(launch), cause) });
  }

  exit(proc: SimProcess): void {
    const { core, machines } = this.#sim;
    const execute = (): void => {
      if (isUp(proc)) core.emit(proc, { type: "crashed", lostBytes: machines.goDown(proc, "crashed"), isExit: true });
    };
    this.#requests.push({ cause: core.cause, execute });
  }

  forward(by: SimProcess, to: readonly ProcessId[], message: unknown): void {
    const { core, machines } = this.#sim;
    const { cause } = core;
    const execute = (): void => {
      const receiver = to
        .map((id) => core.processOf(id))
        .find(({ state }) => ["absent", "booting", "running"].includes(state));
      if (receiver?.state === "absent") machines.spawn(receiver);
      if (receiver !== undefined) this.#deliver(receiver, by.spec.id, message, cause);
    };
    this.#requests.push({ cause, execute });
  }

  broadcast(by: SimProcess, to: readonly ProcessId[], message: unknown): void {
    const { core } = this.#sim;
    const { cause } = core;
    const receivers = to.map((id) => core.processOf(id)).filter((proc) => isUp(proc) || proc.state === "booting");
    for (const proc of receivers)
      this.#requests.push({ cause, execute: () => this.#deliver(proc, by.spec.id, message, cause) });
  }

  launchAll(): void {
    if (this.#requests.length === 0) return;
    for (const { execute, cause } of this.#requests.splice(0)) {
      this.#sim.core.cause = cause;
      execute();
    }
  }

  #deliver(to: SimProcess, from: ProcessId, message: unknown, cause: number): void {
    this.#sim.core.push("thawed", to, null, 0, null, cause).input = { type: "message", from, message };
  }

  #launch(launch: Launch): LaunchResult {
    const { machine, image } = launch;
    const { core, machines } = this.#sim;
    const proc = core.processOf(machine);
    if (launch.isAlone) return this.#launchAlone(proc, launch);
    const isFirst = startsNewCluster(launch, this.founding);
    if (isFirst) this.#endCluster(machine);
    else if (isUp(proc) || proc.state === "booting") return "already-running";
    if (image !== null) {
      if (proc.state !== "absent") machines.retire(proc);
      proc.disk.install(image.files);
      this.founding = { cluster: image.cluster, machines: [...(this.founding?.machines ?? []), machine] };
    }
    proc.flags = launch.flags;
    if (proc.state === "absent") machines.spawn(proc);
    else machines.restart(proc);
    return isFirst ? "founded" : "started";
  }

  #launchAlone(proc: SimProcess, { machine, flags }: Launch): LaunchResult {
    if (isUp(proc) || proc.state === "booting") return "already-running";
    // etcd also trusts its database's index, which is not simulated. The cached commit index stands in for it.
    const files = proc.disk.readWithCache();
    if (files.length === 0) return "no-data";
    const cluster = `${machine}/${proc.incarnation}`;
    this.#launch({ machine, image: { cluster, files }, ...(flags && { flags }) });
    this.founding = { cluster, machines: [machine], forcedAt: proc.incarnation };
    return "forced";
  }

  #endCluster(machine: ProcessId): void {
    const { core, traffic, machines } = this.#sim;
    traffic.dropDatagrams();
    for (const proc of core.processes.values())
      if (proc.spec.kind === "member" && proc.state !== "absent") machines.retire(proc);
    this.founding = null;
    core.cause = core.emit(null, { type: "founded", machine });
  }
}

/** Queues requests to start a member (see `launch.ts`) and executes them between rounds. */
import type { ProcessId } from "./command.ts";
import type { SimContext } from "./context.ts";
import { type Founding, type Launch, type LaunchResult, startsNewCluster } from "./launch.ts";
import { isUp, type SimProcess } from "./sim-process.ts";

export class Launcher {
  founding: Founding | null = null;
  readonly #sim: SimContext;
  readonly #requests: { readonly by: SimProcess; readonly launch: Launch; readonly cause: number }[] = [];

  constructor(sim: SimContext) {
    this.#sim = sim;
  }

  request(by: SimProcess, launch: Launch): void {
    this.#requests.push({ by, launch, cause: this.#sim.core.cause });
  }

  launchAll(): void {
    if (this.#requests.length === 0) return;
    const { core } = this.#sim;
    for (const { by, launch, cause } of this.#requests.splice(0)) {
      core.cause = cause;
      const message = this.#launch(launch);
      core.push("thawed", by, null, 0, null, cause).input = { type: "message", from: launch.machine, message };
    }
  }

  #launch(launch: Launch): LaunchResult {
    const { machine, image } = launch;
    const { core, machines } = this.#sim;
    const proc = core.processOf(machine);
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

  #endCluster(machine: ProcessId): void {
    const { core, traffic, machines } = this.#sim;
    traffic.dropDatagrams();
    for (const proc of core.processes.values())
      if (proc.spec.kind === "member" && proc.state !== "absent") machines.retire(proc);
    this.founding = null;
    core.cause = core.emit(null, { type: "founded", machine });
  }
}

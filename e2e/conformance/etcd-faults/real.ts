/**
 * Runs a fault matrix condition (a cluster state; see `conditions.ts`) against three real etcd processes on loopback.
 */
import { connect } from "node:net";
import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { RealEtcdCluster } from "../etcdctl/real-cluster.ts";
import type { InstalledEtcd } from "../etcd/installed.ts";
import type { MatrixCluster } from "./cluster.ts";
import type { MatrixCondition } from "./conditions.ts";
import { runCondition, type Outcomes } from "./observe.ts";

/** Far more than any condition takes. */
const LIMIT_MS = 180_000;

export async function observeReal({ etcd }: InstalledEtcd, condition: MatrixCondition): Promise<Outcomes> {
  // A slow disk would move calls into another duration class. Killing a process does not lose the page cache.
  const real = await RealEtcdCluster.plan(etcd, { session: condition.name, members: 3, server: ["--unsafe-no-fsync"] });
  const cluster: MatrixCluster = {
    connect: (member) => {
      const { hostname, port } = new URL(`http://${real.names.addresses[`ep:${member + 1}`]}`);
      return connect({ host: hostname, port: Number(port), noDelay: true });
    },
    inject: async (fault, member) => {
      const name = `m${member + 1}`;
      if (fault === "kill") await real.kill(name);
      else if (fault === "restart") real.restart(name);
      else real.signal(name, fault === "pause" ? "SIGSTOP" : "SIGCONT");
    },
    nowMs: () => performance.now(),
    sleep,
  };
  // Stopping the servers makes a hung setup call fail.
  const watchdog = setTimeout(() => void real.destroy(), LIMIT_MS);
  try {
    await real.start();
    return await runCondition(cluster, condition);
  } finally {
    clearTimeout(watchdog);
    await real.destroy();
  }
}

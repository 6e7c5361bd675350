/** Every incident of the comparison, on Lockstep. */
import { assert } from "../../../engine/base/assert.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import type { NodeId } from "../../../engine/raft/types.ts";
import { memberHex } from "../../../engine/systems/etcd/core/api/ids.ts";
import { memberOf } from "../../../engine/systems/etcd/core/member/config.ts";
import { Cluster, MEMBERS, type Setup } from "./cluster.ts";
import { fsync, latency } from "./faults.ts";
import { type Figures, type Ranges, rangesOf } from "./figures.ts";
import { type OperatedCluster, type Operation, OPERATIONS, SNAPSHOT_ENTRIES } from "./operations.ts";

type Incident = readonly [setup: Setup, script: (cluster: Cluster) => void | Promise<void>];

const TUNED: Setup = { timers: { heartbeatMs: 500, electionMs: 5_000 } };
const WITH_CONSOLE: Setup = { etcd: { console: true } };
const REPLACING: Setup = { ...WITH_CONSOLE, snapshotEntries: SNAPSHOT_ENTRIES };
/** Any member may come to lead, so each has a site of its own, at no distance from the others. */
const IN_SITES: Setup = {
  topology: { names: [], sites: MEMBERS.map((name, i) => ({ name, members: 1, latencies: Array(i).fill(1) })) },
};

function operated(cluster: Cluster): OperatedCluster<ProcessId> {
  const each = (type: "crash" | "restart", ids: readonly ProcessId[]): void =>
    cluster.send(...ids.map((process) => ({ type, process })));
  const atSites = (type: "lose-site" | "restore-site", ids: readonly ProcessId[]): void =>
    cluster.send(...ids.map((id) => ({ type, site: MEMBERS.indexOf(id) })));
  return {
    leader: cluster.leader,
    followers: cluster.followers as [ProcessId, ProcessId],
    wait: async (seconds) => cluster.wait(seconds),
    lose: async (members) => atSites("lose-site", members),
    regain: async (members) => atSites("restore-site", members),
    kill: async (member) => each("crash", [member]),
    async stop(process) {
      cluster.send({ type: "stop", process });
      while (cluster.timesOf("crashed", process).length === 0) cluster.wait(0.1);
    },
    restart: async (member) => each("restart", [member]),
    async replace(member) {
      cluster.type(`export ETCDCTL_ENDPOINTS=${cluster.leader}:2379`);
      cluster.type(`member remove ${memberHex(memberOf(member as string as NodeId).id)}`);
      const added = /Member +(\w+) added/.exec(cluster.type("member add n4 --peer-urls=http://n4:2380 --learner"));
      cluster.type("etcd --name=n4");
      cluster.wait(5);
      const printed = cluster.type(`member promote ${added?.[1]}`);
      assert(printed.includes("promoted"), printed);
    },
  };
}

const operate = (operation: Operation) => (cluster: Cluster) => operation(operated(cluster));

const slowDisk = (ms: number) => (cluster: Cluster) => {
  const { leader } = cluster;
  cluster.send(fsync(leader, ms));
  cluster.wait(20);
  cluster.send(fsync(leader, 2));
  cluster.wait(6);
};

function spikes(cluster: Cluster): void {
  for (let i = 0; i < 4; i += 1) {
    cluster.send(latency(175));
    cluster.wait(12);
    cluster.send(latency(1_500));
    cluster.wait(3);
  }
  cluster.send(latency(175));
  cluster.wait(10);
}

function distantCrash(cluster: Cluster): void {
  // A sudden rise would itself be a gap in the heartbeats.
  for (let step = 1; step <= 10; step += 1) {
    cluster.send(latency(17.5 * step));
    cluster.wait(0.5);
  }
  cluster.wait(5);
  cluster.send({ type: "crash", process: cluster.leader });
  cluster.wait(25);
}

function deafFollower(cluster: Cluster): void {
  const to = cluster.followers[0] as ProcessId;
  cluster.send({ type: "cut", links: MEMBERS.filter((id) => id !== to).map((from) => ({ from, to })) });
  cluster.wait(20);
  cluster.send({ type: "heal" });
  cluster.wait(10);
}

/** The command `membership` stands in for a server with `--strict-reconfig-check=false`. */
function uncheckedAdd(cluster: Cluster): void {
  cluster.send({ type: "crash", process: cluster.followers[0] as ProcessId });
  cluster.wait(8);
  const steps = [{ operation: "add-voter", id: "n4" as ProcessId }] as const;
  cluster.send({ type: "membership", member: cluster.leader, transition: "auto", steps });
  cluster.wait(20);
  cluster.type("etcd --name=n4");
  cluster.wait(15);
}

export const INCIDENTS: Readonly<Record<string, Incident>> = {
  "The leader's fsync takes 500 ms": [{}, slowDisk(500)],
  "The leader's fsync takes 4 s": [{}, slowDisk(4_000)],
  "Latency spikes": [{}, spikes],
  "Latency spikes, tuned": [TUNED, spikes],
  "A distant leader crashes": [{}, distantCrash],
  "A distant leader crashes, tuned": [TUNED, distantCrash],
  "A deaf follower": [{}, deafFollower],
  "A deaf follower, without PreVote": [{ preVote: false }, deafFollower],
  ...Object.fromEntries(
    Object.entries(OPERATIONS).map(([name, operation]): [string, Incident] => [
      name,
      [name.includes("replacement") ? REPLACING : IN_SITES, operate(operation)],
    ]),
  ),
  "A replacement that adds first, unchecked": [REPLACING, uncheckedAdd],
};

/** @returns the cluster after the incident, and the second at which that began */
export async function simulate(name: string, seed: number): Promise<{ cluster: Cluster; from: number }> {
  const [setup, script] = INCIDENTS[name] as Incident;
  const cluster = new Cluster(seed, setup);
  const from = cluster.now;
  await script(cluster);
  return { cluster, from };
}

/** The figures of seeds 1 to 10. */
export async function simulatedRanges(name: string): Promise<Ranges> {
  const runs: Figures[] = [];
  for (let seed = 1; seed <= 10; seed += 1) {
    const { cluster, from } = await simulate(name, seed);
    runs.push(cluster.figuresSince(from));
  }
  return rangesOf(runs);
}

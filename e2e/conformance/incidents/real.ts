/** Carries out an operation on three real etcd processes on loopback, under a steady writer that uses clientv3. */
import { execFileSync, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { assert, present } from "../../../engine/base/assert.ts";
import { killAndWait, PLAIN_ENV, RealEtcdCluster } from "../etcdctl/real-cluster.ts";
import { until } from "../loopback.ts";
import { type Figures, figuresOf, type WriteEnd } from "./figures.ts";
import { type OperatedCluster, type Operation, SNAPSHOT_ENTRIES } from "./operations.ts";

/** A busy disk would add its own gaps. Killing a process does not lose the page cache. */
const FLAGS = [
  "--unsafe-no-fsync",
  `--snapshot-count=${SNAPSHOT_ENTRIES}`,
  `--snapshot-catchup-entries=${SNAPSHOT_ENTRIES / 2}`,
];
/** etcd refuses to change its membership until the members have been connected for 5 s. */
const WARM_UP_MS = 6_000;
const CHANGE_WITHIN_MS = 20_000;

/** Builds with the listings' module, which pins the release of clientv3. Returns the executable. */
export function buildWriter(folder: string): string {
  const [program, source] = [join(folder, "writer"), join(import.meta.dirname, "writer/main.go")];
  execFileSync("go", ["build", "-o", program, source], { cwd: join(import.meta.dirname, "../../../scripts/listings") });
  return program;
}

export async function realFigures(etcd: string, writerProgram: string, operation: Operation): Promise<Figures> {
  const cluster = await RealEtcdCluster.plan(etcd, { session: "incident", members: 3, server: FLAGS });
  try {
    await cluster.start();
    const endpoints = [1, 2, 3].map((n) => present(cluster.names.addresses[`ep:${n}`], "an endpoint"));
    const writer = spawn(writerProgram, endpoints, { stdio: ["ignore", "pipe", "ignore"], env: PLAIN_ENV });
    try {
      const ends: WriteEnd[] = [];
      createInterface(writer.stdout).on("line", (line) => {
        const [ms, hasFailed] = line.split(" ");
        ends.push({ at: Number(ms) / 1_000, hasFailed: hasFailed === "true" });
      });
      await sleep(WARM_UP_MS);
      const from = Date.now() / 1_000;
      await operation(operated(cluster));
      return figuresOf(ends, from, Date.now() / 1_000);
    } finally {
      await killAndWait(writer);
    }
  } finally {
    await cluster.destroy();
  }
}

function operated(cluster: RealEtcdCluster): OperatedCluster<string> {
  return {
    leader: "m1",
    followers: ["m2", "m3"],
    wait: (seconds) => sleep(seconds * 1_000),
    // The kernel of a frozen process still accepts connections, but gRPC sends nothing until the server has answered.
    lose: async (site) => site.forEach((name) => cluster.signal(name, "SIGSTOP")),
    async regain(site) {
      await Promise.all(site.map((name) => cluster.kill(name)));
      for (const name of site) cluster.restart(name);
    },
    kill: (name) => cluster.kill(name),
    stop: (name) => cluster.stop(name),
    restart: async (name) => cluster.restart(name),
    replace: (name) => replace(cluster, name),
  };
}

async function replace(cluster: RealEtcdCluster, dead: string): Promise<void> {
  // etcd refuses some changes until its peers have been connected for a while, or the learner has caught up.
  const change = async (path: string, body: object): Promise<void> => {
    const isAccepted = async (): Promise<boolean> => (await cluster.ask(path, body)).message === undefined;
    assert(await until(isAccepted, CHANGE_WITHIN_MS), `etcd refused ${path}`);
  };
  const peer = `http://${cluster.names.addresses["peer:4"]}`;
  const members = async () => (await cluster.ask("cluster/member/list")).members ?? [];
  await change("cluster/member/remove", { ID: (await members()).find(({ name }) => name === dead)?.ID });
  await change("cluster/member/add", { peerURLs: [peer], isLearner: true });
  await cluster.startMember("m4");
  await change("cluster/member/promote", { ID: (await members()).find(({ peerURLs }) => peerURLs[0] === peer)?.ID });
}

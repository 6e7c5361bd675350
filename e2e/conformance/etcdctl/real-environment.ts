/** Runs an etcdctl session with the real tools, against a real cluster that is started for that session. */
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type Micros, MS } from "../../../engine/base/units.ts";
import type { Bytes } from "../../../engine/systems/etcd/core/api/bytes.ts";
import { EXIT } from "../../../engine/systems/etcd/core/ctl/ctl.ts";
import type { Tool } from "../../../engine/systems/etcd/core/ctl/tree/index.ts";
import { until } from "../loopback.ts";
import { findEtcd, type InstalledEtcd } from "../etcd/installed.ts";
import type { Printed, SessionEnvironment } from "./environment.ts";
import { EtcdctlNormaliser } from "./normaliser.ts";
import { killAndWait, PLAIN_ENV, RealEtcdCluster } from "./real-cluster.ts";
import { type EtcdctlSession, recordSteps } from "./session.ts";

/** An added member got an id of fewer than sixteen digits, which the normaliser would not recognise. */
class ShortId extends Error {}

/** Finds a server and an etcdctl of the same release. If there are none, prints the reason and returns null. */
export function findTools(release: string | undefined): InstalledEtcd | null {
  const found = findEtcd(release);
  if (found === null) return null;
  const { stdout } = spawnSync(found.etcdctl, ["version"], { encoding: "utf8", env: PLAIN_ENV });
  if (stdout?.startsWith(`etcdctl version: ${found.version}\n`)) return found;
  process.stdout.write(`skipped: no etcdctl ${found.version} is installed beside etcd\n`);
  return null;
}

/** Returns the session with the output of the installed release. */
export async function recordSession(installed: InstalledEtcd, session: EtcdctlSession): Promise<EtcdctlSession> {
  const cluster = await RealEtcdCluster.plan(installed.etcd, session.head);
  const environment = new RealEnvironment(installed, cluster);
  try {
    await cluster.start();
    const steps = await recordSteps(session, environment, new EtcdctlNormaliser(environment.names));
    return { head: { ...session.head, etcd: installed.version }, steps };
  } catch (error) {
    if (!(error instanceof ShortId)) throw error;
  } finally {
    await environment.close();
  }
  return recordSession(installed, session);
}

class RealEnvironment implements SessionEnvironment {
  readonly names: SessionEnvironment["names"];
  readonly #installed: InstalledEtcd;
  readonly #cluster: RealEtcdCluster;
  readonly #cwd: string;
  readonly #children = new Map<number, ChildProcessWithoutNullStreams>();
  readonly #printed = new Map<number, Printed>();
  /** Why a tool could not be started. */
  #failure: string | null = null;

  constructor(installed: InstalledEtcd, cluster: RealEtcdCluster) {
    this.names = cluster.names;
    this.#installed = installed;
    this.#cluster = cluster;
    this.#cwd = join(cluster.folder, "files");
    mkdirSync(this.#cwd);
  }

  run(console: number, args: readonly string[], stdin: Bytes | null, tool: Tool = "etcdctl"): void {
    // Never use the tool's default endpoint, because the user's own etcd may listen there.
    const flags = args.slice(0, args.includes("--") ? args.indexOf("--") : args.length);
    const isNamed = flags.some((word) => /^--endpoints(?:=|$)/u.test(word));
    const env = isNamed ? PLAIN_ENV : { ...PLAIN_ENV, ETCDCTL_ENDPOINTS: this.names.addresses["ep:1"] };
    const child = spawn(this.#installed[tool], args, { cwd: this.#cwd, env });
    const note = (news: Partial<Printed>) => this.#printed.set(console, { ...this.printed(console), ...news });
    note({ code: null });
    for (const stream of ["stdout", "stderr"] as const)
      child[stream]
        .setEncoding("latin1")
        .on("data", (text: string) => note({ [stream]: this.printed(console)[stream] + text }));
    child.once("close", (code) => note({ code: code ?? EXIT.signalled }));
    child.once("error", ({ message }) => {
      this.#failure = message;
    });
    // The command may exit without reading its input.
    child.stdin.on("error", () => {});
    if (stdin !== null) child.stdin.end(stdin, "latin1");
    this.#children.set(console, child);
  }

  type(console: number, text: string): void {
    this.#children.get(console)?.stdin.write(text);
  }

  end(console: number): void {
    this.#children.get(console)?.stdin.end();
  }

  interrupt(console: number): void {
    this.#children.get(console)?.kill("SIGINT");
  }

  vanish(console: number): void {
    this.#children.get(console)?.kill("SIGKILL");
  }

  printed(console: number): Printed {
    return this.#printed.get(console) ?? { stdout: "", stderr: "", code: null };
  }

  async until(condition: () => boolean, limit: Micros): Promise<boolean> {
    const isMet = await until(condition, limit / MS);
    if (this.#failure !== null) throw new Error(this.#failure);
    return isMet;
  }

  async settle(): Promise<void> {
    await this.#cluster.settle();
    const { members = [] } = await this.#cluster.ask("cluster/member/list");
    if (members.some(({ ID }) => BigInt(ID) < 2n ** 60n)) throw new ShortId();
  }

  async leaseGone(id: string): Promise<boolean> {
    return (await this.#cluster.ask("lease/timetolive", { ID: BigInt(`0x${id}`).toString() })).TTL === "-1";
  }

  kill(member: string): Promise<void> {
    return this.#cluster.kill(member);
  }

  restart(member: string): Promise<void> {
    return this.#cluster.startMember(member);
  }

  join(member: string): Promise<void> {
    return this.#cluster.startMember(member);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#children.values()].map(killAndWait));
    await this.#cluster.destroy();
  }
}

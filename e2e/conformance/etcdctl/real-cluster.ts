/** A real etcd cluster on loopback: members m1, m2, … in a temporary folder, with spare addresses for more. */
import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "../../../engine/base/assert.ts";
import { freePort, until } from "../loopback.ts";
import { type SessionHead, SPARE } from "./environment.ts";
import type { Names } from "./normaliser.ts";

const SETTLE_WITHIN_MS = 30_000;

interface Machine {
  readonly name: string;
  readonly client: string;
  readonly peer: string;
}

/** The fields of JSON gateway responses that are used here. */
interface Answer {
  /** Set for an error. */
  readonly message?: string;
  readonly header?: { readonly member_id: string };
  readonly leader?: string;
  readonly raftIndex?: string;
  readonly raftAppliedIndex?: string;
  readonly TTL?: string;
  readonly members?: readonly { readonly ID: string; readonly name?: string; readonly peerURLs: readonly string[] }[];
}

export class RealEtcdCluster {
  readonly names: Names;
  readonly folder = mkdtempSync(join(tmpdir(), "lockstep-etcdctl-"));
  readonly #etcd: string;
  readonly #machines: readonly Machine[];
  readonly #flags: readonly string[];
  readonly #running = new Map<Machine, ChildProcess>();

  /** Allocates addresses and ids without starting any member. */
  static async plan(etcd: string, head: SessionHead): Promise<RealEtcdCluster> {
    const count = head.members + SPARE;
    // etcd lists a member's URLs in lexical order.
    const ports = (await Promise.all(Array.from({ length: 2 * count + 1 }, freePort))).sort((a, b) => a - b);
    const address = (i: number) => `127.0.0.1:${ports[i]}`;
    const machines = Array.from({ length: count }, (_, i) => ({
      name: `m${i + 1}`,
      client: address(i),
      peer: address(count + i),
    }));
    return new RealEtcdCluster(etcd, head, machines, address(2 * count));
  }

  private constructor(etcd: string, { members, server = [] }: SessionHead, machines: readonly Machine[], dead: string) {
    const { token, ids, cluster } = identities(machines.slice(0, members));
    const addresses = machines.flatMap(({ client, peer }, i) => [
      [`ep:${i + 1}`, client],
      [`peer:${i + 1}`, peer],
    ]);
    this.names = {
      cluster,
      members: ids.map((id) => ({ id })),
      addresses: { ...Object.fromEntries(addresses), "ep:dead": dead },
    };
    this.#etcd = etcd;
    this.#machines = machines;
    // Use the cheapest password hash, or logins on a busy machine would exceed the dial timeout.
    this.#flags = [`--initial-cluster-token=${token}`, "--bcrypt-cost=4", ...server];
  }

  /** Resolves when m1 is the leader. */
  async start(): Promise<void> {
    const first = this.#machines.slice(0, this.names.members.length);
    for (const machine of first)
      this.#launch(
        machine,
        first.map(({ name, peer }) => `${name}=http://${peer}`),
        "new",
      );
    await this.settle();
    const targetID = (await this.ask("maintenance/status")).header?.member_id;
    // Only the leader accepts this request.
    await Promise.all(
      first.slice(1).map((machine) => this.ask("maintenance/transfer-leadership", { targetID }, machine)),
    );
    await this.settle();
  }

  /** Restarts a member, or starts a newly added one. */
  async startMember(name: string): Promise<void> {
    const { members = [] } = await this.ask("cluster/member/list");
    this.#launch(
      this.#machine(name),
      members.flatMap((member) => member.peerURLs.map((url) => `${member.name ?? name}=${url}`)),
      "existing",
    );
    await this.settle();
  }

  /** Starts a killed member on its data, without waiting for it. etcd then ignores the initial cluster. */
  restart(name: string): void {
    const machine = this.#machine(name);
    this.#launch(machine, [`${name}=http://${machine.peer}`], "existing");
  }

  signal(name: string, signal: "SIGSTOP" | "SIGCONT"): void {
    this.#running.get(this.#machine(name))?.kill(signal);
  }

  kill(name: string): Promise<void> {
    return killAndWait(this.#running.get(this.#machine(name)));
  }

  /** Stops a member gracefully, and resolves when it has exited. */
  async stop(name: string): Promise<void> {
    const child = this.#running.get(this.#machine(name));
    if (child?.kill("SIGTERM") === true) await once(child, "exit");
  }

  /**
   * Waits until the running members agree on a running leader and on the applied index, or, if they lack a quorum,
   * until they have no leader.
   */
  async settle(): Promise<void> {
    if (!(await until(() => this.#isSettled().catch(() => false), SETTLE_WITHIN_MS)))
      throw new Error("the real cluster did not agree on a leader and an applied index in time");
  }

  async ask(path: string, body: object = {}, machine = [...this.#running.keys()][0]): Promise<Answer> {
    const url = `http://${present(machine, "a member that runs").client}/v3/${path}`;
    const answer = await fetch(url, { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(5_000) });
    return (await answer.json()) as Answer;
  }

  async destroy(): Promise<void> {
    await Promise.all([...this.#running.values()].map(killAndWait));
    await rm(this.folder, { recursive: true, force: true });
  }

  async #isSettled(): Promise<boolean> {
    const all = await Promise.all(
      [...this.#running.keys()].map((machine) => this.ask("maintenance/status", {}, machine)),
    );
    // With authentication on, an anonymous status request fails, so wait a fixed time instead.
    if (all.some(({ message }) => message?.includes("user name is empty")))
      return sleep(all.length > 1 ? 250 : 0).then(() => true);
    const { leader, raftIndex } = all[0] ?? {};
    if (leader === undefined) return all.length * 2 <= ((await this.ask("cluster/member/list")).members?.length ?? 0);
    return (
      all.some(({ header }) => header?.member_id === leader) &&
      all.every((one) => one.leader === leader && one.raftAppliedIndex === raftIndex)
    );
  }

  #machine(name: string): Machine {
    return present(
      this.#machines.find((machine) => machine.name === name),
      `the machine ${name}`,
    );
  }

  #launch(machine: Machine, cluster: readonly string[], state: "new" | "existing"): void {
    const { name, client, peer } = machine;
    const flags = [
      `--name=${name}`,
      `--data-dir=${join(this.folder, name)}`,
      `--listen-client-urls=http://${client}`,
      `--advertise-client-urls=http://${client}`,
      `--listen-peer-urls=http://${peer}`,
      `--initial-advertise-peer-urls=http://${peer}`,
      `--initial-cluster=${cluster.join(",")}`,
      `--initial-cluster-state=${state}`,
    ];
    const child = spawn(this.#etcd, [...flags, ...this.#flags], { stdio: "ignore", env: PLAIN_ENV });
    this.#running.set(machine, child);
    child.once("exit", () => this.#running.delete(machine));
  }
}

/** The user's environment is not passed on, because its variables might point to another cluster. */
export const PLAIN_ENV = { PATH: process.env["PATH"] ?? "", LC_ALL: "C.UTF-8" };

export async function killAndWait(child: ChildProcess | undefined): Promise<void> {
  if (child?.kill("SIGKILL") === true) await once(child, "exit");
}

const idOf = (data: string | Buffer) => createHash("sha1").update(data).digest("hex").slice(0, 16);

/** etcd derives ids from the peer URLs and a token. This finds a token that gives sixteen-digit ids in name order. */
function identities(first: readonly Machine[]): {
  readonly token: number;
  readonly ids: readonly string[];
  readonly cluster: string;
} {
  for (let token = 0; ; token += 1) {
    const ids = first.map(({ peer }) => idOf(`http://${peer}${token}`));
    const cluster = idOf(Buffer.from(ids.join(""), "hex"));
    // The last four digits of a member's id are the first digits of its lease ids.
    const areGood = ids.every((id, i) => /^[^0].{11}[^08]/u.test(id) && (ids[i - 1] ?? "") < id);
    if (areGood && !cluster.startsWith("0")) return { token, ids, cluster };
  }
}

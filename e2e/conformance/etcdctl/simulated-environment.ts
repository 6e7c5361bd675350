/**
 * Runs an etcdctl session on a simulated cluster: members m1, m2, … at loopback addresses, three spare machines, and
 * consoles. Time is virtual, so a session of several minutes runs quickly.
 */
import { assert } from "../../../engine/base/assert.ts";
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import { releaseOf } from "../../../engine/node/release.ts";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { Command, ConsoleInput, ProcessId } from "../../../engine/bus/command.ts";
import type { SimulatorEvent } from "../../../engine/bus/events.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type { ProcessSpec } from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import type { EtcdOptions } from "../../../engine/systems/etcd/about.ts";
import type { Bytes } from "../../../engine/systems/etcd/core/api/bytes.ts";
import { Console } from "../../../engine/systems/etcd/core/ctl/console.ts";
import type { ConsoleConfig, ConsoleEvent } from "../../../engine/systems/etcd/core/ctl/console-types.ts";
import type { Tool } from "../../../engine/systems/etcd/core/ctl/tree/index.ts";
import { type Printed, type SessionEnvironment, type SessionHead, SPARE } from "./environment.ts";

const LATENCY = { latencyMin: 200, latencyMax: 800, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
const DISK = { fsyncMin: 200, fsyncMax: 900, tornWrites: false };
/** The longest that members can disagree on the commit index, which is sent at once and with each heartbeat. */
const SETTLE: Micros = 120 * MS;
const STEP: Micros = 5 * MS;

export class SimulatedEnvironment implements SessionEnvironment {
  names: SessionEnvironment["names"];
  readonly consoles: number;
  readonly #sim: Simulator;
  readonly #host: InlineHost;
  /** Set if a simulated process threw, which is a bug in Lockstep. */
  #panic: string | null = null;
  readonly #printed = new Map<ProcessId, Printed>();
  /**
   * Consoles that are running a session's command. The shell's own messages there are not part of the tool's output.
   */
  readonly #inSession = new Set<ProcessId>();

  /** Starts a cluster with m1 as its leader. */
  static async start(head: SessionHead, consoles: number): Promise<SimulatedEnvironment> {
    const environment = new SimulatedEnvironment(head, consoles);
    await environment.until(() => false, 3 * SECOND);
    await environment.#learnNames();
    if (head.members > 1) await environment.#elect(head.members);
    return environment;
  }

  private constructor(head: SessionHead, consoles: number) {
    // The last console is reserved for this class's own commands.
    this.consoles = consoles;
    const machines = Array.from({ length: head.members + SPARE }, (_, i) => `m${i + 1}` as ProcessId);
    const addresses = Object.fromEntries(machines.map((id, i) => [address(2379, i + 1), id]));
    const release = releaseOf(head.etcd);
    const console: ConsoleConfig = { addresses, endpoints: address(2379, 1), release };
    this.names = {
      cluster: "",
      members: [],
      addresses: Object.fromEntries([
        ...machines.flatMap((_, i) => [
          [`ep:${i + 1}`, address(2379, i + 1)],
          [`peer:${i + 1}`, address(2380, i + 1)],
        ]),
        ["ep:dead", address(2379, 0)],
      ]),
    };
    const sim = renameMachines(ALL_SYSTEMS.sim({ seed: 1, config: runConfig(head) }));
    const desks = Array.from(
      { length: consoles + 1 },
      (_, i): ProcessSpec => ({ id: idOf(i), kind: "client", config: console, present: true }),
    );
    const processes = [...sim.processes.filter(({ kind }) => kind === "member"), ...desks];
    this.#sim = new Simulator({ ...sim, processes }, ({ process, event }) => {
      if (process !== null) this.#receive(process, event as ConsoleEvent | SimulatorEvent);
    });
    this.#host = new InlineHost((spec, env) =>
      spec.kind === "client" ? new Console(spec.config as ConsoleConfig, env) : ALL_SYSTEMS.build(spec, env),
    );
  }

  /** Virtual time. */
  get now(): Micros {
    return this.#sim.now;
  }

  run(console: number, args: readonly string[], stdin: Bytes | null, tool: Tool = "etcdctl"): void {
    const id = idOf(console);
    this.#printed.set(id, { ...this.printed(console), code: null });
    this.#inSession.add(id);
    if (tool === "etcdctl") return this.#ask(id, { do: "run", args, stdin });
    const quoted = args.map((word) => `'${word.replaceAll("'", "'\\''")}'`);
    this.#ask(id, { do: "line", text: [tool, ...quoted].join(" ") });
  }

  /** Enters text at the shell prompt, as a user would. */
  paste(console: number, text: string): void {
    this.#inSession.delete(idOf(console));
    this.#ask(idOf(console), { do: "line", text });
  }

  type(console: number, text: string): void {
    // After the command has exited, the text would go to the shell.
    if (this.printed(console).code === null) this.#ask(idOf(console), { do: "type", text });
  }

  end(console: number): void {
    this.#ask(idOf(console), { do: "eof" });
  }

  interrupt(console: number): void {
    this.#ask(idOf(console), { do: "interrupt" });
  }

  vanish(console: number): void {
    this.#do({ type: "crash", process: idOf(console) });
  }

  printed(console: number): Printed {
    return this.#printed.get(idOf(console)) ?? { stdout: "", stderr: "", code: null };
  }

  until(condition: () => boolean, limit: Micros): Promise<boolean> {
    const end = this.#sim.now + limit;
    while (!condition()) {
      if (this.#sim.now >= end) return Promise.resolve(false);
      this.#sim.runInline(this.#host, Math.min(end, this.#sim.now + STEP));
      if (this.#panic !== null) throw new Error(this.#panic);
    }
    return Promise.resolve(true);
  }

  async settle(): Promise<void> {
    await this.until(() => false, SETTLE);
  }

  async leaseGone(id: string): Promise<boolean> {
    return (await this.#runReserved(["lease", "timetolive", id])).stdout.includes("already expired");
  }

  async kill(member: string): Promise<void> {
    this.#do({ type: "crash", process: member as ProcessId });
    await this.until(() => false, 3 * SECOND);
  }

  async restart(member: string): Promise<void> {
    this.#do({ type: "restart", process: member as ProcessId });
    await this.until(() => false, 3 * SECOND);
  }

  async join(member: string): Promise<void> {
    this.#do({ type: "spawn", process: member as ProcessId });
    await this.until(() => false, 3 * SECOND);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** Reads the ids that etcd assigned. */
  async #learnNames(): Promise<void> {
    const { stdout } = await this.#runReserved(["member", "list", "-w", "json"]);
    // Ids have 64 bits, so they are parsed from text.
    const id = (text: string | undefined) => BigInt(text ?? "0").toString(16);
    const members = [...stdout.matchAll(/"ID":(\d+),"name":"(\w+)"/g)].sort(([, , a = ""], [, , b = ""]) =>
      a < b ? -1 : 1,
    );
    this.names = {
      ...this.names,
      cluster: id(/"cluster_id":(\d+)/.exec(stdout)?.[1]),
      members: members.map(([, decimal]) => ({ id: id(decimal) })),
    };
  }

  /** Transfers leadership with etcdctl, as the recorder does. */
  async #elect(members: number): Promise<void> {
    const endpoints = Array.from({ length: members }, (_, i) => address(2379, i + 1)).join(",");
    const id = this.names.members[0]?.id ?? "";
    const { code, stderr } = await this.#runReserved(["--endpoints", endpoints, "move-leader", id]);
    assert(code === 0, `m1 becomes the leader: ${stderr}`);
    await this.settle();
  }

  /** Runs a command to completion on the reserved console. */
  async #runReserved(args: readonly string[]): Promise<Printed> {
    const before = this.printed(this.consoles);
    this.run(this.consoles, args, "");
    const ended = await this.until(() => this.printed(this.consoles).code !== null, 30 * SECOND);
    const after = this.printed(this.consoles);
    assert(ended, `${args.join(" ")} ends`);
    return {
      ...after,
      stdout: after.stdout.slice(before.stdout.length),
      stderr: after.stderr.slice(before.stderr.length),
    };
  }

  #ask(client: ProcessId, input: ConsoleInput): void {
    this.#do({ type: "console", client, input });
  }

  #do(command: Command): void {
    const refusal = this.#sim.command(command, this.#host);
    if (refusal !== null) throw new Error(`${command.type} is refused: ${JSON.stringify(refusal)}`);
  }

  #receive(process: ProcessId, event: ConsoleEvent | SimulatorEvent): void {
    const printed = this.#printed.get(process) ?? { stdout: "", stderr: "", code: null };
    if (event.type === "console-output" && (event.said === undefined || !this.#inSession.has(process)))
      this.#printed.set(process, { ...printed, [event.stream]: printed[event.stream] + event.text });
    else if (event.type === "panicked") this.#panic ??= `${process} panicked: ${event.stack}`;
    else if (event.type === "console-exit") {
      this.#printed.set(process, { ...printed, code: event.code });
    }
  }
}

/**
 * Addresses are numeric, like the recorder's, because the tool's output depends on that. 2379 is the client port, and
 * 2380 the peer port.
 */
const address = (port: 2379 | 2380, machine: number) => `127.0.0.1:${port}${machine}`;

const idOf = (console: number) => `c${console + 1}` as ProcessId;

/** Uses etcd's default timing. The quota is the only server flag that sessions set. */
function runConfig({ etcd: release, members, server = [] }: SessionHead) {
  const quota = server
    .map((flag) => /^--quota-backend-bytes=(\d+)$/.exec(flag)?.[1])
    .find((bytes) => bytes !== undefined);
  const etcd: EtcdOptions = {
    release: releaseOf(release),
    ...(quota === undefined ? {} : { quotaBytes: Number(quota) }),
  };
  const { network, disk } = { network: LATENCY, disk: DISK };
  return { ...DEFAULT_CONFIG, system: "etcd", members, timing: "etcd", clients: 0, network, disk, etcd } as const;
}

/** Sessions call the machines m1, m2, …, and a run calls them n1, n2, … or n1:2379. This renames them in plain data. */
function renameMachines<T>(data: T): T {
  const name = (text: string) =>
    text
      .replace(/(?<![0-9A-Za-z])n([1-9]):(2379|2380)\b/g, "127.0.0.1:$2$1")
      .replace(/(?<![0-9A-Za-z])n(?=[1-9](?![0-9A-Za-z]))/g, "m");
  if (typeof data === "string") return name(data) as T;
  if (Array.isArray(data)) return data.map(renameMachines) as T;
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [name(key), renameMachines(value)])) as T;
}

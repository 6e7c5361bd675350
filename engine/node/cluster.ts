/** The gateway without a page: the simulation runs in this thread, paced by Node's timers. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setImmediate, setTimeout } from "node:timers";
import type { Call, Etcd, EtcdOptions, Injection, Report } from "../../bin/etcd.mjs";
import { SECOND } from "../base/units.ts";
import { type ParsedFault, readCondition, readFaults, readInjection } from "../gateway/faults/file.ts";
import { unreachableFaults } from "../gateway/faults/unreachable.ts";
import { HeadlessRun } from "../gateway/headless-run.ts";
import type { RunNotice } from "../gateway/notices.ts";
import { GatewaySession } from "../gateway/session.ts";
import type { GatewayInput } from "../gateway/protocol.ts";
import { gatewaySpec } from "../gateway/spec.ts";
import type { RunToShare } from "../run/run-file.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ProcessId } from "../bus/command.ts";
import { clientStopOf, type Fault } from "../verify/fault.ts";
import { holds } from "../verify/predicate.ts";
import { ClientSignals, stopObstacles } from "./client-signals.ts";
import { ConnectionManager } from "./connection-manager.ts";
import { checkOptions } from "./options.ts";
import { Ports } from "./ports.ts";
import { ProcessTree } from "./process-tree.ts";
import { injectionOf, type Logged, reportOf } from "./report.ts";

type Options = ReturnType<typeof checkOptions> & {
  /** Receives what the clients send, even after the record is full. */
  readonly onInputs?: (inputs: readonly GatewayInput[]) => void;
};

const DEFAULT_TIMEOUT_MS = 30_000;
/** In seconds. The warning repeats each time the lag doubles. */
const FIRST_LAG_WARNING = 0.5;

export async function startEtcd(given: EtcdOptions = {}): Promise<Etcd> {
  const options = checkOptions(given);
  const faults = readFaults(options.faults, gatewaySpec(options.seed, options.ports).config);
  const cluster = await HeadlessCluster.start(options, faults, ProcessTree.forThisProcess());
  for (const message of unreachableFaults(faults, options.ports.length, stopObstacles(true))) cluster.warn(message);
  return cluster;
}

export class HeadlessCluster implements Etcd {
  readonly endpoints: string[];
  readonly #options: Options;
  readonly #ports: Ports;
  readonly #run: HeadlessRun;
  readonly #session: GatewaySession;
  readonly #tree: ProcessTree | null;
  readonly #signals: ClientSignals;
  readonly #events: Logged[] = [];
  /** The first injection of each fault, which `inject` returns. */
  readonly #injections = new WeakMap<Fault, Injection>();
  /** The calls of this turn, for `onCall`. */
  readonly #calls: Call[] = [];
  /** The user's callbacks run between turns, because an exception inside a round would look like a member's panic. */
  #delivered = 0;
  readonly #ended: Promise<void>;
  #lag = 0;
  #nextLagWarning = FIRST_LAG_WARNING;
  #wake = (): void => undefined;

  /** @param tree the processes that faults may pause and kill. `stop` closes it. */
  static async start(
    options: Options,
    faults: readonly ParsedFault[],
    tree: ProcessTree | null = null,
  ): Promise<HeadlessCluster> {
    return new HeadlessCluster(
      options,
      faults,
      tree,
      await Ports.listen(options.ports, options.tls, options.allowedHosts),
    );
  }

  private constructor(options: Options, faults: readonly ParsedFault[], tree: ProcessTree | null, ports: Ports) {
    this.endpoints = ports.endpoints;
    this.#options = options;
    this.#ports = ports;
    this.#tree = tree;
    this.#signals = new ClientSignals(
      tree,
      (slot) => ports.manager?.processesAt(slot) ?? [],
      (message) => this.warn(message),
    );
    this.#run = new HeadlessRun(ALL_SYSTEMS, gatewaySpec(options.seed, ports.numbers, options), {
      faults,
      onNotice: (notice, fault) => this.#log(notice, fault),
      onClientFault: (slot) => this.#checkSharing(slot),
      onCall:
        options.onCall &&
        (({ client, connection, method, key, isWrite, ttl, lock }) => {
          const times = { time: this.#run.time, seconds: this.#seconds };
          this.#calls.push({ ...times, client, connection, method, key, isWrite, ttl, lock });
        }),
      processes: this.#signals,
    });
    this.#run.warmUp();
    this.#session = new GatewaySession(
      this.#run,
      () => performance.now(),
      (name) => this.warn(`${name} inherits an earlier client's fault, because all eight client slots are taken`),
    );
    ports.manager = new ConnectionManager((inputs) => {
      options.onInputs?.(inputs);
      this.#session.receive(inputs);
      this.#wake();
    }, options.maxRequestBytes);
    this.#ended = this.#runLoop();
  }

  get env(): Etcd["env"] {
    const [bare, urls] = [this.endpoints.join(), this.endpoints.map((one) => `http://${one}`).join()];
    return { ETCDCTL_ENDPOINTS: bare, ETCD_ENDPOINTS: bare, ETCD_URLS: urls };
  }

  get leader(): string | null {
    return this.#run.state.leader;
  }

  /** The names of the clients that have connected so far. */
  get clients(): string[] {
    return [...this.#run.clients.names];
  }

  get record(): RunToShare {
    return this.#run.record;
  }

  async inject(text: string, withinMs = DEFAULT_TIMEOUT_MS): Promise<Injection> {
    const fault = readInjection(text, this.#run.spec.config);
    const { injector } = this.#run;
    const withdraw = fault.trigger.on === "time" ? null : injector.schedule(fault);
    const stop = clientStopOf(fault.action);
    let refusalsBefore = this.#signals.refusals;
    const attempt = (canInject: boolean): Injection | Error | null => {
      if (withdraw === null) {
        refusalsBefore = this.#signals.refusals;
        if (canInject) injector.inject(fault);
      }
      const injection = this.#injections.get(fault);
      if (injection !== undefined) return injection;
      if (stop === null || this.#signals.refusals === refusalsBefore) return null;
      return new Error(`"${text}" could not be injected: ${this.#signals.lastRefusal}`);
    };
    try {
      const result = await this.#retryUntil(attempt, withinMs, `"${text}" could not be injected`);
      if (result instanceof Error) throw result;
      return result;
    } catch (error) {
      withdraw?.();
      throw error;
    }
  }

  async until(text: string, withinMs = DEFAULT_TIMEOUT_MS): Promise<void> {
    const predicate = readCondition(text, this.#run.spec.config);
    await this.#retryUntil(() => holds(predicate, this.#run.state) || null, withinMs, `"${text}" did not hold`);
  }

  async stop(): Promise<Report> {
    this.#tree?.close();
    this.#ports.close();
    this.#wake();
    await this.#ended;
    return reportOf(this.#run, this.#events, this.#lag);
  }

  warn(message: string): void {
    this.#log({ time: this.#run.time, type: "warning", message });
  }

  get #seconds(): number {
    return this.#run.position.at / SECOND;
  }

  #log(notice: RunNotice, fault?: Fault): void {
    const event = { ...notice, seconds: this.#seconds };
    this.#events.push(event);
    if (event.type === "injected" && fault !== undefined && !this.#injections.has(fault))
      this.#injections.set(fault, injectionOf(event));
  }

  #deliver(): void {
    for (const call of this.#calls.splice(0)) this.#options.onCall?.(call);
    while (this.#delivered < this.#events.length) {
      const event = this.#events[this.#delivered] as Logged;
      this.#delivered += 1;
      this.#options.onEvent?.(event);
      if (event.type === "injected") this.#options.onFault?.(injectionOf(event));
    }
  }

  #checkSharing(slot: ProcessId): void {
    if (this.#ports.manager?.isShared(slot) !== true) return;
    const [name] = this.#run.clients.namesAt(slot);
    this.warn(
      `that fault hits every process that counts as "${name}": they cannot be told apart, or more than eight are connected`,
    );
  }

  #checkLag(skipped: number): void {
    this.#lag += skipped / SECOND;
    if (this.#lag < this.#nextLagWarning) return;
    this.#nextLagWarning = 2 * this.#lag;
    this.warn(
      `the cluster's clock is ${this.#lag.toFixed(1)} s behind the wall clock, so leases and faults last longer than stated; is the machine overloaded?`,
    );
  }

  async #runLoop(): Promise<void> {
    while (this.#ports.manager !== null) {
      const { skipped } = this.#session;
      const hadClient = this.#run.injector.origin !== null;
      // After Ctrl+C the processes run again, and need replies in order to exit cleanly.
      if (this.#tree?.isClosed === true)
        for (const slot of this.#run.pausedSlots) this.#run.injector.repair({ type: "resume", process: slot });
      const outputs = await this.#session.turn();
      this.#ports.manager?.receive(outputs);
      if (hadClient) this.#checkLag(this.#session.skipped - skipped);
      this.#deliver();
      const { idleMs } = this.#session;
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        if (idleMs === 0) setImmediate(resolve);
        else timer = setTimeout(resolve, idleMs);
      });
      clearTimeout(timer);
    }
    this.#deliver();
    for (const observer of this.#run.observers) observer(false);
  }

  /** Tries after each round and each applied entry, until the attempt succeeds. */
  #retryUntil<T>(attempt: (canInject: boolean) => T | null, withinMs: number, failure: string): Promise<T> {
    const endsMs = performance.now() + withinMs;
    return new Promise((resolve, reject) => {
      const observer = (canInject: boolean): boolean => {
        const isStopped = this.#ports.manager === null;
        const found = isStopped ? null : attempt(canInject);
        if (found !== null) resolve(found);
        else if (isStopped) reject(new Error(`${failure} before the cluster was stopped`));
        else if (canInject && performance.now() > endsMs) reject(new Error(`${failure} within ${withinMs} ms`));
        else return false;
        return true;
      };
      if (this.#ports.manager === null) observer(false);
      else this.#run.observers.add(observer);
      this.#wake();
    });
  }
}

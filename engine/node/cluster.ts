/** The gateway without a page: the simulation runs in this thread, paced by Node's timers. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import type { Etcd, EtcdOptions, Injection, Report } from "../../bin/etcd.mjs";
import { SECOND } from "../base/units.ts";
import { type ParsedFault, readCondition, readEffect, readFaults } from "../gateway/faults/file.ts";
import { unreachableFaults } from "../gateway/faults/unreachable.ts";
import { HeadlessRun } from "../gateway/headless-run.ts";
import type { RunNotice } from "../gateway/notices.ts";
import { GatewaySession } from "../gateway/session.ts";
import { gatewaySpec } from "../gateway/spec.ts";
import type { RunToShare } from "../scenario/run-file.ts";
import { ALL_SYSTEMS } from "../scenario/systems.ts";
import type { ProcessId } from "../sim/command.ts";
import { holds } from "../verify/predicate.ts";
import { ConnectionManager } from "./connection-manager.ts";
import { checkOptions } from "./options.ts";
import { Ports } from "./ports.ts";
import { injectionOf, type Logged, reportOf } from "./report.ts";

type Options = ReturnType<typeof checkOptions>;

const DEFAULT_TIMEOUT_MS = 30_000;
/** In seconds. The warning repeats each time the lag doubles. */
const FIRST_LAG_WARNING = 0.5;

export async function startEtcd(given: EtcdOptions = {}): Promise<Etcd> {
  const options = checkOptions(given);
  const faults = readFaults(options.faults, gatewaySpec(options.seed, options.ports).config);
  const cluster = await HeadlessCluster.start(options, faults);
  for (const message of unreachableFaults(faults, options.ports.length)) cluster.warn(message);
  return cluster;
}

export class HeadlessCluster implements Etcd {
  readonly endpoints: string[];
  readonly #options: Options;
  readonly #ports: Ports;
  readonly #run: HeadlessRun;
  readonly #session: GatewaySession;
  readonly #events: Logged[] = [];
  /** The user's callbacks run between turns, because an exception inside a round would look like a member's panic. */
  #delivered = 0;
  readonly #ended: Promise<void>;
  #lag = 0;
  #nextLagWarning = FIRST_LAG_WARNING;
  #wake = (): void => undefined;

  static async start(options: Options, faults: readonly ParsedFault[]): Promise<HeadlessCluster> {
    return new HeadlessCluster(options, faults, await Ports.listen(options.ports, options.tls, options.allowedHosts));
  }

  private constructor(options: Options, faults: readonly ParsedFault[], ports: Ports) {
    this.endpoints = ports.endpoints;
    this.#options = options;
    this.#ports = ports;
    this.#run = new HeadlessRun(ALL_SYSTEMS, gatewaySpec(options.seed, ports.numbers, options.release), {
      faults,
      onNotice: (notice) => this.#log(notice),
      onClientFault: (slot) => this.#checkSharing(slot),
    });
    this.#run.warmUp();
    this.#session = new GatewaySession(
      this.#run,
      () => performance.now(),
      (name) => this.warn(`${name} inherits an earlier client's fault, because all eight client slots are taken`),
    );
    ports.manager = new ConnectionManager((inputs) => {
      this.#session.receive(inputs);
      this.#wake();
    });
    this.#ended = this.#runLoop();
  }

  get env(): Etcd["env"] {
    const [bare, urls] = [this.endpoints.join(), this.endpoints.map((one) => `http://${one}`).join()];
    return { ETCDCTL_ENDPOINTS: bare, ETCD_ENDPOINTS: bare, ETCD_URLS: urls };
  }

  get leader(): string | null {
    return this.#run.state.leader;
  }

  get record(): RunToShare {
    return this.#run.record;
  }

  async inject(text: string, withinMs = DEFAULT_TIMEOUT_MS): Promise<Injection> {
    const effect = readEffect(text, this.#run.spec.config);
    const attempt = (canInject: boolean): Injection | null => {
      const fault = { trigger: { on: "time", at: 0 }, ...effect, waits: true, label: text } as const;
      if (!canInject || this.#run.injector.inject(fault) !== null) return null;
      const event = this.#events.findLast(({ type }) => type === "injected");
      return event?.type === "injected" ? injectionOf(event) : null;
    };
    return await this.#retryUntil(attempt, withinMs, `"${text}" could not be injected`);
  }

  strike(text: string, withinMs?: number): Promise<Injection> {
    return this.inject(text, withinMs);
  }

  async until(text: string, withinMs = DEFAULT_TIMEOUT_MS): Promise<void> {
    const predicate = readCondition(text, this.#run.spec.config);
    await this.#retryUntil(() => holds(predicate, this.#run.state) || null, withinMs, `"${text}" did not hold`);
  }

  async stop(): Promise<Report> {
    this.#ports.close();
    this.#wake();
    await this.#ended;
    return reportOf(this.#run, this.#events, this.#lag);
  }

  warn(message: string): void {
    this.#log({ time: this.#run.time, type: "warning", message });
  }

  #log(notice: RunNotice): void {
    this.#events.push({ ...notice, seconds: this.#run.position.at / SECOND });
  }

  #deliver(): void {
    while (this.#delivered < this.#events.length) {
      const event = this.#events[this.#delivered] as Logged;
      this.#delivered += 1;
      this.#options.onEvent?.(event);
      if (event.type !== "injected") continue;
      this.#options.onFault?.(injectionOf(event));
      this.#options.onStrike?.(injectionOf(event));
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
      const outputs = await this.#session.turn();
      this.#ports.manager?.receive(outputs);
      if (hadClient) this.#checkLag(this.#session.skipped - skipped);
      this.#deliver();
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        timer = setTimeout(resolve, this.#session.idleMs);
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

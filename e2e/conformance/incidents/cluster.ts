/** A three-member etcd with clientv3's defaults: the steady writer, and lock holders with a lease. */
import { MS, SECOND } from "../../../engine/base/units.ts";
import type { Command, ProcessId } from "../../../engine/bus/command.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import type { Env, Process, ProcessSpec } from "../../../engine/bus/process.ts";
import { nearest } from "../../../engine/bus/timers.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../../../engine/run/config.ts";
import { RunExecution } from "../../../engine/run/execution.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { LeaseGrantResponse } from "../../../engine/systems/etcd/core/api/messages.ts";
import { type ClientOutcome, EtcdClient } from "../../../engine/systems/etcd/core/client/client.ts";
import { etcdClientConfig } from "../../../engine/systems/etcd/core/client/config.ts";
import { accountIn } from "../../../engine/systems/all/account.ts";
import { STEADY_WRITER } from "../../../engine/systems/etcd/services.ts";
import type { Cost } from "../../../engine/trace/cost.ts";
import type { Delta } from "../../../engine/trace/view.ts";
import { type Figures, figuresOf } from "./figures.ts";

export const MEMBERS = ["n1", "n2", "n3"] as ProcessId[];

const RECORDED = /^(call-|keep-alive-|etcd-lease-expired|role-changed|crashed|console-output)/;

export interface Setup extends Partial<RunConfig> {
  /** In seconds. Without it, there are no holders. */
  readonly ttl?: number;
  /** The number of holders that know only one member, for each member. Default: three holders, which know all. */
  readonly holdersEach?: number;
  /** A further client reads from every member, ten times a second. */
  readonly reads?: boolean;
  readonly engine?: number;
}

/** With a `ttl` it holds a lease, and otherwise it reads. */
function client({ endpoints, ttl }: Setup & { endpoints: ProcessId[] }, env: Env): Process {
  const etcd = new EtcdClient(etcdClientConfig(endpoints), env);
  let due: number | null = 6 * SECOND + env.rng.below(ttl ? 3 * SECOND : 100 * MS);
  const take = (outcomes: readonly ClientOutcome[]): void => {
    for (const outcome of outcomes)
      if (outcome.type === "answer" && outcome.method === "Lease/LeaseGrant")
        etcd.keepAlive((outcome.body as LeaseGrantResponse).id);
  };
  return {
    step(input, stamp) {
      take(etcd.on(input, stamp));
      if (due === null || due > stamp.mono) return;
      if (ttl) etcd.call("Lease/LeaseGrant", { ttl });
      else for (const endpoint of MEMBERS) etcd.call("KV/Range", { key: "w" }, { timeout: 5 * SECOND, endpoint });
      due = ttl ? null : due + 100 * MS;
    },
    flush() {
      take(etcd.take());
      const timers = etcd.timers([due]);
      env.out.wake(nearest(timers), timers);
    },
    checkpoint: () => null,
    restore() {},
  };
}

export class Cluster {
  readonly clients: readonly ProcessId[];
  readonly events: TraceEvent[] = [];
  /** When an entry committed for the first time, in microseconds. */
  readonly commitTimes: number[] = [];
  leader = MEMBERS[0] as ProcessId;
  readonly #live: RunExecution;

  /** Runs until every client is at work. */
  constructor(seed: number, { ttl, holdersEach, reads, engine, ...settings }: Setup = {}) {
    const config: RunConfig = {
      ...DEFAULT_CONFIG,
      system: "etcd",
      members: 3,
      timing: "etcd",
      preVote: true,
      clients: 0,
      ...settings,
      etcd: { writer: true, ...settings.etcd },
    };
    const endpoints = holdersEach
      ? MEMBERS.flatMap((member) => Array.from({ length: holdersEach }, () => [member]))
      : MEMBERS.map((_, i) => [...MEMBERS.slice(i), ...MEMBERS.slice(0, i)]);
    const specOf = (id: string, own: object): ProcessSpec => ({
      id: id as ProcessId,
      kind: "client",
      present: true,
      config: own,
    });
    const holders = ttl ? endpoints.map((known, i) => specOf(`h${i + 1}`, { endpoints: known, ttl })) : [];
    const probes = [...(reads ? [specOf("reader", { endpoints: MEMBERS })] : []), ...holders];
    this.clients = [STEADY_WRITER, ...probes.map(({ id }) => id)];
    this.#live = new RunExecution(
      { seed, config, ...(engine && { engine }) },
      null,
      {
        ...ALL_SYSTEMS,
        build: (spec, env) =>
          probes.includes(spec)
            ? client(spec.config as never, { ...env, ...(engine && { engine }) })
            : ALL_SYSTEMS.build(spec, env),
        sim(spec) {
          const sim = ALL_SYSTEMS.sim(spec);
          return { ...sim, processes: [...sim.processes, ...probes] };
        },
      },
      { hashes: false },
    );
    let committed = 0;
    this.#live.listener = (traced) => {
      const { event, process } = traced;
      if (event.type === "commit-advanced" && event.to > committed) {
        committed = event.to;
        this.commitTimes.push(traced.at);
      }
      if (event.type === "role-changed" && event.role === "leader") this.leader = process as ProcessId;
      if (RECORDED.test(event.type)) this.events.push({ ...traced });
    };
    this.wait(12 + ((seed * 37) % 100) / 1_000);
  }

  get now(): number {
    return this.#live.sim.now / SECOND;
  }

  get followers(): ProcessId[] {
    return MEMBERS.filter((id) => id !== this.leader);
  }

  get view(): Delta {
    const { sim, fold } = this.#live;
    fold.settle(sim.now, sim.n, null);
    return fold.keyframe();
  }

  get cost(): Cost {
    return accountIn(this.view).account.cost;
  }

  wait(seconds: number): void {
    const { sim, inline, checks } = this.#live;
    sim.runInline(inline, sim.now + Math.round(seconds * SECOND));
    if (checks.violation) throw new Error(`${checks.violation.rule} is violated`);
  }

  /** Like `send`, for a command that the cluster's state may not allow. */
  attempt(command: Command): void {
    this.#live.sim.command(command, this.#live.inline);
  }

  send(...commands: Command[]): void {
    for (const command of commands) {
      const refusal = this.#live.sim.command(command, this.#live.inline);
      if (refusal) throw new Error(refusal.rule);
    }
  }

  /** Types a line into the console, and returns what that prints within a second. */
  type(text: string): string {
    const before = this.events.length;
    this.send({ type: "console", client: "c1" as ProcessId, input: { do: "line", text } });
    this.wait(1);
    return this.events
      .slice(before)
      .flatMap(({ event }) => (event.type === "console-output" ? event.text : []))
      .join("");
  }

  /** The holders whose keep-alive streams are at these members now. */
  holdersAt(...members: ProcessId[]): ProcessId[] {
    return this.clients.filter((id) => {
      const { event } =
        this.events.findLast(
          (one) => one.process === id && one.event.type === "call-sent" && one.event.method === "Lease/LeaseKeepAlive",
        ) ?? {};
      return event?.type === "call-sent" && members.includes(event.member);
    });
  }

  /** Whether the holder has given up its lease, or the servers have ended it. */
  hasLost(holder: ProcessId): boolean {
    const own = this.events.flatMap(({ process, event }) => (process === holder ? event : []));
    const leases = own.flatMap((event) => (event.type === "keep-alive-sent" ? event.lease : []));
    return (
      own.some(({ type }) => type === "keep-alive-lost") ||
      this.events.some(({ event }) => event.type === "etcd-lease-expired" && leases.includes(event.lease))
    );
  }

  /** The times, in seconds, of a process's events of this type. */
  timesOf(type: TraceEvent["event"]["type"], process = STEADY_WRITER): number[] {
    return this.events.flatMap((one) => (one.process === process && one.event.type === type ? one.at / SECOND : []));
  }

  /** What the steady writer has seen since `from`, in seconds. */
  figuresSince(from: number): Figures {
    const writes = this.cost.writes.filter(({ client }) => client === STEADY_WRITER);
    const ends = writes.map(({ at, fate }) => ({ at: at / SECOND, hasFailed: fate !== "succeeded" }));
    return figuresOf(ends, from, this.now);
  }
}

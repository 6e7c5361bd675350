/**
 * A simulated etcd cluster for tests and mutants, with a probe process that exchanges raw client frames with its
 * members.
 */
import { assert } from "../../../engine/base/assert.ts";
import { SECOND } from "../../../engine/base/units.ts";
import { DEFAULT_CONFIG, type RunConfig } from "../../../engine/run/config.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { Command, ProcessId } from "../../../engine/bus/command.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type { Process, ProcessInput } from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import { watchBytes } from "../../../engine/systems/etcd/core/api/flow.ts";
import type { LeaseId } from "../../../engine/systems/etcd/core/api/ids.ts";
import * as m from "../../../engine/systems/etcd/core/api/messages.ts";
import {
  type ClientFrame,
  type GrpcMetadata,
  type ServerFrame,
  type StreamMethod,
  UNARY,
  type UnaryMethod,
} from "../../../engine/systems/etcd/core/api/methods.ts";
import { create, type Descriptor } from "../../../engine/systems/etcd/core/api/proto.ts";

export const PLAIN: GrpcMetadata = { token: null, hasLeader: false };

export const id = (name: string): ProcessId => name as ProcessId;
export const lease = (n: number): LeaseId => String(n) as LeaseId;
const PROBE = id("c1");
export const [N1, N2, N3] = [id("n1"), id("n2"), id("n3")] as const;

/** A process that only forwards the messages it receives. */
export class Probe implements Process {
  readonly #receive: (input: ProcessInput) => void;
  constructor(receive: (input: ProcessInput) => void) {
    this.#receive = receive;
  }
  step(input: ProcessInput): void {
    this.#receive(input);
  }
  flush(): void {}
  checkpoint(): unknown {
    return null;
  }
  restore(): void {}
}

export interface ProbeStream {
  readonly member: ProcessId;
  readonly call: number;
  readonly got: object[];
  /** Whether the client has stopped reading from the stream. */
  slow: boolean;
}

export class ProbedCluster {
  readonly sim: Simulator;
  readonly events: TraceEvent[] = [];
  readonly #host: InlineHost;
  readonly #ids: readonly ProcessId[];
  readonly #connections = new Map<ProcessId, string>();
  readonly #open = new Set<string>();
  readonly #answers = new Map<number, object>();
  readonly #streams = new Map<number, ProbeStream>();
  #calls = 0;
  #dials = 0;

  constructor(members: number, given: Partial<RunConfig> = {}) {
    const config = {
      ...DEFAULT_CONFIG,
      system: "etcd",
      timing: "etcd",
      preVote: true,
      clients: 0,
      members,
      ...given,
    } as const;
    const sim = ALL_SYSTEMS.sim({ seed: 1, config });
    this.#ids = sim.processes.filter(({ present }) => present).map(({ id: process }) => process);
    this.#host = new InlineHost((spec, env) =>
      spec.id === PROBE ? new Probe((input) => this.#receive(input)) : ALL_SYSTEMS.build(spec, env),
    );
    const processes = [...sim.processes, { id: PROBE, kind: "client", present: true, config: null } as const];
    this.sim = new Simulator({ ...sim, processes }, (event) => void this.events.push({ ...event }));
    this.until(() => this.leader !== null);
    for (const member of this.#ids) this.dial(member);
  }

  dial(member: ProcessId): void {
    this.#dials += 1;
    const connection = `${PROBE}/${this.#dials}`;
    this.#connections.set(member, connection);
    this.sim.outOf(PROBE).open(connection, member);
    this.until(() => this.#open.has(connection));
  }

  #receive(input: ProcessInput): void {
    if (input.type === "connected") this.#open.add(input.connection);
    if (input.type !== "received") return;
    const frame = input.data as ServerFrame;
    if (frame.type === "answer") this.#answers.set(frame.call, frame.body);
    else if (frame.type === "error") this.#answers.set(frame.call, frame.error);
    else if (frame.type === "message") this.#message(frame.call, frame.body);
  }

  #message(call: number, body: object): void {
    const stream = this.#streams.get(call);
    if (stream === undefined) return;
    stream.got.push(body);
    if (!stream.slow && "events" in body)
      this.send(stream.member, { type: "window", call, bytes: watchBytes(body as m.WatchResponse) });
  }

  /** Makes a slow stream read its backlog and all later responses. */
  resumeReading(stream: ProbeStream): void {
    stream.slow = false;
    const bytes = (stream.got as m.WatchResponse[]).reduce((sum, response) => sum + watchBytes(response), 0);
    this.send(stream.member, { type: "window", call: stream.call, bytes });
  }

  send(member: ProcessId, frame: ClientFrame): void {
    this.sim.outOf(PROBE).transmit(this.#connections.get(member) as string, frame);
  }

  start(member: ProcessId, method: UnaryMethod, given: object = {}, metadata: GrpcMetadata = PLAIN): number {
    this.#calls += 1;
    const body: object = create(UNARY[method].request as Descriptor<object>, given);
    this.send(member, { type: "call", call: this.#calls, method, metadata, body });
    return this.#calls;
  }

  answer(call: number): object | null {
    return this.#answers.get(call) ?? null;
  }

  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows the response type
  call<T = object>(member: ProcessId, method: UnaryMethod, given: object = {}, metadata: GrpcMetadata = PLAIN): T {
    const call = this.start(member, method, given, metadata);
    this.until(() => this.#answers.has(call));
    return this.#answers.get(call) as T;
  }

  open(member: ProcessId, method: StreamMethod, metadata: GrpcMetadata = PLAIN): ProbeStream {
    this.#calls += 1;
    const stream: ProbeStream = { member, call: this.#calls, got: [], slow: false };
    this.#streams.set(stream.call, stream);
    this.send(member, { type: "open", call: stream.call, method, metadata });
    return stream;
  }

  watch(member: ProcessId, given: Partial<m.WatchCreateRequest>): ProbeStream {
    const stream = this.open(member, "Watch/Watch");
    const createRequest = create(m.WatchCreateRequest, given);
    this.send(member, { type: "send", call: stream.call, body: create(m.WatchRequest, { createRequest }) });
    return stream;
  }

  keepAlive(stream: ProbeStream, of: LeaseId): void {
    this.send(stream.member, { type: "send", call: stream.call, body: create(m.LeaseKeepAliveRequest, { id: of }) });
  }

  order(command: Command): void {
    const refused = this.sim.command(command, this.#host);
    assert(refused === null, `the command is carried out: ${JSON.stringify(refused)}`);
  }

  until(condition: () => boolean, limit = 60 * SECOND): void {
    const end = this.sim.now + limit;
    while (!condition()) {
      if (this.sim.nextAt > end) throw new Error("timed out waiting for the condition");
      this.sim.runRoundInline(this.#host);
    }
  }

  pass(span: number): void {
    this.sim.runInline(this.#host, this.sim.now + span);
  }

  /** The member that most recently became leader. */
  get leader(): ProcessId | null {
    const found = this.events.findLast(
      ({ event }) => event.type === "role-changed" && "role" in event && event.role === "leader",
    );
    return found?.process ?? null;
  }

  get follower(): ProcessId {
    return this.#ids.find((member) => member !== this.leader) as ProcessId;
  }

  hashes(): number[] {
    return this.#ids.map((member) => this.call<{ readonly hash: number }>(member, "Maintenance/HashKV").hash);
  }
}

/** The events of a watch stream, as `PUT key@revision`. */
export const eventsOf = ({ got }: ProbeStream): string[] =>
  (got as m.WatchResponse[]).flatMap(({ events }) =>
    events.map(({ type, kv }) => `${type} ${kv?.key ?? ""}@${kv?.modRevision ?? 0}`),
  );

/**
 * A simulated etcd cluster for replaying recordings. Requests go directly to a member, without a client library, and
 * time advances only while the caller waits.
 */
import { type Micros, MS, SECOND } from "../../../engine/base/units.ts";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import type { ProcessId } from "../../../engine/bus/command.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type { Env, ProcessInput } from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import type { EtcdOptions } from "../../../engine/systems/etcd/about.ts";
import type { EtcdError } from "../../../engine/systems/etcd/core/api/errors.ts";
import { watchBytes } from "../../../engine/systems/etcd/core/api/flow.ts";
import type { WatchResponse } from "../../../engine/systems/etcd/core/api/messages.ts";
import type {
  ClientFrame,
  GrpcMetadata,
  ServerFrame,
  StreamMethod,
  UnaryMethod,
} from "../../../engine/systems/etcd/core/api/methods.ts";
import { Probe } from "./probe.ts";

const PROBE = "c1" as ProcessId;
/** Longer than any response takes, even after the loss of a leader. */
const RESPONSE_TIMEOUT: Micros = 60 * SECOND;

export type ProbeResult = { readonly body: object } | { readonly error: EtcdError };

export interface OpenStream {
  readonly call: number;
  /** Responses that have not been consumed yet. */
  readonly got: object[];
  ended: boolean;
  error: EtcdError | null;
}

export class EtcdCluster {
  readonly sim: Simulator;
  readonly #host: InlineHost;
  readonly #members: readonly ProcessId[];
  #calls = 0;
  #connections = 0;
  #connection = "";
  #connected = false;
  #metadata: GrpcMetadata = { token: null, hasLeader: false };
  readonly #answers = new Map<number, ProbeResult>();
  readonly #streams = new Map<number, OpenStream>();

  /** @param isQuick whether the network is as fast as loopback */
  constructor(members: number, etcd: EtcdOptions, isQuick = false) {
    const config = {
      ...DEFAULT_CONFIG,
      system: "etcd",
      members,
      timing: "etcd",
      clients: 0,
      preVote: true,
      etcd,
      ...(isQuick && { network: { ...DEFAULT_CONFIG.network, latencyMin: 100, latencyMax: 300 } }),
    } as const;
    const sim = ALL_SYSTEMS.sim({ seed: 1, config });
    const received = (input: ProcessInput): void => this.#onInput(input);
    this.#host = new InlineHost((spec, env: Env) =>
      spec.id === PROBE ? new Probe(received) : ALL_SYSTEMS.build(spec, env),
    );
    this.#members = sim.processes.filter(({ kind, present }) => kind === "member" && present).map(({ id }) => id);
    this.sim = new Simulator(
      { ...sim, processes: [...sim.processes, { id: PROBE, kind: "client", present: true, config: null }] },
      null,
    );
    this.#connect();
  }

  /** Waits until the target member knows a leader and serves requests. */
  #connect(): void {
    this.until(() => {
      if (this.#connected) return true;
      if (this.#connection === "") this.#dial();
      return false;
    });
    this.call("KV/Range", { ...EMPTY_RANGE });
  }

  #dial(): void {
    this.#connections += 1;
    this.#connection = `${PROBE}/${this.#connections}`;
    this.sim.outOf(PROBE).open(this.#connection, this.#members[0] as ProcessId);
  }

  #onInput(input: ProcessInput): void {
    if (input.type === "connected") this.#connected = true;
    if (input.type === "closed") {
      this.#connection = "";
      this.#connected = false;
      for (const stream of this.#streams.values()) stream.ended = true;
    }
    if (input.type !== "received") return;
    const frame = input.data as ServerFrame;
    if (frame.type === "pong" || frame.type === "settings" || frame.type === "goaway") return;
    const stream = this.#streams.get(frame.call);
    if (frame.type === "answer") this.#answers.set(frame.call, { body: frame.body });
    else if (frame.type === "message") {
      stream?.got.push(frame.body);
      if ("events" in frame.body)
        this.#send({ type: "window", call: frame.call, bytes: watchBytes(frame.body as WatchResponse) });
    } else if (frame.type === "end") {
      if (stream !== undefined) stream.ended = true;
    } else if (stream === undefined) this.#answers.set(frame.call, { error: frame.error });
    else {
      stream.ended = true;
      stream.error = frame.error;
    }
  }

  #send(frame: ClientFrame): void {
    this.sim.outOf(PROBE).transmit(this.#connection, frame);
  }

  /** Runs until `condition` is true. Returns false on timeout. */
  until(condition: () => boolean, limit: Micros = RESPONSE_TIMEOUT): boolean {
    const end = this.sim.now + limit;
    while (!condition()) {
      if (this.sim.nextAt > end) return false;
      this.sim.runRoundInline(this.#host);
    }
    return true;
  }

  pass(span: Micros): void {
    this.sim.runInline(this.#host, this.sim.now + span);
  }

  // ── calls ──

  start(method: UnaryMethod, body: object): number {
    this.#calls += 1;
    const call = this.#calls;
    this.#send({ type: "call", call, method, metadata: this.#metadata, body });
    return call;
  }

  /**
   * Sends later requests as this user, or unauthenticated if `name` is null.
   *
   * @returns the error, or null
   */
  logIn(name: string | null, password: string): string | null {
    this.#metadata = { ...this.#metadata, token: null };
    if (name === null) return null;
    const answer = this.call("Auth/Authenticate", { name, password });
    if ("error" in answer) return answer.error.message;
    this.#metadata = { ...this.#metadata, token: (answer.body as { readonly token: string }).token };
    return null;
  }

  answerOf(call: number): ProbeResult | null {
    return this.#answers.get(call) ?? null;
  }

  await(call: number, limit: Micros = RESPONSE_TIMEOUT): ProbeResult {
    this.until(() => this.#answers.has(call), limit);
    return this.#answers.get(call) ?? { error: { code: 4, message: "no answer came" } };
  }

  call(method: UnaryMethod, body: object): ProbeResult {
    return this.await(this.start(method, body));
  }

  cancel(call: number): void {
    this.#send({ type: "cancel", call });
  }

  // ── streams ──

  open(method: StreamMethod): OpenStream {
    this.#calls += 1;
    const stream: OpenStream = { call: this.#calls, got: [], ended: false, error: null };
    this.#streams.set(stream.call, stream);
    this.#send({ type: "open", call: stream.call, method, metadata: this.#metadata });
    return stream;
  }

  send({ call }: OpenStream, body: object): void {
    this.#send({ type: "send", call, body });
  }

  halfClose({ call }: OpenStream): void {
    this.#send({ type: "half-close", call });
  }

  close({ call }: OpenStream): void {
    this.#send({ type: "cancel", call });
    this.#streams.delete(call);
  }

  // ── faults ──

  /** Restarts every member from its disk. A graceful stop syncs the disk first, and a kill does not. */
  restart(mode: "graceful" | "kill"): void {
    if (mode === "graceful") this.pass(100 * MS);
    for (const process of this.#members) this.#command({ type: "crash", process });
    this.#streams.clear();
    this.until(() => this.#connection === "");
    for (const process of this.#members) this.#command({ type: "restart", process });
    this.#connect();
  }

  #command(command: Parameters<Simulator["command"]>[0]): void {
    const refusal = this.sim.command(command, this.#host);
    if (refusal !== null) throw new Error(`${command.type}: ${refusal.rule}`);
  }
}

const EMPTY_RANGE = {
  key: "\0",
  rangeEnd: "",
  limit: 0,
  revision: 0,
  sortOrder: "NONE",
  sortTarget: "KEY",
  serializable: false,
  keysOnly: false,
  countOnly: false,
  minModRevision: 0,
  maxModRevision: 0,
  minCreateRevision: 0,
  maxCreateRevision: 0,
};

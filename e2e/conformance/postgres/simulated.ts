/** Runs the steps of a recording on the simulated PostgreSQL servers. */
import { present } from "../../../engine/base/assert.ts";
import { MS, SECOND } from "../../../engine/base/units.ts";
import type { Command, ProcessId } from "../../../engine/bus/command.ts";
import { InlineHost } from "../../../engine/bus/host.ts";
import type { Out, Process, ProcessInput, ProcessSpec } from "../../../engine/bus/process.ts";
import { Simulator } from "../../../engine/bus/simulator.ts";
import { datagram } from "../../../engine/systems/postgres/core/failover-manager.ts";
import {
  type PgClientMessage,
  type PgResponse,
  type PgServerMessage,
  resultIn,
} from "../../../engine/systems/postgres/core/protocol.ts";
import { PostgresServer, type ServerConfig } from "../../../engine/systems/postgres/core/server.ts";
import {
  ACTIVITY,
  DEADLOCK_TIMEOUT_MS,
  OBSERVER,
  PostgresNormaliser,
  type PostgresStep,
  sessionsIn,
  type Setup,
  type StepOutcome,
} from "./trace.ts";

const [MAIN, REPLICA, CLIENTS] = ["main", "replica", "clients"] as [ProcessId, ProcessId, ProcessId];
/** A program's timeouts are either shorter than this and fire within their step, or so long that they never fire. */
const STEP_DURATION = SECOND;

export class SimulatedPostgres {
  readonly #sim: Simulator;
  readonly #host: InlineHost;
  readonly #normaliser = new PostgresNormaliser();
  /** Open connections by name. A name can be reused. */
  readonly #open = new Map<string, string>();
  #opened = 0;
  #heard: Record<string, PgResponse[]> = {};
  #primary = MAIN;

  constructor({ pool, replica }: Setup) {
    const server = (id: ProcessId): ProcessSpec => {
      const config: ServerConfig = {
        isAlone: replica === undefined,
        synchronous: replica === "sync" && id === MAIN,
        settings: { deadlock_timeout: DEADLOCK_TIMEOUT_MS },
        pool: pool ?? null,
        prepared: [],
        firstPid: id === MAIN ? 1_000 : 2_000,
      };
      return { id, kind: "member", present: true, config };
    };
    const clients: Process = {
      step: (input) => this.#receive(input),
      flush() {},
      checkpoint: () => null,
      restore() {},
    };
    this.#host = new InlineHost(({ id, config }, env) =>
      id === CLIENTS ? clients : new PostgresServer(config as ServerConfig, env),
    );
    this.#sim = new Simulator(
      {
        seed: 1,
        processes: [server(MAIN), server(REPLICA), { id: CLIENTS, kind: "client", present: true, config: null }],
        network: { latencyMin: MS, latencyMax: MS, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 },
        disk: { fsyncMin: 10, fsyncMax: 10, tornWrites: false },
        settings: { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] },
      },
      null,
    );
    if (replica !== undefined) this.#appoint(MAIN, 1);
    this.#settle();
  }

  runStep(step: PostgresStep): StepOutcome {
    this.#do(step);
    this.#settle();
    this.#do({ op: "query", conn: OBSERVER, sql: ACTIVITY, direct: true });
    this.#settle();
    const { [OBSERVER]: observed, ...heard } = this.#heard;
    this.#heard = {};
    const activity = present(resultIn(present(observed?.at(-1), "the observer's answer")), "its rows");
    // Restoring a checkpoint after each step also tests checkpoints, during every kind of wait.
    const server = this.#host.get(this.#primary);
    if (!(server instanceof PostgresServer)) throw new Error(`${this.#primary} is not a server`);
    const saved = structuredClone(server.checkpoint());
    server.restore(saved);
    const queued = saved.changing.clients.filter((client) => client.queued !== null);
    return { heard: this.#normaliser.heard(heard), sessions: sessionsIn(activity, queued.length) };
  }

  get #out(): Out {
    return this.#sim.outOf(CLIENTS);
  }

  #do(step: PostgresStep): void {
    switch (step.op) {
      case "query":
        if (!this.#open.has(step.conn)) this.#connect(step);
        return this.#send(step.conn, { type: "pg-query", n: 1, sql: step.sql });
      case "cancel":
        return this.#send(step.conn, { type: "pg-cancel" });
      case "close":
        this.#out.close(this.#open.get(step.conn) ?? "");
        return void this.#open.delete(step.conn);
      case "cut":
        return this.#command({ type: "partition", groups: [[MAIN], [REPLICA]] });
      case "restart":
        this.#command({ type: "crash", process: MAIN });
        return this.#command({ type: "restart", process: MAIN });
      case "failover":
        this.#command({ type: "crash", process: MAIN });
        return this.#appoint(REPLICA, 2);
    }
  }

  #connect({ conn, node, direct = false }: PostgresStep & { op: "query" }): void {
    const connection = `${conn}/${++this.#opened}`;
    this.#open.set(conn, connection);
    this.#out.open(connection, (node as ProcessId | undefined) ?? this.#primary);
    this.#send(conn, { type: "pg-startup", name: conn, direct });
  }

  #receive(input: ProcessInput): void {
    if (input.type !== "received" && input.type !== "closed") return;
    const [conn = ""] = input.connection.split("/");
    if (input.type === "closed") return void this.#open.delete(conn);
    const message = input.data as PgServerMessage;
    if (message.type === "pg-answer") (this.#heard[conn] ??= []).push({ said: message.said, status: message.status });
  }

  #appoint(primary: ProcessId, timeline: number): void {
    this.#primary = primary;
    for (const server of [MAIN, REPLICA])
      this.#out.send(server, datagram({ type: "pg-check", regime: { timeline, primary } }));
  }

  #send(conn: string, message: PgClientMessage): void {
    this.#out.transmit(this.#open.get(conn) ?? "", message);
  }

  #command(command: Command): void {
    this.#sim.command(command, this.#host);
  }

  #settle(): void {
    this.#sim.runInline(this.#host, this.#sim.now + STEP_DURATION);
  }
}

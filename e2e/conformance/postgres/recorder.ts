/**
 * Records steps on real PostgreSQL servers. They give no signal when they are idle, so the recorder waits for the
 * simulation's outcome: the same number of responses and the same session states. After a timeout, it records whatever
 * state it finds.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { until } from "../loopback.ts";
import type { RealPostgresCluster } from "./real-cluster.ts";
import {
  ACTIVITY,
  DEADLOCK_TIMEOUT_MS,
  PostgresNormaliser,
  OBSERVER,
  type StepOutcome,
  sessionsIn,
  type Setup,
  type PostgresStep,
} from "./trace.ts";
import { PostgresConnection } from "./wire.ts";

const REST_WITHIN_MS = 10_000;

export class PostgresRecorder {
  readonly #cluster: RealPostgresCluster;
  readonly #isPooled: boolean;
  readonly #wires = new Map<string, PostgresConnection>();
  readonly #normaliser = new PostgresNormaliser();
  #observer: PostgresConnection | null = null;
  #console: PostgresConnection | null = null;
  #isStreaming: boolean;

  constructor(cluster: RealPostgresCluster, { pool, replica }: Setup) {
    this.#cluster = cluster;
    this.#isPooled = pool !== undefined;
    this.#isStreaming = replica !== undefined;
  }

  async runStep(step: PostgresStep, awaited: StepOutcome): Promise<StepOutcome> {
    await this.#do(step);
    const hasAllResponses = (): boolean =>
      Object.entries(awaited.heard).every(
        ([conn, { length }]) => (this.#wires.get(conn)?.answers.length ?? 0) >= length,
      );
    const rests = async (): Promise<boolean> => {
      const { sessions, areChecked } = await this.#observe();
      return hasAllResponses() && areChecked && isDeepStrictEqual(sessions, awaited.sessions);
    };
    await until(rests, REST_WITHIN_MS);
    // A woken session may start a new wait, with a new deadlock check.
    if (awaited.sessions.some((state) => state.startsWith("waits")))
      await sleep(2 * DEADLOCK_TIMEOUT_MS).then(() => until(rests, REST_WITHIN_MS));
    if (this.#isStreaming) await this.#cluster.waitForReplica();
    const { sessions } = await this.#observe();
    const heard = [...this.#wires].flatMap(([conn, { answers }]) =>
      answers.length === 0 ? [] : [[conn, answers.splice(0)] as const],
    );
    return { heard: this.#normaliser.heard(Object.fromEntries(heard)), sessions };
  }

  close(): void {
    for (const wire of [...this.#wires.values(), this.#observer, this.#console]) wire?.close();
  }

  async #do(step: PostgresStep): Promise<void> {
    switch (step.op) {
      case "query":
        return (await this.#wire(step)).send(step.sql);
      case "cancel":
        return this.#wires.get(step.conn)?.cancel();
      case "close":
        this.#wires.get(step.conn)?.close();
        return void this.#wires.delete(step.conn);
      case "cut":
        this.#isStreaming = false;
        return this.#cluster.cutReplication();
      case "restart":
      case "failover":
        // A crashed machine sends no final messages.
        for (const [conn, { port }] of this.#wires)
          if (port === this.#cluster.servers.main.port) this.#wires.delete(conn);
        this.#observer = null;
        this.#isStreaming = false;
        return step.op === "restart" ? this.#cluster.start("main") : this.#cluster.failOver();
    }
  }

  async #wire({
    conn,
    node = this.#cluster.primary,
    direct = false,
  }: PostgresStep & { op: "query" }): Promise<PostgresConnection> {
    const known = this.#wires.get(conn);
    const wire = known?.isOpen
      ? known
      : await PostgresConnection.open(this.#cluster.servers[this.#isPooled && !direct ? "pool" : node].port, conn);
    this.#wires.set(conn, wire);
    return wire;
  }

  async #observe(): Promise<{ sessions: readonly string[]; areChecked: boolean }> {
    const { servers, primary } = this.#cluster;
    this.#observer ??= await PostgresConnection.open(servers[primary].port, OBSERVER);
    const activity = await this.#observer.queryOrThrow(
      `${ACTIVITY} AND backend_type = 'client backend' AND application_name <> '${OBSERVER}'`,
    );
    const areChecked = (activity.rows ?? []).every(
      ([pid, , type]) => type !== "Lock" || this.#cluster.hasPassedDeadlockCheck(String(pid)),
    );
    return { sessions: sessionsIn(activity, this.#isPooled ? await this.#queued() : 0), areChecked };
  }

  async #queued(): Promise<number> {
    this.#console ??= await PostgresConnection.open(this.#cluster.servers.pool.port, OBSERVER, "pgbouncer");
    const { rows = [] } = await this.#console.queryOrThrow("SHOW CLIENTS");
    return rows.filter((row) => row.includes("waiting")).length;
  }
}

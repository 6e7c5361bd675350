/** Runs a real PostgreSQL primary on loopback, with a replica and PgBouncer if a program needs them. */
import { spawnSync, type SpawnOptions } from "node:child_process";
import { chownSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { PoolConfig } from "../../../engine/systems/postgres/core/pool.ts";
import { until } from "../loopback.ts";
import type { Installed } from "../real-system.ts";
import { ServerProcess } from "../server-process.ts";
import { NOBODY, PGBOUNCER } from "./installed.ts";
import { DEADLOCK_TIMEOUT_MS, type PostgresNode, OBSERVER, type Setup } from "./trace.ts";
import { PostgresConnection } from "./wire.ts";

const TIMEOUT_MS = 60_000;
const CONF = [
  "listen_addresses=127.0.0.1",
  "unix_socket_directories=",
  "fsync=off",
  "autovacuum=off",
  "jit=off",
  "shared_buffers=16MB",
  "timezone=GMT",
  "logging_collector=on",
  "log_directory=..",
  "log_filename=log",
  "log_line_prefix=",
  "log_min_error_statement=panic",
  "log_lock_waits=on",
  `deadlock_timeout=${DEADLOCK_TIMEOUT_MS}`,
];

type Servers = Readonly<Record<PostgresNode | "pool", ServerProcess>>;

export async function queryValue(port: number, sql: string): Promise<string | null | undefined> {
  const wire = await PostgresConnection.open(port, OBSERVER);
  return (await wire.queryOrThrow(sql).finally(() => wire.close())).rows?.[0]?.[0];
}

const acceptsConnections = (database: string) => (port: number) =>
  PostgresConnection.open(port, OBSERVER, database)
    .then((wire) => wire.close())
    .then(
      () => true,
      () => false,
    );

async function waitForRowCount(port: number, from: string, count: number): Promise<void> {
  if (!(await until(async () => Number(await queryValue(port, `SELECT count(*) FROM ${from}`)) === count, TIMEOUT_MS)))
    throw new Error(`${from} never had ${count} rows`);
}

export class RealPostgresCluster {
  readonly servers: Servers;
  primary: PostgresNode = "main";
  /** The folder of the executables, or `.` if they are on the PATH. */
  bin = ".";
  /** The last program's setup. Null before the first program. */
  #setup: Setup | null = null;

  private constructor(servers: Servers) {
    this.servers = servers;
  }

  /** Servers start in `prepare`, and are stopped when `work` ends. */
  static async with<Outcome>(work: (cluster: RealPostgresCluster) => Promise<Outcome>): Promise<Outcome> {
    // SIGQUIT makes PostgreSQL crash without leaving child processes behind.
    const servers = {
      pool: await ServerProcess.make(),
      replica: await ServerProcess.make("SIGQUIT"),
      main: await ServerProcess.make("SIGQUIT"),
    };
    try {
      if (NOBODY !== null) for (const { folder } of Object.values(servers)) chownSync(folder, NOBODY.uid, NOBODY.gid);
      return await work(new RealPostgresCluster(servers));
    } finally {
      await Promise.all(Object.values(servers).map((server) => server.remove()));
    }
  }

  /** Starts the servers that `setup` needs, ends the previous program's sessions and drops its tables. */
  async prepare(installed: Installed, setup: Setup): Promise<void> {
    const { main, replica, pool } = this.servers;
    await Promise.all([replica.kill(), pool.kill()]);
    if (this.#setup === null) this.#install(installed);
    if (this.#setup === null || (this.#setup.replica ?? setup.replica) !== undefined)
      await this.start("main", setup.replica === "sync");
    this.#setup = setup;
    this.primary = "main";
    await waitForRowCount(
      main.port,
      "(SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()) ended",
      0,
    );
    await queryValue(main.port, "SET synchronous_commit = local; DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    if (setup.replica !== undefined) await this.#startReplica();
    if (setup.pool !== undefined) await this.#startPool(setup.pool);
  }

  start(node: PostgresNode, isSynchronous = false): Promise<void> {
    const server = this.servers[node];
    const conf = [...CONF, `port=${server.port}`, `synchronous_standby_names=${isSynchronous ? "*" : ""}`];
    return server.start(
      join(this.bin, "postgres"),
      ["-D", this.#dataFolder(node), ...conf.flatMap((line) => ["-c", line])],
      acceptsConnections("postgres"),
      this.#spawnOptions,
    );
  }

  waitForReplica(): Promise<void> {
    return queryValue(this.servers.main.port, "SELECT pg_current_wal_flush_lsn()").then((lsn) =>
      waitForRowCount(this.servers.replica.port, `pg_last_wal_replay_lsn() lsn WHERE lsn >= '${lsn}'`, 1),
    );
  }

  async cutReplication(): Promise<void> {
    await queryValue(this.servers.replica.port, "ALTER SYSTEM SET primary_conninfo = ''");
    await queryValue(this.servers.replica.port, "SELECT pg_reload_conf()");
    await waitForRowCount(this.servers.main.port, "pg_stat_replication", 0);
  }

  async failOver(): Promise<void> {
    await this.servers.main.kill();
    await queryValue(this.servers.replica.port, "SELECT pg_promote()");
    this.primary = "replica";
  }

  log(): string {
    return readFileSync(join(this.servers[this.primary].folder, "log"), "latin1");
  }

  /** Whether the server has run its deadlock check for this session's lock wait, which it logs as "still waiting". */
  hasPassedDeadlockCheck(pid: string): boolean {
    const log = this.log();
    const start = `LOG:  process ${pid} `;
    return log.startsWith(`${start}still waiting`, log.lastIndexOf(start));
  }

  get #spawnOptions(): SpawnOptions {
    return { ...NOBODY, cwd: this.servers.main.folder };
  }

  #dataFolder(node: PostgresNode): string {
    return join(this.servers[node].folder, "data");
  }

  #run(tool: string, args: readonly string[]): void {
    const { status, stderr, error } = spawnSync(join(this.bin, tool), args, {
      ...this.#spawnOptions,
      encoding: "utf8",
    });
    if (status !== 0) throw new Error(`${tool}: ${error?.message ?? stderr}`);
  }

  #install({ path }: Installed): void {
    this.bin = dirname(path);
    this.#run("initdb", [
      "-D",
      this.#dataFolder("main"),
      "-U",
      "postgres",
      "-A",
      "trust",
      "-E",
      "UTF8",
      "--locale=C",
      "--no-sync",
    ]);
  }

  async #startReplica(): Promise<void> {
    const { port } = this.servers.main;
    await rm(this.#dataFolder("replica"), { recursive: true, force: true });
    this.#run("pg_basebackup", [
      "-D",
      this.#dataFolder("replica"),
      "-h",
      "127.0.0.1",
      "-p",
      String(port),
      "-U",
      "postgres",
      "-R",
      "-c",
      "fast",
      "--no-sync",
    ]);
    await this.start("replica");
    await waitForRowCount(port, "pg_stat_replication WHERE state = 'streaming'", 1);
  }

  #startPool({ mode, size }: PoolConfig): Promise<void> {
    const { main, pool } = this.servers;
    const file = join(pool.folder, "pgbouncer.ini");
    const lines = [
      "[databases]",
      `postgres = host=127.0.0.1 port=${main.port} user=postgres`,
      "[pgbouncer]",
      "listen_addr = 127.0.0.1",
      `listen_port = ${pool.port}`,
      "unix_socket_dir =",
      "auth_type = any",
      `pool_mode = ${mode === "transaction" ? mode : "session"}`,
      `default_pool_size = ${size}`,
      ...(mode === "no-reset" ? ["server_reset_query ="] : []),
    ];
    writeFileSync(file, `${lines.join("\n")}\n`);
    return pool.start(PGBOUNCER, [file], acceptsConnections("pgbouncer"), this.#spawnOptions);
  }
}

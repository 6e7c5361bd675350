/** The PostgreSQL server process: the database, its WAL, replication and the connection pool. */
import type { ProcessId } from "../../../bus/command.ts";
import { predates } from "../../../bus/engine-rules.ts";
import type { ConnectionId, Env, Process, ProcessInput, Stamp } from "../../../bus/process.ts";
import { nearest, running } from "../../../bus/timers.ts";
import { RULES } from "./engine-rules.ts";
import { Database } from "./database.ts";
import { withEngine8 } from "./engine8.ts";
import { fatal, TERMINATED } from "./errors.ts";
import type { ReportedRow, ReportedSession } from "./events.ts";
import { type Check, datagram, isNewer, type PrimaryAssignment } from "./failover-manager.ts";
import { replay } from "./heap.ts";
import { PgListener } from "./listener.ts";
import { Log } from "./log.ts";
import { Pool, type PoolConfig } from "./pool.ts";
import type { PgClientMessage } from "./protocol.ts";
import { Replication, type StreamMessage } from "./replication.ts";
import { difference, rowsOf, sessionsOf } from "./report.ts";
import { DEFAULTS, type PgSettings } from "./settings.ts";
import { copyOf, newDatabase } from "./state.ts";

export interface ServerConfig {
  /** A standalone primary. Otherwise the server waits for the failover manager to assign its role. */
  readonly isAlone: boolean;
  /** `synchronous_standby_names = 'ANY 1 (*)'`. */
  readonly synchronous: boolean;
  /** The settings in postgresql.conf. The pool uses the same keepalive settings. */
  readonly settings: Partial<PgSettings>;
  readonly pool: PoolConfig | null;
  /** Setup SQL, which a primary runs if its WAL is empty. */
  readonly prepared: readonly string[];
  readonly firstPid: number;
}

interface ServerState {
  incarnation: number;
  connections: number;
  regime: PrimaryAssignment;
  reportedSessions: readonly ReportedSession[];
  reportedRows: readonly ReportedRow[];
  reportedCommits: number;
}

export class PostgresServer implements Process {
  readonly #config: ServerConfig;
  readonly #env: Env;
  readonly #now: Stamp = { mono: 0, wall: 0, awake: 0 };
  readonly #log: Log;
  readonly #replication: Replication;
  readonly #database: Database;
  readonly #pool: Pool | null;
  readonly #listener: PgListener;
  #state: ServerState = {
    incarnation: 0,
    connections: 0,
    regime: { timeline: 0, primary: null },
    reportedSessions: [],
    reportedRows: [],
    reportedCommits: 0,
  };

  constructor(config: ServerConfig, env: Env) {
    const settings = { ...DEFAULTS, ...config.settings };
    this.#config = config;
    this.#env = env;
    this.#log = new Log(env.out);
    this.#replication = new Replication(this.#log, env.out);
    this.#database = new Database(newDatabase(config.firstPid), {
      now: this.#now,
      isSynchronous: config.synchronous,
      answer: (pid, answer) => this.#listener.onResponse(pid, answer),
      log: (changes) => this.#log.append([{ timeline: this.#state.regime.timeline, changes }]),
      flushed: () => this.#log.state.flushed,
      replicated: () => this.#replication.state.confirmed,
    });
    this.#pool = config.pool && new Pool(config.pool, this.#database, settings, this.#now);
    this.#listener = new PgListener(this.#database, this.#pool, settings, env.out, this.#now);
  }

  step(input: ProcessInput, stamp: Stamp): void {
    Object.assign(this.#now, stamp);
    withEngine8(predates(RULES.refusesUnsupportedSql, this.#env), () => {
      this.#onInput(input);
      this.#listener.settle();
      this.#report();
    });
  }

  flush({ mono, awake }: Stamp): void {
    const ends = [...this.#database.timers(), ...this.#listener.timers(), ...(this.#pool?.timers() ?? [])];
    const timers = running(ends).map((at) => at + awake - mono);
    this.#env.out.wake(nearest(timers), timers);
  }

  checkpoint() {
    const changing = {
      replication: this.#replication.state,
      database: this.#database.state,
      clients: this.#listener.state,
    };
    return { changing: copyOf(changing), own: { ...this.#state }, log: this.#log.state, pool: this.#pool?.state ?? [] };
  }

  restore(checkpoint: unknown): void {
    const { changing, own, log, pool } = checkpoint as ReturnType<PostgresServer["checkpoint"]>;
    ({
      replication: this.#replication.state,
      database: this.#database.state,
      clients: this.#listener.state,
    } = copyOf(changing));
    this.#state = { ...own };
    this.#log.state = log;
    if (this.#pool !== null) this.#pool.state = pool;
  }

  #onInput(input: ProcessInput): void {
    switch (input.type) {
      case "boot":
        this.#state.incarnation = input.incarnation;
        this.#log.recover(input.files);
        this.#restart();
        return this.#config.isAlone ? this.#assumeRole({ timeline: 1, primary: this.#env.id }) : this.#emitRole();
      case "message":
        return this.#onHealthCheck(input.from, (input.message as { data: Check }).data);
      case "synced":
        this.#log.onSynced();
        return this.#replication.onWalFlush();
      case "received":
        return this.#onMessage(input.connection, input.data as PgClientMessage | StreamMessage);
      case "connected":
        return void this.#listener.noteActivity(input.connection);
      case "closed":
        this.#replication.onClose(input.connection);
        return this.#listener.onClose(input.connection);
      default:
    }
  }

  #onMessage(connection: ConnectionId, message: PgClientMessage | StreamMessage): void {
    const { timeline, primary } = this.#state.regime;
    switch (message.type) {
      case "pg-follow":
        if (primary !== this.#env.id || message.timeline !== timeline) return this.#env.out.close(connection);
        return this.#replication.serve(connection, message.history);
      case "pg-wal":
        return connection === this.#replication.state.upstream ? this.#onWal(message) : undefined;
      case "pg-flushed":
        return this.#replication.confirm(connection, message.lsn);
      default:
        if (timeline === 0)
          return this.#listener.rejectClient(connection, fatal("57P03", "the database system is starting up"));
        return this.#listener.onMessage(connection, message);
    }
  }

  #onWal({ after, commits }: StreamMessage & { type: "pg-wal" }): void {
    const { length } = this.#log.state.commits;
    // A message was lost, so the replica reconnects.
    if (after > length) return this.#replication.stop();
    if (after < length) {
      this.#log.rewind(after);
      this.#restart();
    }
    this.#replication.state.isInStep = true;
    this.#log.append(commits);
    for (const { changes } of commits) replay(this.#database.state.heap, changes);
  }

  #onHealthCheck(monitor: ProcessId, check: Check): void {
    if (isNewer(check.regime, this.#state.regime)) this.#assumeRole(check.regime);
    const { regime, incarnation } = this.#state;
    const { id, out } = this.#env;
    if (regime.primary !== null && regime.primary !== id && this.#replication.state.upstream === null)
      this.#replication.follow(regime.primary, regime.timeline, `${id}/${incarnation}/${++this.#state.connections}`);
    const { commits, flushed } = this.#log.state;
    out.send(
      monitor,
      datagram({
        type: "pg-health",
        regime,
        timeline: commits[flushed - 1]?.timeline ?? 0,
        lsn: flushed,
      }),
    );
  }

  /** Sessions survive a promotion. A demotion needs a restart. */
  #assumeRole(regime: PrimaryAssignment): void {
    const [was, is] = [!this.#database.state.isStandby, regime.primary === this.#env.id];
    this.#state.regime = regime;
    this.#replication.stop();
    if (was) this.#restart();
    this.#database.state.isStandby = !is;
    if (was || is) this.#emitRole();
    if (is && this.#log.state.commits.length === 0) this.#runInitStatements();
  }

  /** Restarts the database from its WAL. */
  #restart(): void {
    for (const { connection } of this.#listener.state) this.#listener.rejectClient(connection, TERMINATED);
    if (this.#pool !== null) this.#pool.state = [];
    this.#database.state = newDatabase(this.#database.state.nextPid);
    for (const { changes } of this.#log.state.commits) replay(this.#database.state.heap, changes);
    this.#state.reportedCommits = -1;
  }

  #runInitStatements(): void {
    const pid = this.#database.connect({ ...DEFAULTS, synchronous_commit: "off" });
    for (const sql of ["BEGIN", ...this.#config.prepared, "COMMIT"]) {
      this.#database.ask(pid, sql);
      this.#database.settle();
    }
    this.#database.abandon(pid);
  }

  #emitRole(): void {
    const role = this.#database.state.isStandby ? "replica" : "primary";
    this.#env.out.emit?.({ type: "pg-role", role, timeline: this.#state.regime.timeline });
  }

  #report(): void {
    const [own, db] = [this.#state, this.#database.state];
    const sessions = sessionsOf(db, this.#listener.state, this.#pool?.state ?? []);
    const ofSessions = difference(own.reportedSessions, sessions, ({ pid }) => pid);
    own.reportedSessions = sessions;
    if (ofSessions !== null) this.#env.out.emit?.({ type: "pg-sessions", ...ofSessions });
    if (own.reportedCommits === db.heap.commits) return;
    const rows = rowsOf(db);
    const ofRows = difference(own.reportedRows, rows, ({ row }) => row);
    own.reportedRows = rows;
    own.reportedCommits = db.heap.commits;
    if (ofRows !== null) this.#env.out.emit?.({ type: "pg-rows", ...ofRows });
  }
}

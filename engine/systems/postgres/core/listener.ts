/** The client connections of one server. Each has its own session, or borrows one from the pool. */
import type { Micros } from "../../../base/units.ts";
import type { ConnectionId, Out, Stamp } from "../../../bus/process.ts";
import type { Database } from "./database.ts";
import { fatal } from "./errors.ts";
import { heardAt, nextProbe, type TcpKeepalive } from "./keepalive.ts";
import type { Pid } from "./locks.ts";
import { type Pool, QUERY_WAIT_TIMEOUT } from "./pool.ts";
import type { Login, PgClientMessage, PgNotice, PgResponse, PgServerMessage } from "./protocol.ts";
import type { PgSettings } from "./settings.ts";

export interface PgClientConnection {
  readonly connection: ConnectionId;
  readonly name: string;
  readonly isPooled: boolean;
  pid: Pid | null;
  /** The number of the client's last query. `askedAt` is its arrival time. */
  n: number;
  askedAt: Micros;
  /** The client's query, while it waits for a pooled session. */
  queued: string | null;
  /** The client has disconnected. The pool notices only when the client's turn comes. */
  isGone?: true;
  liveness: TcpKeepalive;
}

const MAX_CONNECTIONS = 100;
/** The simulated network has no TCP ACKs. A response that takes this long probes the client, which may be gone. */
const PROBE_AFTER: Micros = 100_000;

export class PgListener {
  /** Ordered by the arrival of each client's last query. */
  state: PgClientConnection[] = [];
  readonly #database: Database;
  readonly #pool: Pool | null;
  readonly #settings: PgSettings;
  readonly #out: Out;
  readonly #now: Stamp;

  constructor(database: Database, pool: Pool | null, settings: PgSettings, out: Out, now: Stamp) {
    this.#database = database;
    this.#pool = pool;
    this.#settings = settings;
    this.#out = out;
    this.#now = now;
  }

  onMessage(connection: ConnectionId, message: PgClientMessage): void {
    if (message.type === "pg-startup") return this.#logIn(connection, message);
    const client = this.noteActivity(connection);
    if (client === undefined) return;
    if (message.type === "pg-query") {
      Object.assign(client, { n: message.n, askedAt: this.#now.mono, queued: message.sql });
      this.state = [...this.state.filter((other) => other !== client), client];
    } else if (client.pid !== null) this.#database.session(client.pid).signal ??= "cancel";
  }

  noteActivity(connection: ConnectionId): PgClientConnection | undefined {
    const client = this.state.find((one) => one.connection === connection);
    if (client !== undefined) client.liveness = heardAt(this.#now.mono);
    return client;
  }

  onClose(connection: ConnectionId): void {
    const queued = this.state.find((one) => one.connection === connection && one.queued !== null);
    if (queued === undefined) this.#remove(connection);
    else queued.isGone = true;
  }

  #remove(connection: ConnectionId): void {
    const client = this.state.find((one) => one.connection === connection);
    this.state = this.state.filter((other) => other !== client);
    if (client === undefined || client.pid === null) return;
    if (client.isPooled) this.#pool?.onClientDisconnect(client.pid);
    else this.#database.abandon(client.pid);
  }

  rejectClient(connection: ConnectionId, notice: PgNotice): void {
    this.#send(connection, { type: "pg-answer", n: 0, said: [notice], status: null });
    this.#hangUp(connection);
  }

  /** Sends a session's response to its client. */
  onResponse(pid: Pid, answer: PgResponse): void {
    const client = this.state.find((one) => one.pid === pid);
    if (answer.status === null) this.#pool?.forget(pid);
    if (client === undefined) return this.#pool?.takeBack(pid);
    const { connection, n, isPooled } = client;
    const said =
      isPooled && answer.status === null ? [...answer.said, fatal("08P01", "server conn crashed?")] : answer.said;
    this.#send(connection, { type: "pg-answer", n, said, status: answer.status });
    if (answer.status === null || (isPooled && answer.status === "I" && this.#pool?.config.mode === "transaction")) {
      client.pid = null;
      this.#pool?.takeBack(pid);
    }
    if (answer.status === null) return this.#hangUp(connection);
    if (this.#now.mono - client.askedAt < PROBE_AFTER) return;
    client.liveness = { ...client.liveness, unackedSince: this.#now.mono };
    this.#out.probe?.(connection);
  }

  /** Runs the sessions and the pool until no more progress is possible at this instant. */
  settle(): void {
    for (const client of this.state) this.#checkClientTimers(client);
    do {
      this.#pool?.closeOld();
      this.#database.settle();
    } while (this.state.some((client) => this.#forwardQuery(client)));
  }

  timers(): Micros[] {
    return this.state.flatMap((client) => [
      this.#nextKeepalive(client).at,
      ...(client.queued === null ? [] : [client.askedAt + QUERY_WAIT_TIMEOUT]),
    ]);
  }

  #logIn(connection: ConnectionId, { name, direct }: Login): void {
    const { sessions, isStandby } = this.#database.state;
    const isPooled = this.#pool !== null && !direct;
    if (!isPooled && sessions.length >= MAX_CONNECTIONS)
      return this.rejectClient(connection, fatal("53300", "sorry, too many clients already"));
    const pid = isPooled ? null : this.#database.connect({ ...this.#settings, application_name: name });
    this.state.push({
      connection,
      name,
      isPooled,
      pid,
      n: 0,
      askedAt: 0,
      queued: null,
      liveness: heardAt(this.#now.mono),
    });
    this.#send(connection, { type: "pg-ready", standby: isStandby });
  }

  #forwardQuery(client: PgClientConnection): boolean {
    if (client.queued === null) return false;
    client.pid ??= this.#pool?.lend(client.name) ?? null;
    if (client.pid === null) return false;
    if (client.isGone) this.#remove(client.connection);
    else this.#database.ask(client.pid, client.queued);
    client.queued = null;
    return true;
  }

  /** A pooled client's settings apply to the pool's server connection, not to its own socket. */
  #nextKeepalive({ liveness, isPooled, pid }: PgClientConnection): ReturnType<typeof nextProbe> {
    return nextProbe(liveness, isPooled || pid === null ? this.#settings : this.#database.session(pid).settings);
  }

  #checkClientTimers(client: PgClientConnection): void {
    const { connection, queued, askedAt, liveness } = client;
    const { mono } = this.#now;
    if (queued !== null && askedAt + QUERY_WAIT_TIMEOUT <= mono)
      return this.rejectClient(connection, fatal("08P01", "query_wait_timeout"));
    const { at, givesUp } = this.#nextKeepalive(client);
    if (at > mono) return;
    if (givesUp) return this.#hangUp(connection);
    client.liveness = { ...liveness, probes: liveness.probes + 1, probedAt: mono };
    this.#out.probe?.(connection);
  }

  #hangUp(connection: ConnectionId): void {
    this.#out.close(connection);
    this.#remove(connection);
  }

  #send(connection: ConnectionId, message: PgServerMessage): void {
    this.#out.transmit(connection, message);
  }
}

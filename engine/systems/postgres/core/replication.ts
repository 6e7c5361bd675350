/**
 * Streaming replication. A primary sends the WAL that it has flushed. A replica whose WAL has diverged is rewound, as
 * by pg_rewind.
 */
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId, Out } from "../../../bus/process.ts";
import type { Commit, Log } from "./log.ts";

export type StreamMessage =
  | { readonly type: "pg-follow"; readonly timeline: number; readonly history: ReturnType<Log["history"]> }
  | { readonly type: "pg-wal"; readonly after: number; readonly commits: readonly Commit[] }
  | { readonly type: "pg-flushed"; readonly lsn: number };

export interface ReplicationState {
  /** `sent` and `confirmed` are LSNs. */
  replicas: { readonly connection: ConnectionId; sent: number }[];
  confirmed: number;
  upstream: ConnectionId | null;
  /** The replica's WAL is known to be a prefix of the primary's. */
  isInStep: boolean;
}

const initialState = (): ReplicationState => ({ replicas: [], confirmed: 0, upstream: null, isInStep: false });

export class Replication {
  state = initialState();
  readonly #log: Log;
  readonly #out: Out;

  constructor(log: Log, out: Out) {
    this.#log = log;
    this.#out = out;
  }

  stop(): void {
    const { replicas, upstream } = this.state;
    for (const { connection } of replicas) this.#out.close(connection);
    if (upstream !== null) this.#out.close(upstream);
    this.state = initialState();
  }

  onClose(connection: ConnectionId): void {
    if (connection === this.state.upstream) this.state = initialState();
    this.state.replicas = this.state.replicas.filter((one) => one.connection !== connection);
  }

  follow(primary: ProcessId, timeline: number, connection: ConnectionId): void {
    this.state.upstream = connection;
    this.#out.open(connection, primary);
    this.#send(connection, { type: "pg-follow", timeline, history: this.#log.history() });
  }

  serve(connection: ConnectionId, history: ReturnType<Log["history"]>): void {
    const own = new Map(this.#log.history());
    const shared = Math.max(0, ...history.map(([timeline, end]) => Math.min(end, own.get(timeline) ?? 0)));
    const replica = { connection, sent: shared };
    this.state.replicas.push(replica);
    this.#ship(replica);
  }

  confirm(connection: ConnectionId, lsn: number): void {
    if (this.state.replicas.some((one) => one.connection === connection))
      this.state.confirmed = Math.max(this.state.confirmed, lsn);
  }

  /** Called when more of the WAL has been flushed to disk. */
  onWalFlush(): void {
    const { replicas, upstream, isInStep } = this.state;
    const lsn = this.#log.state.flushed;
    for (const replica of replicas) if (replica.sent < lsn) this.#ship(replica);
    if (upstream !== null && isInStep) this.#send(upstream, { type: "pg-flushed", lsn });
  }

  #ship(replica: ReplicationState["replicas"][number]): void {
    const commits = this.#log.state.commits.slice(replica.sent, this.#log.state.flushed);
    this.#send(replica.connection, { type: "pg-wal", after: replica.sent, commits });
    replica.sent += commits.length;
  }

  #send(connection: ConnectionId, message: StreamMessage): void {
    this.#out.transmit(connection, message);
  }
}

/**
 * A failover manager, since PostgreSQL never promotes a replica by itself. It models no particular tool: when the
 * primary stops responding, it detaches the replicas and promotes the one with the newest WAL.
 */
import { type Micros, MS } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { Env, Process, ProcessInput, Stamp } from "../../../bus/process.ts";

/** The failover manager's choice of primary. Each promotion starts a new timeline. */
export interface PrimaryAssignment {
  readonly timeline: number;
  /** Null while a new primary is being chosen. */
  readonly primary: ProcessId | null;
}

export type Check = { readonly type: "pg-check"; readonly regime: PrimaryAssignment };
/** A server's response to a health check. `timeline` and `lsn` identify the last commit on its disk. */
export type PgHealth = {
  readonly type: "pg-health";
  readonly regime: PrimaryAssignment;
  readonly timeline: number;
  readonly lsn: number;
};

/** The envelope for datagrams other than Raft messages. */
export const datagram = (data: Check | PgHealth) => ({ type: "service", data });

export interface MonitorConfig {
  readonly servers: readonly ProcessId[];
  /** With synchronous replication a commit is on two servers, so all but one must respond before a promotion. */
  readonly synchronous: boolean;
}

interface State {
  readonly regime: PrimaryAssignment;
  readonly checksAt: Micros;
  /** The number of health checks since the primary last responded. */
  readonly missed: number;
  /** Responses to the last health check. */
  readonly heard: ReadonlyMap<ProcessId, PgHealth>;
}

const PERIOD: Micros = 500 * MS;
const MISSED_MAX = 4;

export function isNewer(regime: PrimaryAssignment, than: PrimaryAssignment): boolean {
  return regime.timeline === than.timeline
    ? than.primary === null && regime.primary !== null
    : regime.timeline > than.timeline;
}

export class FailoverManager implements Process {
  readonly #config: MonitorConfig;
  readonly #env: Env;
  #state: State;

  constructor(config: MonitorConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#state = {
      regime: { timeline: 1, primary: config.servers[0] ?? null },
      checksAt: 0,
      missed: 0,
      heard: new Map(),
    };
  }

  step(input: ProcessInput): void {
    if (input.type !== "message") return;
    const { data: health } = input.message as { data: PgHealth };
    const { regime, missed, heard } = this.#state;
    if (isNewer(regime, health.regime)) return;
    this.#state = {
      ...this.#state,
      regime: health.regime,
      missed: input.from === regime.primary ? 0 : missed,
      heard: new Map(heard).set(input.from, health),
    };
  }

  flush({ awake }: Stamp): void {
    if (awake >= this.#state.checksAt) {
      const regime = this.#decide();
      const missed = regime === this.#state.regime ? this.#state.missed + 1 : 0;
      this.#state = { regime, missed, checksAt: awake + PERIOD, heard: new Map() };
      for (const server of this.#config.servers) this.#env.out.send(server, datagram({ type: "pg-check", regime }));
    }
    this.#env.out.wake(this.#state.checksAt);
  }

  #decide(): PrimaryAssignment {
    const { regime, missed, heard } = this.#state;
    const { servers, synchronous } = this.#config;
    if (heard.size < (synchronous ? servers.length - 1 : 1)) return regime;
    if (regime.primary !== null) return missed < MISSED_MAX ? regime : { timeline: regime.timeline + 1, primary: null };
    const [best] = [...heard].sort(([, a], [, b]) => b.timeline - a.timeline || b.lsn - a.lsn);
    return { ...regime, primary: best?.[0] ?? null };
  }

  checkpoint(): unknown {
    return this.#state;
  }

  restore(checkpoint: unknown): void {
    this.#state = checkpoint as State;
  }
}

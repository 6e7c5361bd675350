/** What Redis's servers really have, read from their memory, and what they have been asked. */
import { WALL_AT_START } from "../../../../../engine/bus/clock.ts";
import { clientName, MS } from "../../../../../engine/index.ts";
import type { TraceEvent } from "../../../../../engine/bus/events.ts";
import { summarizeValue } from "../../../../../engine/systems/redis/core/messages.ts";
import { Sentinel } from "../../../../../engine/systems/redis/core/sentinel.ts";
import { RedisServer } from "../../../../../engine/systems/redis/core/server.ts";
import type { Sent } from "../raft-record.ts";
import { Truth } from "../truth.ts";

interface TrueKey {
  readonly value: string;
  readonly expireAt: number | null;
}

interface TrueServer {
  readonly id: string;
  readonly isPrimary: boolean;
  readonly key: TrueKey | undefined;
}

/** A key's new state on one server. It has no value if the key is gone. */
interface TrueChange extends Partial<TrueKey> {
  readonly server: string;
  readonly at: number;
  /** The client whose key it wrote or deleted. */
  owner: string | undefined;
  readonly why?: string;
}

export interface TrueCommand {
  readonly id: string;
  readonly who: string;
  readonly server: string;
  readonly args: readonly string[];
  readonly words: string;
  readonly at: number;
  readonly message: Sent | undefined;
  ranAt?: number;
  change?: TrueChange;
  reply?: { readonly value: unknown; readonly message: Sent | undefined };
}

/** A server has crashed or changed its role. */
interface Turn {
  readonly server: string;
  readonly what: string;
  readonly at: number;
  /** The owner and the value of every server's key at that time. */
  readonly owners: Readonly<Record<string, string | undefined>>;
  readonly values: Readonly<Record<string, string | undefined>>;
}

export class RedisTruth extends Truth {
  servers: readonly TrueServer[] = [];
  /** The server that the sentinel takes for the primary, while the sentinel is up. */
  sentinelsChoice: string | undefined;
  /** The server that the sentinel last announced or loaded. It outlasts the sentinel's crash. */
  named: string | undefined;
  /** The last value that each server has reported, which outlasts its memory. */
  readonly reported = new Map<string, TrueKey | undefined>();
  readonly commands: TrueCommand[] = [];
  readonly changes: TrueChange[] = [];
  readonly turns: Turn[] = [];
  /** When each client last wrote its key on a server other than the one that was promoted last. */
  readonly replacedGrants = new Map<string, number>();
  /** The command that first wrote each value. */
  readonly #settings = new Map<string, TrueCommand>();
  /** When each replica last applied a part of the stream while it had no key. */
  readonly #emptyAt = new Map<string, number>();
  readonly #writers = new Map<string, string>();

  ownerOn(id: string): string | undefined {
    return this.#ownerOf(this.keyOn(id), id);
  }

  /** Two primaries can get the same timestamp from two clients. */
  #ownerOf(key: TrueKey | undefined, server: string): string | undefined {
    return key && (this.#writers.get(`${server} ${key.value}`) ?? this.#writers.get(key.value));
  }

  keyOn(id: string): TrueKey | undefined {
    const server = this.server(id);
    return server ? server.key : this.reported.get(id);
  }

  server(id: string): TrueServer | undefined {
    return this.servers.find((one) => one.id === id);
  }

  runs(id: string): boolean {
    return !this.crashed.has(id) && !this.paused.has(id);
  }

  /** Whether the client that set this value has asked for the lock again since. */
  isOld(value: string | undefined): boolean {
    const { who = "", at } = this.#settings.get(value ?? "") ?? {};
    return !this.isOfAttempt(who, at);
  }

  /** The WAIT of a client's present attempt. */
  waitOf(who: string): TrueCommand | undefined {
    return this.commands.findLast((one) => one.who === who && one.args[0] === "WAIT" && this.isOfAttempt(who, one.at));
  }

  /**
   * Whether a replica has had the same change. Only a primary finds a key expired. A replica does not report a deletion if it lacks the key, or if the
   * same command has set the key again.
   */
  isCopied(change: TrueChange): boolean {
    const { server, at, value, expireAt } = change;
    const isSame = (one: TrueChange): boolean =>
      one.value === value && one.expireAt === expireAt && one.why !== "expired";
    if (this.changes.some((one) => one.server !== server && one.at > at && isSame(one))) return true;
    if (value !== undefined) return false;
    const next = this.changes.find((one) => one.server === server && one.at === at && one.value !== undefined);
    return next ? this.isCopied(next) : [...this.#emptyAt].some(([id, time]) => id !== server && time > at);
  }

  /** Whether the client's limit on waiting for the lock has passed in its present attempt. */
  hasRunOutOfTime(who: string): boolean {
    const limit = this.run.spec.config.lab?.params.limit ?? Infinity;
    return (this.gaveUpAt.get(who) ?? 0) - (this.askedAt.get(who) ?? 0) >= limit - 10 * MS;
  }

  /** The server that was promoted last. */
  get promoted(): string | undefined {
    return this.turns.findLast(({ what }) => what === "primary replicaof")?.server;
  }

  /** The server that was promoted last. Once that is no primary, only the sentinel's choice can take its place. */
  get deciding(): string {
    const { promoted = "n1", named = "n1" } = this;
    return !this.server(promoted)?.isPrimary && this.server(named)?.isPrimary ? named : promoted;
  }

  override isReplaced(id: string): boolean {
    return this.server(id)?.isPrimary === true && this.deciding !== id;
  }

  override get selfStyledLeaders(): string[] {
    return this.servers.flatMap(({ id, isPrimary }) => (isPrimary ? id : []));
  }

  override get decidingLeader(): string | undefined {
    return this.selfStyledLeaders.find((id) => id === this.deciding && this.runs(id));
  }

  /** Whether a key is past its TTL, or past the time in its value. Redis deletes such a key only later, if ever. */
  hasExpiredKey(id: string): boolean {
    const { value = "", expireAt = null } = this.keyOn(id) ?? {};
    const endsAt = Math.min(expireAt ?? Infinity, /^\d{13}$/.test(value) ? Number(value) : Infinity);
    return endsAt * MS - WALL_AT_START <= this.at;
  }

  override get takenOverAt(): number {
    const primaries = this.turns.filter(({ what }) => what.startsWith("primary"));
    // A former primary that restarts takes nothing over.
    const isBeside = ({ server }: Turn): boolean => server !== this.promoted && server !== this.deciding;
    return primaries.findLast((turn) => !isBeside(turn))?.at ?? 0;
  }

  get replicasInAll(): number {
    return (this.run.spec.config.lab?.servers ?? 1) - 1;
  }

  /** How many replicas the clients' settings tell them to wait for. */
  get waitsFor(): number {
    const { lab } = this.run.spec.config;
    return lab?.system === "redis-token" ? lab.params.replicas : 0;
  }

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    this.#addServer(String(traced.process), traced);
    this.#addCommand(String(traced.process), traced);
  }

  #addServer(server: string, { event, at }: TraceEvent): void {
    if (event.type === "booted") this.reported.delete(server);
    if (event.type === "redis-offset" && !this.reported.has(server)) this.#emptyAt.set(server, at);
    if (event.type === "redis-link" && event.state === "full-sync")
      this.#writers.delete(`${server} ${this.reported.get(server)?.value}`);
    if (event.type === "redis-key" && event.key === "lock") {
      const { value, expireAt } = event;
      this.changes.push({ server, at, value, expireAt, owner: this.#ownerOf(event, server) });
      this.reported.set(server, event);
    }
    if (event.type === "redis-key-gone" && event.key === "lock") {
      this.changes.push({ server, at, owner: this.#ownerOf(this.reported.get(server), server), why: event.why });
      this.reported.delete(server);
    }
    if (event.type === "sentinel-loaded") this.named = event.primary;
    if (event.type === "sentinel-switch") this.named = event.to;
    if (event.type === "redis-role") this.#addTurn(server, `${event.role} ${event.why.rule}`, at);
    if (event.type === "crashed" && server.startsWith("n")) this.#addTurn(server, "crashed", at);
    // The promotion of a server that already acts as a primary changes no role.
    if (event.type === "sentinel-switch" && this.promoted !== event.to)
      this.#addTurn(event.to, "primary replicaof", at);
  }

  #addTurn(server: string, what: string, at: number): void {
    const keys = [...this.reported];
    this.turns.push({
      server,
      at,
      what,
      owners: Object.fromEntries(keys.map(([id, key]) => [id, this.#ownerOf(key, id)])),
      values: Object.fromEntries(keys.map(([id, key]) => [id, key?.value])),
    });
  }

  #addCommand(process: string, { event, at }: TraceEvent): void {
    if (event.type === "redis-command") return this.#onRun(process, event.connection, event.args, at);
    if (event.type !== "sent" || event.segment?.part !== "data") return;
    const { args, n, reply } = event.segment.data as {
      args?: readonly string[];
      n?: number;
      reply?: { value?: unknown };
    };
    const id = `${event.segment.connection}#${n}`;
    if (args && process.startsWith("c"))
      this.commands.push({
        id,
        who: clientName(process),
        server: event.to,
        args,
        words: args.join(" "),
        at,
        message: this.sent.get(event.message),
      });
    const asked = reply && event.to.startsWith("c") ? this.commands.findLast((one) => one.id === id) : undefined;
    if (asked !== undefined) asked.reply = { value: reply?.value, message: this.sent.get(event.message) };
  }

  /** A server runs the commands of one connection in order, and reports a command just after its change. */
  #onRun(server: string, connection: string, [name]: readonly string[], at: number): void {
    const command = this.commands.find(
      (one) => one.ranAt === undefined && one.id.startsWith(`${connection}#`) && one.args[0] === name,
    );
    if (command === undefined) return;
    command.ranAt = at;
    const change = this.changes.at(-1);
    const isOwn = change?.server === server && change.at === at && change.why !== "expired";
    if (!isOwn || this.commands.some((one) => one.change === change)) return;
    command.change = change;
    const { value } = change;
    if (value === undefined || !command.args.includes(value)) return;
    const before = this.changes.findLast((one) => one.server === server && one !== change);
    if (before?.value !== value || name === "SETNX") {
      change.owner = command.who;
      this.#writers.set(value, command.who).set(`${server} ${value}`, command.who);
      this.#settings.set(value, command);
    }
    if ((this.promoted ?? server) !== server) this.replacedGrants.set(command.who, at);
  }

  override async read(): Promise<void> {
    const { sim, inline } = await this.run.lookahead();
    this.readSimulator(sim);
    this.sentinelsChoice = undefined;
    this.servers = sim.living().flatMap(({ id }): TrueServer | [] => {
      const process = inline.get(id);
      if (process instanceof Sentinel) this.sentinelsChoice = process.checkpoint().state.primary;
      if (!(process instanceof RedisServer)) return [];
      const entry = [...process.executor.keys.entries()].find(({ key }) => key === "lock");
      return {
        id,
        isPrimary: process.link === null,
        key: entry && { value: summarizeValue(entry.value), expireAt: entry.expireAt },
      };
    });
  }
}

/** What Redis's servers really have, read from their memory, and what they have been asked. */
import { clientName } from "../../../../engine/index.ts";
import type { TraceEvent } from "../../../../engine/sim/events.ts";
import { summarizeValue } from "../../../../engine/systems/redis/core/messages.ts";
import { Sentinel } from "../../../../engine/systems/redis/core/sentinel.ts";
import { RedisServer } from "../../../../engine/systems/redis/core/server.ts";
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

interface TrueCommand {
  readonly who: string;
  readonly server: string;
  readonly words: string;
  readonly at: number;
}

export class RedisTruth extends Truth {
  servers: readonly TrueServer[] = [];
  /** The server that the sentinel takes for the primary, while the sentinel is up. */
  sentinelsChoice: string | undefined;
  /** The last value that each server has reported, which outlasts its memory. */
  readonly reported = new Map<string, TrueKey | undefined>();
  readonly sent: TrueCommand[] = [];
  readonly executed: TrueCommand[] = [];
  readonly deletions: {
    readonly server: string;
    readonly owner: string | undefined;
    readonly why: string;
    readonly at: number;
  }[] = [];
  /** The owners of every server's key, whenever a server crashed or changed its role. */
  readonly turns: {
    readonly server: string;
    readonly what: string;
    readonly owners: Readonly<Record<string, string | undefined>>;
  }[] = [];
  repairedAt = 0;
  /** The clients that have written to a server other than the one that was promoted last. */
  readonly replacedGrants = new Set<string>();
  readonly #changedAt = new Map<string, number>();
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

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    const { event, at } = traced;
    const server = String(traced.process);
    if (["booted", "resumed", "mended"].includes(event.type)) this.repairedAt = at;
    if (event.type === "booted") this.reported.delete(server);
    if (event.type === "redis-link" && event.state === "full-sync")
      this.#writers.delete(`${server} ${this.reported.get(server)?.value}`);
    if (event.type === "redis-key" && event.key === "lock") {
      if (this.reported.get(server)?.value !== event.value) this.#changedAt.set(server, at);
      this.reported.set(server, event);
    }
    if (event.type === "redis-key-gone" && event.key === "lock") {
      this.deletions.push({ server, owner: this.#ownerOf(this.reported.get(server), server), why: event.why, at });
      this.reported.delete(server);
    }
    if (event.type === "redis-role" || (event.type === "crashed" && server.startsWith("n"))) {
      const owners = Object.fromEntries([...this.reported].map(([id, key]) => [id, this.#ownerOf(key, id)]));
      this.turns.push({
        server,
        what: event.type === "crashed" ? "crashed" : `${event.role} ${event.why.rule}`,
        owners,
      });
    }
    if (event.type === "redis-command" && event.connection.startsWith("c")) {
      const who = clientName(event.connection.split("/")[0] ?? "");
      const value = this.reported.get(server)?.value ?? "";
      if (event.args.includes(value) && this.#changedAt.get(server) === at)
        this.#writers.set(value, who).set(`${server} ${value}`, who);
      const promoted = this.turns.findLast(({ what }) => what === "primary replicaof")?.server ?? server;
      if (promoted !== server && event.args.includes(value)) this.replacedGrants.add(who);
      this.executed.push({ who, server, words: event.args.join(" "), at });
    }
    if (event.type !== "sent" || event.segment?.part !== "data" || !server.startsWith("c")) return;
    const { args } = event.segment.data as { readonly args?: readonly string[] };
    if (args) this.sent.push({ who: clientName(server), server: event.to, words: args.join(" "), at });
  }

  override async read(): Promise<void> {
    const { sim, inline } = await this.run.lookahead();
    this.at = sim.now;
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

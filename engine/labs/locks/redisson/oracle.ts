/**
 * Determines the actual holder and the waiters of a Redisson lock. The lock is a Redis hash whose one field names the
 * holder; the field's value, a re-entry count, is ignored. The fair lock also keeps its waiters in a Redis list.
 */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { QueueEntry, Oracle } from "../../../systems/contract/oracle.ts";
import { RedisOracle } from "../../../systems/redis/oracle.ts";
import { type LabConfig, serverIds } from "../../config.ts";
import { queueOf } from "./scripts.ts";

class RedissonOracle extends RedisOracle {
  /** Tracks the list of waiters. The trace gives it as one comma-separated string, which may be truncated. */
  readonly #list: RedisOracle;

  constructor(config: LabConfig) {
    super(config.lock, "value", serverIds(config));
    this.#list = new RedisOracle(queueOf(config.lock), "value", serverIds(config));
  }

  override add(traced: TraceEvent): boolean {
    const { event } = traced;
    const isHash = event.type === "redis-key" && event.kind === "hash";
    const changed = super.add(
      isHash ? { ...traced, event: { ...event, value: event.value.replace(/=\d+$/, "") } } : traced,
    );
    return this.#list.add(traced) || changed;
  }

  override onMemoryLost(server: ProcessId): boolean {
    return [super.onMemoryLost(server), this.#list.onMemoryLost(server)].includes(true);
  }

  override allowFallback(): void {
    super.allowFallback();
    this.#list.allowFallback();
  }

  override queue(now: Micros): readonly QueueEntry[] {
    const [holder] = super.queue(now);
    if (holder === undefined) return [];
    const listed = this.#list.queue(now)[0]?.identity.split(", ") ?? [];
    const waiters = listed.filter((identity) => identity !== holder.identity && !identity.endsWith("…"));
    return [
      holder,
      ...waiters.map((identity) => ({
        identity,
        owner: null,
        order: null,
        expiresAt: null,
        renewedAt: null,
        span: null,
      })),
    ];
  }

  override state(): unknown {
    return [super.state(), this.#list.state()];
  }

  override restore([hash, list]: readonly unknown[]): void {
    super.restore(hash);
    this.#list.restore(list);
  }
}

export const oracle = (config: LabConfig): Oracle => new RedissonOracle(config);

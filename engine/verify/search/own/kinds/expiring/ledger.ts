/** Who changed the lock's key in Redis or etcd. */
import type { Micros } from "../../../../../base/units.ts";
import type { LabConfig } from "../../../../../labs/config.ts";
import type { ProcessId } from "../../../../../bus/command.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { clientOf } from "../../../../../systems/contract/oracle.ts";
import { NO_LEASE } from "../../../../../systems/etcd/core/api/ids.ts";
import { Ownership } from "../../../../../systems/etcd/ownership.ts";
import { textToBytes } from "../../../../../systems/redis/core/bytes.ts";
import type { KeyChange, Sent } from "../../facts.ts";
import { argsOf, kindOf, requestIn } from "./renewal.ts";

/** A command's event follows those of its changes, and has the same cause. A replica's changes have no request. */
export function redisChanges(lab: LabConfig, events: readonly TraceEvent[], sent: Sent): KeyChange[] {
  const key = textToBytes(lab.lock);
  const changes: KeyChange[] = [];
  const keys = new Map<string, { owner: ProcessId | null; value: string; at: Micros }>();
  const writers = new Map<string, ProcessId>();
  for (const [i, { at, process: place, event }] of events.entries()) {
    if (place === null) continue;
    const before = keys.get(place);
    const owner = before?.owner ?? null;
    if (event.type === "redis-command") sent.get(event.connection)?.shift();
    if (event.type === "redis-started" && before !== undefined && before.at !== at) {
      keys.delete(place);
      changes.push({ at, place, what: "forgotten", owner });
    }
    if ((event.type !== "redis-key" && event.type !== "redis-key-gone") || event.key !== key) continue;
    let next = i;
    while (events[next]?.event.type.startsWith("redis-key")) next += 1;
    const command = events[next]?.at === at && events[next]?.process === place ? events[next]?.event : undefined;
    const by = command?.type === "redis-command" ? sent.get(command.connection)?.[0]?.request : undefined;
    if (event.type === "redis-key-gone") {
      keys.delete(place);
      // A command that finds the key expired has not removed it.
      changes.push({ at, place, what: event.why, owner, by: event.why === "deleted" ? by : undefined });
      continue;
    }
    const { value, expireAt } = event;
    // Clients may all write the same value.
    const isSame = before?.value === value && !(by?.name.includes("SET") && by.client !== owner);
    const what = before === undefined ? "created" : isSame ? "renewed" : "overwrote";
    if (by !== undefined && !isSame) writers.set(value, by.client);
    keys.set(place, { owner: isSame ? owner : (writers.get(value) ?? null), value, at });
    const repeatedAt = changes.length === 0 ? repetitionOf(lab, events, at, value) : undefined;
    changes.push({ at, place, what, owner, by, isEndless: expireAt === null, repeatedAt });
  }
  return changes;
}

/** When the request that wrote this value is first made again, with that value. */
function repetitionOf(
  lab: LabConfig,
  events: readonly TraceEvent[],
  writtenAt: Micros,
  value: string,
): Micros | undefined {
  const requests = events.flatMap((traced) => requestIn(lab, traced)).filter((one) => argsOf(one).includes(value));
  const first = requests.findLast(({ at }) => at <= writtenAt);
  return first && requests.find((one) => one.at > writtenAt && kindOf(argsOf(one)) === kindOf(argsOf(first)))?.at;
}

export function etcdChanges({ lock, source }: LabConfig, events: readonly TraceEvent[], sent: Sent): KeyChange[] {
  const ownership = new Ownership<ProcessId>({
    follows: ({ key }) => (source?.holder === "prefix" ? key.startsWith(`${lock}/`) : key === lock),
    clientOf,
  });
  return events.flatMap(({ at, event }) => {
    const update = ownership.add(event);
    if (update === null) return [];
    const [connection = "", call] = update.call?.split("#") ?? [];
    const by = sent.get(connection)?.find(({ number }) => number === Number(call))?.request;
    return update.changes.map(({ key: place, before, after, ending }): KeyChange => {
      const gone = ending === "expired" || ending === "forgotten" ? ending : "deleted";
      const what = after === null ? gone : before === null ? "created" : "overwrote";
      return { at, place, what, owner: before?.owner ?? null, by, isEndless: after?.lease === NO_LEASE };
    });
  });
}

/** What a thread that uses one of Redisson's locks keeps, and how it calls a script. */
import { type Micros, MS } from "../../../base/units.ts";
import { chosen } from "../../../systems/contract/options.ts";
import type { RedisAnswer } from "../../../systems/redis/driver.ts";
import { type Act, type Here, hexId, type Label, type LockParams, NEW_LOCALS, type Step } from "../../program.ts";
import { NO_WORK, type WorkLocals } from "../../steps/work.ts";
import type { RedissonRequest } from "./library/driver.ts";
import { OPTIONS } from "./lock.ts";
import { type Asking, beside } from "./scripts.ts";

export interface Locker extends WorkLocals {
  /** How often it has locked and not unlocked, by its own count. */
  readonly entries: number;
  /** How many calls of unlock() are still to come. */
  readonly unlocks: number;
  /** Whether the watchdog has this lock on its list, and how often. */
  readonly watched: number;
  /** When tryLock's time is over, by the calendar; null in lock(). */
  readonly givesUpAt: Micros | null;
  /** How long Redis last said to wait, in ms; below 0: the key has no expiry. */
  readonly left: number;
  readonly subscription: number | null;
  /** Of the present call, for want of replicas. */
  readonly retries: number;
  readonly request: string;
  readonly exception: string | null;
}

export type Steps = Readonly<Record<Label, Step<Locker, RedissonRequest>>>;

export const settingsOf = ({ params }: Locker) => chosen(OPTIONS, params.options);

export function newLocker(params: LockParams, here: Here): Locker {
  return {
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    state: "acquiring",
    identity: `${hexId(here)}:1`,
    entries: 0,
    unlocks: 0,
    watched: 0,
    givesUpAt: params.limit === null ? null : here.wall + params.limit,
    left: 0,
    subscription: null,
    retries: 0,
    request: hexId(here),
    exception: null,
  };
}

export function askingOf(l: Locker, { wall }: Here): Asking {
  const { lock, ttl, limit } = l.params;
  const patience = l.givesUpAt !== null && limit !== null && limit > 0 ? limit : settingsOf(l).fairLockWaitTimeout;
  const [lease, now] = [Math.floor(ttl / MS), Math.floor(wall / MS)];
  return {
    lock,
    owner: l.identity ?? "",
    lease,
    now,
    patience: Math.floor(patience / MS),
    latch: `${beside("unlock_latch", lock)}:${l.request}`,
  };
}

/** With a WAIT behind it a script is part of a batch, and every batch is sent again when its answer is late. */
export function running(script: (asking: Asking) => readonly string[], repeats = false) {
  return (l: Locker, here: Here): Act<RedissonRequest> => {
    const args = script(askingOf(l, here));
    const { redissonServers } = settingsOf(l);
    if (redissonServers === "single" || l.params.servers === 1) return { do: "call", request: { args, repeats } };
    return {
      do: "call",
      request: { args, repeats: true, sync: redissonServers === "sentinel" ? "checked" : "unchecked" },
    };
  };
}

/** None for nil. */
export function numbersIn(body: object): readonly number[] {
  const { reply } = body as RedisAnswer;
  return (reply.type === "array" ? reply.items : [reply]).flatMap((item) => (item.type === "int" ? [item.value] : []));
}

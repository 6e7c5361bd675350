/** The locals of a thread that uses a Redisson lock, and helpers to call its scripts. */
import { type Micros, MS } from "../../../base/units.ts";
import { resolveOptions } from "../../../systems/contract/options.ts";
import type { RedisAnswer } from "../../../systems/redis/driver.ts";
import {
  type StepAction,
  type StepContext,
  hexId,
  type Label,
  type LockParams,
  NEW_LOCALS,
  type ProgramStep,
} from "../../program.ts";
import { NO_WORK, type WorkLocals } from "../../steps/work.ts";
import type { RedissonRequest } from "./library/driver.ts";
import { OPTIONS } from "./lock.ts";
import { type ScriptArgs, relatedKey } from "./scripts.ts";

export interface Locker extends WorkLocals {
  /** The client's own count of lock() calls without a matching unlock(). */
  readonly entries: number;
  /** The number of unlock() calls still to come. */
  readonly unlocks: number;
  /** The number of times that this lock is registered with the watchdog. */
  readonly watched: number;
  /** When tryLock times out, on the wall clock. Null for lock(). */
  readonly givesUpAt: Micros | null;
  /** The wait time that Redis last returned, in ms. Negative if the key has no expiry. */
  readonly left: number;
  readonly subscription: number | null;
  /** Retries of the current call because no replica acknowledged it. */
  readonly retries: number;
  readonly request: string;
  readonly exception: string | null;
}

export type Steps = Readonly<Record<Label, ProgramStep<Locker, RedissonRequest>>>;

export const settingsOf = ({ params }: Locker) => resolveOptions(OPTIONS, params.options);

export function newLocker(params: LockParams, here: StepContext): Locker {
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

export function scriptArgsOf(l: Locker, { wall }: StepContext): ScriptArgs {
  const { lock, ttl, limit } = l.params;
  const patience = l.givesUpAt !== null && limit !== null && limit > 0 ? limit : settingsOf(l).fairLockWaitTimeout;
  const [lease, now] = [Math.floor(ttl / MS), Math.floor(wall / MS)];
  return {
    lock,
    owner: l.identity ?? "",
    lease,
    now,
    patience: Math.floor(patience / MS),
    latch: `${relatedKey("unlock_latch", lock)}:${l.request}`,
  };
}

/** Runs a script. With WAIT it is part of a batch, and Redisson resends any batch whose response times out. */
export function scriptAction(script: (scriptArgs: ScriptArgs) => readonly string[], repeats = false) {
  return (l: Locker, here: StepContext): StepAction<RedissonRequest> => {
    const args = script(scriptArgsOf(l, here));
    const { redissonServers } = settingsOf(l);
    if (redissonServers === "single" || l.params.servers === 1) return { do: "call", request: { args, repeats } };
    return {
      do: "call",
      request: { args, repeats: true, sync: redissonServers === "sentinel" ? "checked" : "unchecked" },
    };
  };
}

/** The integers in a reply. Empty for nil. */
export function numbersIn(body: object): readonly number[] {
  const { reply } = body as RedisAnswer;
  return (reply.type === "array" ? reply.items : [reply]).flatMap((item) => (item.type === "int" ? [item.value] : []));
}

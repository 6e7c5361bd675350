/** An observer that polls the lock key, and notifies its listeners when the lock is acquired, released or expires. */
import { isTimestampExpired } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { wallMs } from "./published.ts";

type LockNotification = "acquired" | "released" | "expired";

interface Observer extends CommonLocals {
  readonly params: LockParams;
  /** The last value read. */
  readonly seen: string | null;
  /** The last notification. */
  readonly told: LockNotification | null;
  /** The number of notifications of each kind. */
  readonly counts: Readonly<Record<LockNotification, number>>;
}

/** The change since the last poll, or null. */
function changeOf({ seen, told }: Observer, value: string | null, nowMs: number): LockNotification | null {
  if (value !== null && value !== seen) return "acquired";
  if (seen === null || told === "expired") return null;
  if (isTimestampExpired(seen, nowMs)) return "expired";
  return value === null ? "released" : null;
}

export const OBSERVER: Program<Observer, RedisRequest> = {
  id: "redis-timestamp-observer",
  threads: { main: "look" },
  begin: (params) => ({
    ...NEW_LOCALS,
    state: "working",
    params,
    seen: null,
    told: null,
    counts: { acquired: 0, released: 0, expired: 0 },
  }),
  variables: ({ seen, told, counts }) => ({
    shown: seen,
    told,
    ...Object.fromEntries(Object.entries(counts).map(([what, count]) => [what, String(count)])),
  }),
  steps: {
    look: {
      act: ({ params }) => ({ do: "call", request: { args: ["GET", params.lock] } }),
      then: (l, got, here) => {
        if (got.type !== "answer") return { to: "pause" };
        const value = valueOf(got.body);
        const seen = value === null ? null : String(value);
        const told = changeOf(l, seen, wallMs(here));
        return told === null ? { to: "pause", set: { seen } } : { to: "tell", set: { seen, told } };
      },
    },
    tell: {
      act: () => ({ do: "decide" }),
      then: ({ told, counts }) => ({
        to: "pause",
        set: told === null ? {} : { counts: { ...counts, [told]: counts[told] + 1 } },
      }),
    },
    pause: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.retry }),
      then: () => ({ to: "look" }),
    },
  },
};

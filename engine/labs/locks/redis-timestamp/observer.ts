/** Never asks for the lock: it polls, and tells its listeners when somebody acquires it and when its time is over. */
import { isTimestampOver } from "../../../systems/redis/core/recipes.ts";
import { type RedisRequest, valueOf } from "../../../systems/redis/driver.ts";
import { type CommonLocals, type LockParams, NEW_LOCALS, type Program } from "../../program.ts";
import { wallMs } from "./published.ts";

/** What a listener is told. */
type Told = "acquired" | "released" | "expired";

interface Observer extends CommonLocals {
  readonly params: LockParams;
  /** The value that was there last. */
  readonly seen: string | null;
  readonly told: Told | null;
  /** How often each was told. */
  readonly counts: Readonly<Record<Told, number>>;
}

/** What has become of the lock since the last look; null: nothing new. */
function newsOf({ seen, told }: Observer, value: string | null, nowMs: number): Told | null {
  if (value !== null && value !== seen) return "acquired";
  if (seen === null || told === "expired") return null;
  if (isTimestampOver(seen, nowMs)) return "expired";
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
  knows: ({ seen, told, counts }) => ({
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
        const told = newsOf(l, seen, wallMs(here));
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

/**
 * The conditions of the fault matrix, which compares Lockstep's responses under faults with those of a real etcd.
 *
 * A condition is a cluster state in which calls are made, such as "the leader has just been killed". A cell is one call
 * to one member under a condition, and is named `ROLE: CALL`. A cell's outcome is how long the call blocked, and its
 * result.
 */
import { API_CALLS } from "./api-calls.ts";
import type { MatrixCall } from "./call.ts";
import { ALARM_PROBES, AUTH_CALLS, PROTOCOL_CALLS } from "./protocol-calls.ts";

/** A member's role before the fault. */
export type InitialRole = "leader" | "follower" | "other follower";

export interface MatrixCondition {
  /** The condition's name, which also names its recording. */
  readonly name: string;
  readonly about: string;
  readonly calls: readonly MatrixCall[];
  /** The members that receive the calls. */
  readonly targets: readonly InitialRole[];
  readonly auth?: true;
  readonly alarm?: "NOSPACE" | "CORRUPT";
  readonly pause?: readonly InitialRole[];
  readonly kill?: readonly InitialRole[];
  /** Killed members that start again at once. */
  readonly restart?: readonly InitialRole[];
  /** Whether watches, sessions and lock waiters are open when the fault is injected. */
  readonly openCalls?: true;
  /** The delay between the fault and the calls. Default: 0 */
  readonly delayMs?: number;
  /** How long the fault lasts after the calls start. Default: long enough for two consecutive request timeouts. */
  readonly durationMs?: number;
}

/** By this time any election has finished, and etcd's peers have noticed a silent member (5 s). */
const LATER_MS = 8_000;
const FOLLOWERS = ["follower", "other follower"] as const;
const ALL = ["leader", ...FOLLOWERS] as const;
const ONE_OF_EACH = ["leader", "follower"] as const;
const JUST_AFTER = { calls: API_CALLS, openCalls: true } as const;
const LATER = { calls: API_CALLS, delayMs: LATER_MS } as const;

export const CONDITIONS: readonly MatrixCondition[] = [
  { name: "healthy", about: "no fault", ...JUST_AFTER, targets: ONE_OF_EACH, durationMs: 2_000 },
  { name: "leader-paused", about: "just after SIGSTOP", ...JUST_AFTER, targets: ALL, pause: ["leader"] },
  { name: "leader-paused-later", about: "after the election", ...LATER, targets: FOLLOWERS, pause: ["leader"] },
  { name: "leader-killed", about: "just after SIGKILL", ...JUST_AFTER, targets: FOLLOWERS, kill: ["leader"] },
  { name: "leader-killed-later", about: "after the election", ...LATER, targets: FOLLOWERS, kill: ["leader"] },
  {
    name: "quorum-lost-at-leader",
    about: "just after both followers were killed",
    ...JUST_AFTER,
    targets: ["leader"],
    kill: FOLLOWERS,
  },
  {
    name: "quorum-lost-at-follower",
    about: "just after the leader and the other follower were killed",
    ...JUST_AFTER,
    targets: ["follower"],
    kill: ["leader", "other follower"],
  },
  {
    name: "quorum-lost-later",
    about: "the surviving leader has stepped down",
    ...LATER,
    targets: ["leader"],
    kill: FOLLOWERS,
  },
  {
    name: "quorum-returns",
    about: "the surviving follower has no leader, and the others restart before the calls time out",
    ...LATER,
    targets: ["follower"],
    kill: ["leader", "other follower"],
    durationMs: 1_500,
  },
  {
    name: "restart-without-quorum",
    about: "all members were killed, and one has started again",
    ...LATER,
    targets: ["follower"],
    kill: ALL,
    restart: ["follower"],
  },
  { name: "protocols", about: "no fault", calls: PROTOCOL_CALLS, targets: ["follower"], durationMs: 25_000 },
  {
    name: "corrupt-alarm",
    about: "the CORRUPT alarm is raised",
    calls: ALARM_PROBES,
    targets: ["follower"],
    alarm: "CORRUPT",
    durationMs: 2_000,
  },
  {
    name: "auth-nospace-alarm",
    about: "authentication is on, and the NOSPACE alarm is raised",
    calls: AUTH_CALLS,
    targets: ONE_OF_EACH,
    auth: true,
    alarm: "NOSPACE",
    durationMs: 2_000,
  },
  {
    name: "auth-quorum-lost",
    about: "authentication is on, and the surviving leader has stepped down",
    calls: AUTH_CALLS,
    delayMs: LATER_MS,
    targets: ["leader"],
    auth: true,
    kill: FOLLOWERS,
  },
];

/** The sliders, in the order in which lists show them. */
import type { Slider } from "./slider.ts";
import { WAITERS } from "./herd.ts";
import { PAUSE, RENEWAL, TTL, WORK } from "./leases.ts";
import { MEMBERS } from "./members.ts";
import { CRASHES, ELECTION_TIMEOUT } from "./raft.ts";
import { SHORTEST_LEASE } from "./shortest-lease.ts";

export const SLIDERS: readonly Slider[] = [
  PAUSE,
  RENEWAL,
  TTL,
  SHORTEST_LEASE,
  WORK,
  WAITERS,
  CRASHES,
  MEMBERS,
  ELECTION_TIMEOUT,
];

/** The sliders, in the order in which lists show them. */
import type { Control } from "./control.ts";
import { WAITERS } from "./herd.ts";
import { PAUSE, RENEWAL, TTL, WORK } from "./leases.ts";
import { CRASHES, ELECTION_TIMEOUT } from "./raft.ts";

export const CONTROLS: readonly Control[] = [PAUSE, RENEWAL, TTL, WORK, WAITERS, CRASHES, ELECTION_TIMEOUT];

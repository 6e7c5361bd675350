/** Plans the runs of `lockstep explore` from its clean run: which fault, at which call, and for how long. */
import { createHash } from "node:crypto";
import type { RunEvent } from "../../../bin/etcd.mjs";
import { type CallSelector, callTrigger } from "../../gateway/faults/call-trigger.ts";
import { planCases } from "../../verify/search/plan.ts";
import type { CallList, Site } from "./calls.ts";
import { keyPattern } from "./patterns.ts";
import { type Kind, priorityOf, type RankedSite, rankSites } from "./priority.ts";

/** The less promising cases beyond this number are left out. */
export const CASES_MAX = 1_000;
/** A lease with a longer TTL is not waited out. All times in this file are in seconds. */
export const TTL_MAX = 120;
/** etcd raises a shorter TTL to this. It is also assumed for a command without leases. */
const TTL_MIN = 2;
/** The leader looks for expired leases twice a second, and another client needs a moment to act. */
const EXPIRY_MARGIN = 1;
/** Long enough for an election. */
const LEADER_DOWNTIME = 3;
/** Covers an election, reconnecting and the usual deadline of a request. */
const RECOVERY = 10;

export interface CleanRun {
  readonly calls: CallList;
  readonly events: readonly RunEvent[];
  /** How long the command took. */
  readonly seconds: number;
}

export interface Case {
  readonly site: Site;
  readonly kind: Kind;
  /** How long the fault lasts. 0 if it is instant. */
  readonly seconds: number;
}

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

export function casesOf(clean: CleanRun, kinds: readonly Kind[]): Case[] {
  const locks = new Set(clean.events.flatMap((event) => (event.type === "acquired" ? [keyPattern(event.lock)] : [])));
  const usable = kinds.filter((kind) => kind !== "lease-expiry" || clean.calls.ttls().length > 0);
  const ranked = rankSites(clean.calls.sites, [...locks]);
  return planCases(ranked, usable, priorityOf).map(({ site, kind }) => ({
    site: site.site,
    kind,
    seconds: durationOf(site, kind, clean),
  }));
}

/**
 * The hash leaves out the client and the key. They can differ between machines, for example in which worker wins the
 * lock, and a case would then belong to a different shard on each.
 */
export function isInShard({ site, kind }: Case, { index, count }: Shard): boolean {
  return (
    createHash("sha256").update(`${site.method} ${site.lock} ${kind}`).digest().readUInt32BE() % count === index - 1
  );
}

export function faultLine({ kind, seconds }: Case, selector: CallSelector): string {
  const effects: Record<Kind, string> = {
    pause: `pause the caller for ${seconds}s`,
    "delayed-request": `delay the request by ${seconds}s`,
    "lost-reply": "drop the reply",
    "leader-crash": `crash the leader for ${seconds}s`,
    crash: "kill the caller",
    "lease-expiry": "expire the lease of the caller",
  };
  return `${callTrigger(selector)}, ${effects[kind]}`;
}

/** The time limit without the fault's duration. A correct program may wait out an abandoned lease and start over. */
export function defaultTimeout({ calls, seconds }: CleanRun): number {
  return Math.ceil(2 * seconds + longestTtl(calls) + RECOVERY);
}

/** The caller's longest TTL. A process such as etcdctl may use a lease that another one was granted. */
function longestTtl(calls: CallList, client?: string): number {
  const ttls = calls.ttls(client).filter((ttl) => ttl <= TTL_MAX);
  return ttls.length === 0 && client !== undefined ? longestTtl(calls) : Math.max(TTL_MIN, ...ttls);
}

function durationOf({ site, role, isShort }: RankedSite, kind: Kind, { calls, events, seconds }: CleanRun): number {
  if (kind === "leader-crash") return LEADER_DOWNTIME;
  if (kind !== "pause" && kind !== "delayed-request") return 0;
  const ttl = longestTtl(calls, site.client);
  // Another client should overtake the request, and still be working when it arrives.
  if (isShort) return Math.max(1, Math.round((10 * Math.min(ttl, seconds)) / 4)) / 10;
  if (kind === "pause" || role !== "watch") return ttl + EXPIRY_MARGIN;
  // A delayed watch must miss the release that it waits for, even if the lock is held for longer than the TTL.
  const release = events.find(({ type, time }) => type === "released" && time > site.time);
  return Math.max(ttl, Math.ceil((release?.time ?? 0) - site.time)) + EXPIRY_MARGIN;
}

/** The steps of ZooKeeper's writes, expiries and elections. */
import { clientName, entryId, type Leg } from "../../../../../engine/index.ts";
import type { Claim } from "../agreement.ts";
import { type RaftProgress, raftProgress, withRaftSteps } from "../raft-steps.ts";
import type { Shown } from "../shown.ts";
import { given, judgeSteps } from "../steps.ts";
import type { Effects, ZooKeeperTruth } from "./truth.ts";

interface Progress extends RaftProgress<ZooKeeperTruth> {
  /** The client that sent the request, or whose session has expired. */
  readonly who: string | undefined;
  readonly effects: Effects | undefined;
}

function progressOf(truth: ZooKeeperTruth, first: Leg | undefined): Progress {
  const cause = first?.cause;
  const entry = truth.entries.findLast((one) => entryId(one) === first?.entry);
  return {
    ...raftProgress(truth, first, entry),
    who: cause?.is === "expiry" ? truth.sessionOwners.get(cause.lease) : clientName(first?.from ?? ""),
    effects: entry && truth.isCommitted(entry) ? truth.effects.get(entry.index) : undefined,
  };
}

/** The entry must be this client's too, or the chain has been joined to another's. */
const isOwn = ({ truth, who, entry }: Progress, name: string): boolean =>
  name === who && ((entry && truth.clientOf(entry)) ?? who) === who;

function changes(progress: Progress, name: string, how: "created" | "deleted"): boolean | null {
  const { truth, effects } = progress;
  const isTheirs = effects?.[how].some((path) => truth.znodes.get(path)?.owner === name) ?? isOwn(progress, name);
  return given(isTheirs, effects !== undefined);
}

function changesNoZnode(progress: Progress, name: string | undefined): boolean | null {
  const { created = [], deleted = [] } = progress.effects ?? {};
  return given(
    created.length + deleted.length === 0 && (!name || isOwn(progress, name)),
    progress.effects !== undefined,
  );
}

const areConnected = ({ truth }: Progress): boolean =>
  [...truth.states.keys()].every((who) => truth.connectedAt.has(who) || truth.paused.has(who));

const RULES = withRaftSteps<Progress>({
  exact: [
    [/(\w) asks/, (progress, name) => given(isOwn(progress, name), !!progress.entry)],
    [/the leader expires (\w)’s (?:old )?session/, (progress, name) => given(isOwn(progress, name), !!progress.entry)],
    [/(\w)’s znode gets the next number/, (progress, name) => changes(progress, name, "created")],
    [/(\w)’s (?:old )?znode is deleted/, (progress, name) => changes(progress, name, "deleted")],
    [/\/locks is created unless it exists/, ({ effects }) => effects !== undefined],
    [/no znode changes|(\w)(?: has a session|’s session ends)/, changesNoZnode],
    [/a watch fires/, () => false],
    [
      /the servers look for another|a majority elects (n\d)/,
      ({ truth: { leader } }, id) => given(id === leader?.id, leader !== undefined),
    ],
  ],
  early: [
    [/the leader is gone/, ({ truth }) => truth.leader === undefined || truth.leader.term > 1],
    [/clients reconnect/, areConnected],
    [/(\w)’s watch fires/, ({ effects }, name) => given(effects?.woken.has(name) === true, true)],
    [/(\d+) watches fire/, ({ effects }, count) => given(effects?.woken.size === Number(count), true)],
  ],
  setbacks: [
    [/(\w)’s request (?:gets no further|reaches no log)/, (progress, name) => isOwn(progress, name) && !progress.entry],
    [/the watcher has not heard of it/, ({ effects }) => effects !== undefined],
  ],
});

export const stepClaims = ({ steps, chain }: Pick<Shown, "steps" | "chain">, truth: ZooKeeperTruth): Claim[] =>
  judgeSteps(steps, progressOf(truth, chain?.legs[0]), RULES);

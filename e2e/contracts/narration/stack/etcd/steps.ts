/** The steps of etcd's writes, expiries and reads. */
import { clientName, entryId, type Leg } from "../../../../../engine/index.ts";
import type { Claim } from "../agreement.ts";
import { type RaftProgress, raftProgress, withRaftSteps } from "../raft-steps.ts";
import { letterOf, listed } from "../rule.ts";
import type { Shown } from "../shown.ts";
import { given, judgeSteps } from "../steps.ts";
import type { Applied, TrueCall, Truth } from "../truth.ts";

interface Progress extends RaftProgress {
  readonly call: TrueCall | undefined;
  /** The client that sent the request, or whose lease has expired. */
  readonly who: string | undefined;
  readonly applied: Applied | undefined;
  /** It is the expiry of a lease from one of that client's earlier attempts. Undefined for any other chain. */
  readonly isOld: boolean | undefined;
  /** The clients that the change has been sent to, as a watch event or as the answer to a call that waited. */
  readonly woken: readonly string[];
}

function progressOf(truth: Truth, first: Leg | undefined): Progress {
  const cause = first?.cause;
  const call = cause && "call" in cause ? truth.calls.get(cause.call) : undefined;
  const entry = truth.entries.findLast((one) => (call?.key ? one.request === call.key : entryId(one) === first?.entry));
  const known = truth.applied.get(entry?.request ?? "");
  const applied = known?.index === entry?.index ? known : undefined;
  const appliedAt = truth.appliedAt.get(applied?.key ?? "") ?? Infinity;
  const told = [...truth.told].flatMap(([who, revisions]) => (revisions.has(applied?.revision ?? 0) ? who : []));
  const unblocked = [...truth.calls.values()].flatMap(({ who, label, answeredAt = -1 }) =>
    /^(?:lock|campaign)/.test(label) && answeredAt >= appliedAt ? who : [],
  );
  const lease = cause?.is === "expiry" ? String(BigInt(`0x${cause.lease}`)) : undefined;
  const who = lease ? truth.leaseOwners.get(lease) : (call?.who ?? clientName(first?.from ?? ""));
  return {
    ...raftProgress(truth, first, entry),
    call,
    isOld: lease ? truth.isOldLease(who ?? "", lease) : undefined,
    who,
    applied,
    woken: [...new Set([...told, ...unblocked])],
  };
}

const isOwn = ({ who }: Progress, name: string): boolean => letterOf(name) === who;

const isAgeRight = ({ isOld }: Progress, old: string | undefined): boolean => (isOld ?? !!old) === !!old;

/** The client whose key the entry changes. Until it is applied, that is the client that asks. */
function keyOwner({ truth, applied, who }: Progress): string | undefined {
  const key = applied?.changes[0]?.kv.key;
  const put = truth.history.findLast(({ kv, tombstone }) => kv.key === key && !tombstone);
  return (put && truth.leaseOwners.get(put.kv.lease)) ?? who;
}

function changes(progress: Progress, isDeletion: boolean, name: string | undefined): boolean | null {
  const { applied } = progress;
  const isRightKind = applied === undefined || applied.changes.some(({ tombstone }) => tombstone === isDeletion);
  return given(isRightKind && (!name || letterOf(name) === keyOwner(progress)), applied !== undefined);
}

const changedNothing = ({ applied }: Progress): boolean => applied?.changes.length === 0;

const wakes = ({ woken }: Progress, names: string): boolean | null =>
  given(
    listed(names).every((name) => woken.includes(letterOf(name))),
    true,
  );

const RULES = withRaftSteps<Progress>({
  exact: [
    [/(\w+) asks/, (progress, name) => given(isOwn(progress, name), !!progress.entry)],
    [
      /the leader revokes (?:a|(\w+)’s) (old )?lease/,
      (progress, name, old) => given((!name || isOwn(progress, name)) && isAgeRight(progress, old), !!progress.entry),
    ],
    [/(\w+) gets a lease/, (progress, name) => given(isOwn(progress, name), !!progress.applied?.granted)],
    [/the lease ends/, ({ applied }) => given(!applied?.changes.length, applied !== undefined)],
    [/nothing changes/, (progress) => given(changedNothing(progress), true)],
    [/the comparison decides/, ({ applied }) => given(applied === undefined, false)],
    [/(\w+)’s key joins the queue/, (progress, name) => changes(progress, false, name)],
    [
      /(?:the|(\w+)’s) (old )?key is deleted/,
      (progress, name, old) => (isAgeRight(progress, old) ? changes(progress, true, name) : null),
    ],
    [/the key is written/, (progress) => changes(progress, false, undefined)],
    [
      /(\d+) keys change/,
      ({ applied }, count) => given(!applied || applied.changes.length === Number(count), applied !== undefined),
    ],
    [/([A-Z]) is paused/, ({ truth }, who) => given(truth.paused.has(who), false)],
    [/a waiting client wakes|a watch fires/, () => false],
  ],
  early: [
    [
      /(?:a|(n\d)’s) timer runs out/,
      ({ from, hasPassedPreVote }, id) => given(id === undefined || id === from, hasPassedPreVote),
    ],
    [/(\d+) (?:clients wake|watches fire)/, ({ woken }, count) => given(woken.length >= Number(count), true)],
    [/(\w+(?: and \w+)?)(?: wakes?|’s watch fires)/, wakes],
    [
      /(\w+) asks (n\d)/,
      (progress, name, id) =>
        given(
          isOwn(progress, name) && progress.call?.member === id,
          progress.hasArrived((_, sent) => sent.from === progress.from && sent.to === id),
        ),
    ],
    [
      /(n\d) asks the leader/,
      ({ call, hasArrived }, id) =>
        given(
          call?.member === id,
          call?.isConfirmed === true || hasArrived((body, sent) => body.type === "ReadIndex" && sent.from === id),
        ),
    ],
    [
      /a majority confirms the leader|the leader asks a majority/,
      ({ call, since }) => call?.isConfirmed === true || since.some(({ body }) => body.type === "ReadIndexReply"),
    ],
    [
      /(n\d) answers( alone, and asks no leader)?/,
      ({ call }, id, alone) => given(call?.member === id && !(alone && call.isConfirmed), call?.isAnswered === true),
    ],
  ],
  setbacks: [
    [
      /(\w+)’s request (?:gets no further|reaches no log)/,
      (progress, name) => isOwn(progress, name) && !progress.entry,
    ],
    [/(?:the comparison is false, so )?nothing changes/, changedNothing],
    [/the watcher has not heard of it/, ({ applied }) => applied !== undefined],
    [/(\w+) has not heard of it/, wakes],
    [/(n\d) reaches no leader/, ({ call }, id) => call?.member === id && call.isConfirmed !== true],
    [/no majority confirms the leader/, ({ call }) => call?.isConfirmed !== true],
    [/no answer arrives/, ({ call }) => call !== undefined],
    [/the read fails/, ({ call }) => call?.error !== undefined || call?.isAnswered !== true],
  ],
});

export const stepClaims = ({ steps, chain }: Pick<Shown, "steps" | "chain">, truth: Truth): Claim[] =>
  judgeSteps(steps, progressOf(truth, chain?.legs[0]), RULES);

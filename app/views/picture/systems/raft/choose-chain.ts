/** Chooses the one cause that the picture explains at a moment, where the servers keep a Raft log. */
import {
  byChain,
  CANDIDACIES_KEPT,
  isDown,
  type Leg,
  type Micros,
  STEADY_WRITER,
} from "../../../../../engine/index.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { votersIn } from "../../../../shared/view/facts.ts";
import { lastActionAt } from "../../../../shared/view/last-action.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import {
  type Chain,
  currentStep,
  hasArrived,
  isPending,
  isQuiet,
  lastMove,
  LINGERS,
  ofKind,
  quietSpan,
  wakingLegs,
} from "../../model/chain.ts";
import { legsOf } from "../../model/hops.ts";
import { catchUpChain, electionChain } from "./chains.ts";

interface Causes {
  readonly view: Mirror;
  readonly campaigns: readonly (readonly Leg[])[];
  /** That of the user's latest input, until it is old. */
  readonly typed: Chain | null;
  /** Every write and expiry, oldest first. */
  readonly writes: readonly Chain[];
  /** The last election, the writes that are neither typed nor routine, and the followers that catch up. */
  readonly notable: readonly Chain[];
}

/** The first rule that finds a chain decides. */
const RULES: readonly ((causes: Causes) => Chain | null | undefined)[] = [
  justCutOff,
  // Nothing commits until an election is over.
  openElection,
  challengeInStall,
  endingElection,
  // Something is happening.
  goingCommand,
  oldestGoing,
  // Something has just happened.
  lastCommand,
  justEnded,
  // Something should have happened.
  oldestStuck,
];

/** What only the store can say. */
interface StoreCauses {
  readonly writeOf: (legs: readonly Leg[]) => Chain;
  readonly isNotable: (write: Chain) => boolean;
  readonly typed: Chain | null;
}

export function chooseChain(view: Mirror, store: StoreCauses): Chain | null {
  const causes = causesOf(view, store);
  return RULES.reduce<Chain | null>((found, rule) => found ?? rule(causes) ?? null, null);
}

function causesOf(view: Mirror, { writeOf, isNotable, typed }: StoreCauses): Causes {
  const all = byChain(legsOf(view));
  const causedBy = (...causes: string[]): Leg[][] => all.filter(([first]) => causes.includes(first?.cause?.is ?? ""));
  const campaigns = causedBy("campaign");
  const won = campaigns.findLast((legs) => ofKind(legs, "propose")[0]?.from === view.status.leader);
  // The steady writer only measures an outage, and its ten writes a second would hide every other cause.
  const writes = causedBy("write", "expiry", "membership")
    .filter(([first]) => first?.from !== STEADY_WRITER)
    .map(writeOf);
  const notable = [
    ...(won && (view.register !== null || hasChangedLeader(view)) ? [electionChain(view, won)] : []),
    ...writes.filter(isNotable),
    ...causedBy("catch-up")
      .filter(([first]) => view.membership.every(({ id, isStarted }) => id !== first?.to || isStarted))
      // A slow link still carries the entries of a member that has stopped leading.
      .filter(([first]) => first !== undefined && view.members.get(first.from)?.role === "leader")
      .map((legs) => catchUpChain(view, legs)),
  ];
  return { view, campaigns, typed, writes, notable };
}

/** A write whose copies were all on their way when a cut cost its leader the quorum. */
export function isCutOff({ legs, entry }: Chain, { status }: Mirror): boolean {
  const copies = ofKind(legs, "copy");
  const wasUnderWay = ({ start, stop }: Leg): boolean => start < status.since && stop?.at === status.since;
  return status.leader === null && isPending(entry) && copies.length > 0 && copies.every(wasUnderWay);
}

/** No timer runs out this soon, so until then the write says more than the election. */
function justCutOff({ view, notable }: Causes): Chain | undefined {
  if (view.at >= view.status.since + view.timing.tick * (view.timing.electionTicks - 2)) return undefined;
  return notable.find((chain) => (chain.kind === "write" || chain.kind === "expiry") && isCutOff(chain, view));
}

function openElection({ view, campaigns }: Causes): Chain | null {
  const { leader, hasQuorum, since } = view.status;
  if (leader !== null || !hasQuorum || (since === 0 && view.register === null)) return null;
  return electionChain(
    view,
    leadingCampaign(campaigns.filter((legs) => lastMove(legs) >= since && !isOutdated(legs, view))),
  );
}

/** A leader that waits for its disk or hands over keeps its status until a majority has a higher term. */
function challengeInStall({ view, campaigns }: Causes): Chain | null {
  const stall = [...view.cost.stalls.values()].at(-1);
  if (view.status.leader === null || stall?.to !== null) return null;
  const since = Math.max(stall.from, view.status.since);
  const legs = leadingCampaign(campaigns.filter(([first]) => (first?.start ?? 0) >= since));
  const isOpen = view.candidacies.some(({ candidate, outcome }) => candidate === legs[0]?.from && outcome === "open");
  return isOpen && !isQuiet(legs, view) ? electionChain(view, legs) : null;
}

function endingElection({ view, notable }: Causes): Chain | undefined {
  return notable.find((chain) => chain.kind === "election" && isGoing(chain, view));
}

function goingCommand({ view, typed }: Causes): Chain | null {
  return typed !== null && isGoing(typed, view) ? typed : null;
}

function oldestGoing({ view, notable }: Causes): Chain | undefined {
  return notable.find((chain) => isGoing(chain, view));
}

function lastCommand({ view, typed }: Causes): Chain | null {
  if (typed === null || isBeforeLastAction(typed, view)) return null;
  // A change of leader has had steps of its own since.
  return currentStep(typed) === undefined && lastMove(typed.legs) < view.status.since ? null : typed;
}

function justEnded({ view, notable, writes }: Causes): Chain | null {
  // An election must not come back after the steps of a follower that has caught up since.
  const hasCaughtUp = notable.some(
    ({ kind, legs }) => kind === "catch-up" && (legs[0]?.start ?? 0) > view.status.since,
  );
  const [latest] = notable
    .filter(({ kind }) => kind !== "election" || !hasCaughtUp)
    .toSorted((a, b) => endOf(b, view) - endOf(a, view));
  if (latest === undefined || isBeforeLastAction(latest, view)) return null;
  const endedAt = endOf(latest, view);
  // A trail that stayed beside a newer entry would seem to be about that one.
  const isOvertaken = writes.some(({ legs, entry }) => entry !== undefined && (legs[0]?.start ?? 0) > endedAt);
  return view.at < endedAt + LINGERS && !isOvertaken ? latest : null;
}

function oldestStuck({ view, writes }: Causes): Chain | undefined {
  return writes.find((chain) => isStuck(chain, view));
}

function isGoing(chain: Chain, { at }: Mirror): boolean {
  return currentStep(chain)?.state === "now" || ofKind(chain.legs, "discard")[0]?.start === at;
}

/** A chain that is over gives way to the user's next fault. One that failed at the time of a fault is its effect. */
function isBeforeLastAction(chain: Chain, view: Mirror): boolean {
  const state = currentStep(chain)?.state;
  if (state === "failed") return lastMove(chain.legs) < lastActionAt(view);
  return state === undefined && endOf(chain, view) <= lastActionAt(view);
}

/** A member that was paused, or has a slow disk, answers long after a chain is done. That must not revive its steps. */
function endOf(chain: Chain, view: Mirror): Micros {
  const { kind, legs } = chain;
  if (currentStep(chain) !== undefined || kind === "catch-up" || kind === "read") return lastMove(legs);
  const arrivals = (some: readonly Leg[]): Micros[] =>
    some.flatMap((leg) => (hasArrived(leg, view.at) ? lastMove([leg]) : [])).sort((a, b) => a - b);
  const committedAt = arrivals(ofKind(legs, "ack"))[Math.floor(votersIn(view) / 2) - 1] ?? Infinity;
  const firsts = [ofKind(legs, "apply"), wakingLegs(legs), ofKind(legs, "answer")].map(
    (some) => arrivals(some)[0] ?? 0,
  );
  return Math.min(lastMove(legs), Math.max(committedAt, ...firsts) + quietSpan(view));
}

/** A member that comes back from a partition may campaign for an old term, until it hears of the current one. */
function isOutdated(legs: readonly Leg[], { members, candidacies }: Mirror): boolean {
  const [first] = legs;
  const { term = 0, role } = (first && members.get(first.from)) ?? {};
  // Late messages keep moving the chain of a winner that has crashed or stepped down since.
  if (role !== "leader" && ofKind(legs, "propose").length > 0) return true;
  const hasMovedOn = first?.cause?.is === "campaign" && first.cause.term < term;
  return hasMovedOn && candidacies.some((one) => one.outcome === "open" && one.term === term);
}

/** A member that is cut off campaigns in vain, and a late pre-vote does not stop an election that has begun. */
function leadingCampaign(campaigns: readonly (readonly Leg[])[]): readonly Leg[] {
  const heard = campaigns.filter((legs) => legs.some(({ stop }) => stop === undefined));
  const real = heard.findLast((legs) => ofKind(legs, "vote-request").length > 0);
  const latest = heard.at(-1) ?? [];
  return real !== undefined && (latest[0]?.start ?? 0) <= lastMove(real) ? real : latest;
}

/** The cluster's first election follows no silence, and its layers are still empty. */
export function hasChangedLeader({ candidacies }: Mirror): boolean {
  const wins = candidacies.filter(({ outcome, pre }) => outcome === "won" && !pre);
  // A long time without a quorum fills the list with failed candidacies.
  return wins.length > 1 || candidacies.length >= CANDIDACIES_KEPT;
}

/** It stays until its entry commits or is overwritten, or until its held message is released. */
function isStuck(chain: Chain, { logs, members }: Mirror): boolean {
  const { entry, legs } = chain;
  if (entry?.stage === "lost")
    return [...members.values()].some(
      ({ id, liveness }) => !isDown(liveness) && cellAt(logs.get(id), entry.index)?.term === entry.term,
    );
  const isHeld = legs.some(({ stop }) => stop?.why === "held");
  return currentStep(chain)?.state === "stuck" && (isPending(entry) || isHeld);
}

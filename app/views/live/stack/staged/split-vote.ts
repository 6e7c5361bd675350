/**
 * Stages a split vote. Timers that run out together are not enough, because the remaining voters may all choose the
 * same candidate. So a request that would complete a majority is held until its voter has voted for another.
 */
import {
  type Flight,
  linked,
  majority,
  type MemberView,
  type Micros,
  MS,
  type ProcessId,
} from "../../../../../engine/index.ts";
import { cellAt } from "../../../../shared/view/entries.ts";
import { confOf, votersIn } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { rivalsIn, splitVoteOf } from "../../../picture/systems/raft/split-vote.ts";
import { electionTimeout, fineStep, type MovableRun, runUntil } from "./movable-run.ts";

export type SplitObstacle = "oneVoter" | "changesVoters" | "noQuorum";

export interface StagedSplit {
  /** The leader that had to go. It is restarted at once if the others would have no quorum without it. */
  readonly leader: ProcessId | null;
  readonly isRestarted: boolean;
  readonly candidates: readonly ProcessId[];
  readonly hasHeldRequests: boolean;
  /** False if the run's other faults or settings have let the election end in another way. */
  readonly isSplit: boolean;
  readonly outcomeAt: Micros;
}

const VOTE_KINDS: ReadonlySet<Flight["kind"]> = new Set([
  "vote-request",
  "pre-vote-request",
  "vote-granted",
  "vote-refused",
]);

const isMoving = ({ lost, heldAt }: Flight): boolean => lost === null && heldAt === null;

/** The largest group of running voters that all reach each other. */
function electorateOf(view: Mirror): MemberView[] {
  const running = confOf(view)
    .voters.flatMap((id) => view.members.get(id) ?? [])
    .filter(({ liveness }) => liveness === "running");
  const groups = running.map((first) => {
    const group = [first];
    for (const member of running)
      if (member !== first && group.every(({ id }) => linked(view.cuts, id, member.id))) group.push(member);
    return group;
  });
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

export function splitObstacle(view: Mirror): SplitObstacle | null {
  if (votersIn(view) < 2) return "oneVoter";
  if (confOf(view).votersOutgoing.length > 0) return "changesVoters";
  return electorateOf(view).length < majority(votersIn(view)) ? "noQuorum" : null;
}

/** No vote is on its way, and the voters agree on the term, so that new candidates will be rivals. */
function isSettled(view: Mirror): boolean {
  const voters = electorateOf(view);
  const isAmongVoters = ({ from, to }: Flight): boolean =>
    [from, to].every((id) => voters.some((one) => one.id === id));
  const isBusy = [...view.flights.values()].some(
    (flight) => isMoving(flight) && isAmongVoters(flight) && (VOTE_KINDS.has(flight.kind) || flight.entryCount > 0),
  );
  return (
    !isBusy && voters.every(({ term, timer, fsyncs }) => term === voters[0]?.term && timer !== null && fsyncs === 0)
  );
}

/** Records the faults, and returns to the present. @returns null if the voters do not settle */
export async function stageSplitVote(run: MovableRun): Promise<StagedSplit | null> {
  const start = run.view().at;
  const timeout = electionTimeout(run.view());
  const patience = { step: Math.ceil(timeout / 30), within: 20 * timeout };
  if (!(await runUntil(run, isSettled, patience)) || splitObstacle(run.view()) !== null) return null;

  const needed = majority(votersIn(run.view()));
  const before = electorateOf(run.view());
  const leader = before.find(({ role }) => role === "leader")?.id ?? null;
  const isRestarted = leader !== null && before.length - 1 < needed;
  if (leader !== null) await run.dispatch({ type: "crash", process: leader });
  if (isRestarted) await run.dispatch({ type: "restart", process: leader });
  await runToFirstTimeout(run);

  const voters = electorateOf(run.view());
  const count = Math.max(2, Math.ceil(voters.length / (needed - 1)));
  const candidates = byNewestLog(run.view(), voters).slice(0, count);
  const term = Math.max(...voters.map((voter) => voter.term)) + 1;
  for (const process of candidates) await run.dispatch({ type: "time-out", process });
  const election = await steerElection(run, { term, candidates, needed });
  await run.seek(start);
  return { leader, isRestarted, candidates: candidates.toSorted(), ...election };
}

/** Stops just before the first timer would fire. A last heartbeat may still restart it meanwhile. */
async function runToFirstTimeout(run: MovableRun): Promise<void> {
  const dueAt = (): Micros => Math.min(...electorateOf(run.view()).map(({ timer }) => timer?.firesAt ?? Infinity)) - MS;
  await run.runTo(run.view().at + 1);
  for (let tries = 0; tries < 5 && dueAt() > run.view().at && dueAt() < Infinity; tries += 1) await run.runTo(dueAt());
}

/** A voter refuses a candidate whose log is older than its own, and could then give its vote to the rival. */
function byNewestLog({ logs }: Mirror, voters: readonly MemberView[]): ProcessId[] {
  const lastTerm = ({ id, lastIndex }: MemberView): number => cellAt(logs.get(id), lastIndex)?.term ?? 0;
  const firesAt = ({ timer }: MemberView): Micros => timer?.firesAt ?? Number.MAX_SAFE_INTEGER;
  return voters
    .toSorted((a, b) => lastTerm(b) - lastTerm(a) || b.lastIndex - a.lastIndex || firesAt(a) - firesAt(b))
    .map(({ id }) => id);
}

interface Election {
  readonly term: number;
  readonly candidates: readonly ProcessId[];
  readonly needed: number;
}

/** Follows the election until its last message has arrived. */
async function steerElection(
  run: MovableRun,
  election: Election,
): Promise<Pick<StagedSplit, "hasHeldRequests" | "isSplit" | "outcomeAt">> {
  const choices = new Map<ProcessId, ProcessId>();
  const held = new Set<Flight["id"]>();
  const from = run.view().at;
  let splitAt: Micros | undefined;
  const requestsIn = ({ flights }: Mirror): Flight[] =>
    [...flights.values()]
      .filter(({ kind, lost, sentAt }) => kind.endsWith("vote-request") && lost === null && sentAt >= from)
      .toSorted((a, b) => (a.arrivesAt ?? 0) - (b.arrivesAt ?? 0));
  const steer = async (view: Mirror): Promise<boolean> => {
    const requests = requestsIn(view);
    for (const request of requests) {
      const waits = mustWait(view, request, requests, election, choices);
      if (waits) held.add(request.id);
      if (waits !== (request.heldAt !== null))
        await run.dispatch({ type: waits ? "hold" : "release", message: request.id });
    }
    const voters = electorateOf(view);
    if (voters.some(({ role, term }) => role === "leader" || term > election.term)) return true;
    const split = rivalsIn(view, election.term).length > 1 ? splitVoteOf(view) : null;
    // A candidate that has lost is drawn as a follower, so the last moment with rivals tells more.
    if (split !== null && (!split.isOver || splitAt === undefined)) splitAt = view.at;
    const isBusy = [...view.flights.values()].some(({ kind, lost }) => VOTE_KINDS.has(kind) && lost === null);
    return !isBusy && view.at > from && voters.every(({ fsyncs }) => fsyncs === 0);
  };
  await runUntil(run, steer, { step: fineStep(run.view()), within: 3 * electionTimeout(run.view()) });
  for (const { id, heldAt } of requestsIn(run.view()))
    if (heldAt !== null) await run.dispatch({ type: "release", message: id });
  return { hasHeldRequests: held.size > 0, isSplit: splitAt !== undefined, outcomeAt: splitAt ?? run.view().at };
}

/** @param choices the candidate that each voter is meant to choose. The first with a vote to spare is added. */
function mustWait(
  view: Mirror,
  request: Flight,
  requests: readonly Flight[],
  { term, candidates, needed }: Election,
  choices: Map<ProcessId, ProcessId>,
): boolean {
  const { from, to, kind, heldAt, arrivesAt } = request;
  const voter = view.members.get(to);
  if (voter?.liveness !== "running" || (voter.term >= term && voter.votedFor !== null)) return false;
  const arrival = heldAt === null ? (arrivesAt ?? view.at) : view.at + view.network.latencyMin;
  // With CheckQuorum, a voter ignores the request until it has missed its leader for an election timeout.
  const trustsUntil = view.settings.checkQuorum && voter.leader !== null ? voter.timer?.setAt : undefined;
  const wouldIgnore = trustsUntil !== undefined && arrival <= trustsUntil + electionTimeout(view);
  if (kind === "pre-vote-request") return wouldIgnore;
  // With PreVote, one rival may still be waiting for its pre-votes.
  if (candidates.includes(to)) return true;
  const votes = 1 + [...choices.values()].filter((chosen) => chosen === from).length;
  if (!choices.has(to) && votes + 1 < needed) choices.set(to, from);
  if (choices.get(to) === from || wouldIgnore) return wouldIgnore;
  const chosen = requests.find((one) => one.to === to && one.from === choices.get(to) && one.kind === kind);
  return chosen === undefined || !isMoving(chosen) || heldAt !== null || (chosen.arrivesAt ?? Infinity) >= arrival;
}

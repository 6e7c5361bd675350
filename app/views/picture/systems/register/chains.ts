/** The one cause that Raft's own picture explains at a moment. */
import {
  byChain,
  idleSpeedOf,
  inputOf,
  type Leg,
  type Micros,
  type RegisterCall,
  type RegisterEntry,
  SECOND,
  standsForInput,
} from "../../../../../engine/index.ts";
import { lacksQuorum, votersIn } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, currentStep, isCommitted, isQuiet, ofKind, type StepState } from "../../model/chain.ts";
import { legsOf } from "../../model/hops.ts";
import { electionChain, isHandover } from "../raft/chains.ts";
import { chooseChain } from "../raft/choose-chain.ts";
import { causeText } from "../raft/election-cause.ts";
import { loggedReadChain } from "../raft/read-chain.ts";
import { loggedWriteChain } from "../raft/write-chain.ts";

/** At Auto speed, the trail of a request that has ended stays for this long. */
const REQUEST_LINGERS: Micros = 4 * SECOND;

export const entryNamed = ({ register }: Mirror, id = ""): RegisterEntry | undefined => register?.entries.get(id);

export function registerChain(view: Mirror): Chain | null {
  const chain = chosenChain(view);
  return chain?.kind === "election" ? { ...chain, steps: electionSteps(chain, view) } : chain;
}

/** Without pre-votes, the timer and the request are one instant. The first election has no cause but its timer. */
function electionSteps(chain: Chain, view: Mirror): Chain["steps"] {
  const [first] = chain.legs;
  const hasPreVote = first === undefined ? view.settings.preVote : first.kind === "pre-vote-request";
  const steps = chain.steps.filter(({ name }) =>
    name === "timer" ? hasPreVote : name !== "silence" || !isHandover(chain.legs),
  );
  return causeText(chain, view, "en") === null ? steps : [{ name: "cause", state: "done" }, ...steps];
}

function chosenChain(view: Mirror): Chain | null {
  if (view.violation !== null) return null;
  const all = byChain(legsOf(view));
  const request = requestChain(view, all);
  const chosen = chooseChain(view, {
    writeOf: (legs) => writeChain(view, legs),
    isNotable: ({ legs, entry }) => inputOf(legs) === undefined || entry?.stage === "lost",
    typed: request,
  });
  if (chosen?.kind !== "election") return isGoing(chosen) ? chosen : (challengeOf(view, all) ?? chosen);
  const election = isObsolete(view, chosen) ? electionChain(view, []) : chosen;
  // Until a timer runs out, a request to a leader that has lost its quorum is all that moves.
  const isSentSince = (request?.legs[0]?.start ?? -1) >= view.status.since;
  if (election.legs.length === 0 && isSentSince) return request;
  return votersIn(view) > 1 ? election : null;
}

/** Whether a campaign's candidate has crashed, or has won and no longer leads. Its messages may still be in flight. */
function isObsolete({ status, members, candidacies }: Mirror, { legs: [first] }: Chain): boolean {
  if (status.leader !== null || first?.cause?.is !== "campaign") return false;
  const { from, cause } = first;
  const own = candidacies.findLast(({ candidate, term, pre }) => candidate === from && term === cause.term && !pre);
  return own?.outcome === "won" || members.get(from)?.liveness === "crashed";
}

const isGoing = (chain: Chain | null): boolean => chain !== null && currentStep(chain)?.state === "now";

/** The campaign of a member that reaches a working leader, as after "Time out now". */
function challengeOf(view: Mirror, all: readonly (readonly Leg[])[]): Chain | null {
  const legs = all.findLast(([first]) => first?.cause?.is === "campaign") ?? [];
  const [first] = legs;
  const member = first && view.members.get(first.from);
  if (!member?.role.endsWith("candidate") || member.liveness !== "running" || lacksQuorum(view, member)) return null;
  return legs.some(({ stop, start }) => !stop && start >= view.status.since) ? electionChain(view, legs) : null;
}

/** Undefined once the client's list of requests has dropped it. */
export function callOf({ clients }: Mirror, [first]: readonly Leg[]): RegisterCall | undefined {
  if (first?.cause === undefined || !("call" in first.cause)) return undefined;
  const request = Number(first.cause.call);
  // A client that restarts counts its requests from 1 again.
  return clients.get(first.from)?.requests.findLast((one) => one.request === request && one.askedAt <= first.start);
}

/** The latest request's chain while its client waits, and for a while afterwards. */
function requestChain(view: Mirror, all: readonly (readonly Leg[])[]): Chain | null {
  const legs = all.findLast((chain) => inputOf(chain) !== undefined && standsForInput(chain, all));
  const call = legs && callOf(view, legs);
  if (legs === undefined || call === undefined) return null;
  // A member drops the read of a client that has crashed, so no step is to blame.
  if (call.does === "read" && call.outcome === "unknown" && call.why === null) return null;
  const isOld = view.at >= (call.answeredAt ?? Infinity) + REQUEST_LINGERS * idleSpeedOf(view);
  return isOld ? null : (call.does === "read" ? readChain : writeChain)(view, legs);
}

function halted(chain: Chain, state: StepState): Chain {
  const current = currentStep(chain);
  return { ...chain, steps: chain.steps.map((step) => (step === current ? { ...step, state } : step)) };
}

/** A refusal ends a request at once, and so does a client that stops waiting. */
const failed = (chain: Chain): Chain => halted(chain, "failed");

function writeChain(view: Mirror, legs: readonly Leg[]): Chain {
  const entry = entryNamed(view, legs[0]?.entry);
  const outcome = callOf(view, legs)?.outcome;
  const isAwaited = outcome === "pending";
  const logged = loggedWriteChain(view, { legs, entry, isAwaited, isInVain: false, wakesAnybody: false });
  const steps = logged.steps.filter(({ name }) => name !== "changes");
  const answerState = (): StepState => {
    if (!isCommitted(entry)) return "to-come";
    if (isAwaited) return isQuiet(legs, view) ? "stuck" : "now";
    return outcome === "unknown" ? "failed" : "done";
  };
  if (inputOf(legs) !== undefined) steps.push({ name: "answers", state: answerState() });
  const latest = legs[0] && view.clients.get(legs[0].from)?.requests.at(-1);
  const chain = { ...logged, steps, isSuperseded: latest !== undefined && latest !== callOf(view, legs) };
  return ofKind(legs, "refusal").length > 0 ? failed(chain) : chain;
}

function readChain(view: Mirror, legs: readonly Leg[]): Chain {
  const outcome = callOf(view, legs)?.outcome;
  // A member that retries a read ignores the index of its earlier round.
  const retry = legs.findLastIndex(
    ({ kind, from }) => from === legs[0]?.to && ["index-request", "check"].includes(kind),
  );
  const isConfirmed = ofKind(legs.slice(retry + 1), "index", "answer").length > 0;
  const hasFailed = outcome === "unknown" || ofKind(legs, "refusal").length > 0;
  // A leader that trusts its lease, that is alone, or whose rule is switched off asks nobody.
  const needsMajority = isConfirmed
    ? ofKind(legs, "check").length > 0
    : view.settings.readOnly === "safe" && votersIn(view) > 1;
  // A stale or paused leader does not ask another one.
  const asked = legs[0] && view.members.get(legs[0].to);
  const status = asked?.role === "leader" ? { ...view.status, leader: asked.id } : view.status;
  const chain = loggedReadChain({ ...view, status }, legs, {
    needsMajority,
    isConfirmed,
    hasFailed,
    isAwaited: outcome === "pending",
  });
  if (hasFailed) return failed(chain);
  // A leader without a quorum asks again and again, so its legs never come to rest.
  const checks = ofKind(legs, "check");
  const firstCheck = checks.filter(({ from }) => from === checks.at(-1)?.from).slice(0, 1);
  const isInVain = currentStep(chain)?.name === "confirms" && firstCheck.length > 0 && isQuiet(firstCheck, view);
  return isInVain && outcome === "pending" ? halted(chain, "stuck") : chain;
}

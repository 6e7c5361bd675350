/** Chooses the one cause that Redis's picture explains at a moment: a command, an expiry or a failover. */
import {
  byChain,
  type Leg,
  linked,
  type Micros,
  present,
  RENEWAL,
  SECOND,
  type Takeover,
} from "../../../../../engine/index.ts";
import { lastActionAt } from "../../../../shared/view/last-action.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import {
  type Chain,
  type ChainStep,
  currentStep,
  hasArrived,
  hasStopped,
  isQuiet,
  lastMove,
  LINGERS,
  ofKind,
  stepsOf,
  type StepState,
} from "../../model/chain.ts";
import { legsOf } from "../../model/hops.ts";
import {
  commandOf,
  failoverObstacle,
  inheritance,
  isConfirmed,
  isWaitingForCopy,
  lastTakeover,
  primaryFault,
  replicasAwaited,
  serversAs,
  serversWith,
  waitOf,
  writeOf,
} from "./facts.ts";

/** A command that is stuck stays this long. By then its client has given up on it. */
const STUCK_STAYS: Micros = SECOND / 2;

/** @param isStepping the user chooses every command, so a poll is news too */
export function redisChain(view: Mirror, isStepping: boolean): Chain | null {
  const { at, lab } = view;
  const all = byChain(legsOf(view));
  const promotion = all.findLast(([first]) => first?.kind === "promote") ?? [];
  const takeover = lastTakeover(view);
  if (primaryFault(view) !== null) {
    const isUnderWay = promotion.some((leg) => !leg.stop && !hasArrived(leg, at));
    return failoverObstacle(view) === null ? failoverChain(view, isUnderWay ? promotion : [], undefined) : null;
  }
  // While two clients claim the lock, the headline gives the reason in place of the steps that led there.
  const since = Math.max(takeover?.at ?? 0, lab?.overlaps.findLast(({ to }) => to === null)?.from ?? 0);
  // A repair sets old copies and abandoned commands moving again.
  const isCurrent = (legs: readonly Leg[]): boolean => {
    const write = writeOf(view, legs);
    const { id, from, start, entry } = present(legs[0], "a chain has a leg");
    const movedAt = waitedUntil(view, legs) ?? write?.at ?? 0;
    if (write !== undefined) return write.at >= since && at < movedAt + STUCK_STAYS + 2 * view.network.latencyMax;
    const isAbandoned = all.some(([other]) => other?.kind === "ask" && other.from === from && other.id > id);
    return entry === undefined && start >= since && !isAbandoned;
  };
  const chains = all
    .filter((legs) => isNews(legs, isStepping) && isCurrent(legs))
    .map((legs) => commandChain(view, legs));
  const going = chains.filter((chain) => currentStep(chain)?.state === "now");
  const latest = chains.at(-1);
  if (going.length > 0) return going.find(({ legs }) => writeOf(view, legs)) ?? going[0] ?? null;
  if (latest === undefined) {
    const isFresh =
      takeover?.isPromotion && takeover.at === since && at < since + LINGERS && lastActionAt(view) < since;
    return isFresh ? failoverChain(view, promotion, takeover) : null;
  }
  const endedAt = Math.max(lastMove(latest.legs), waitedUntil(view, latest.legs) ?? 0);
  if (currentStep(latest)?.state === "stuck") return at < endedAt + STUCK_STAYS ? latest : null;
  return at < endedAt + LINGERS && lastActionAt(view) < endedAt ? latest : null;
}

/** When the WAIT for a chain's write ended, or the present time while it blocks. Null if the chain has none. */
function waitedUntil(view: Mirror, [first]: readonly Leg[]): Micros | null {
  const client = view.lab?.clients.find(({ id }) => id === first?.from);
  const wait = waitOf(view, client?.id);
  if (client === undefined || wait === undefined || wait.chain !== first?.id) return null;
  return isWaitingForCopy(view, client) ? view.at : (wait.result?.at ?? client.setback?.at ?? wait.sentAt);
}

/** Null if the client's present attempt is not the one that made this write, so that its WAIT is no longer known. */
function waitState(view: Mirror, legs: readonly Leg[]): StepState | null {
  const { from, start } = present(legs[0], "a chain has a leg");
  const client = view.lab?.clients.find(({ id }) => id === from);
  const isSent = ofKind(legs, "wait").length > 0;
  if (client === undefined || start < (client.askedAt ?? 0)) return null;
  if (!isSent)
    return isWaitingForCopy(view, client) && client.liveness === "running" && !client.held ? "now" : "to-come";
  if (isConfirmed(view, from)) return "done";
  if (!isWaitingForCopy(view, client)) return "failed";
  // A WAIT that has been blocked stays so until its client has the result.
  return isQuiet(ofKind(legs, "wait"), view) ? "stuck" : "now";
}

/** A poll is news only while it may find the lock free. */
function isNews(legs: readonly Leg[], isStepping: boolean): boolean {
  const command = commandOf(legs);
  if (ofKind(legs, "apply").length > 0) return true;
  if (command === undefined || command.name === RENEWAL) return false;
  return isStepping || (legs.length === 1 && command.headsFor !== undefined);
}

function commandChain(view: Mirror, legs: readonly Leg[]): Chain {
  const { at, isInBeat } = view;
  const [first] = legs;
  const command = commandOf(legs);
  const write = writeOf(view, legs);
  const replies = ofKind(legs, "reply");
  const copies = ofKind(legs, "copy");
  const hasRun = write === undefined ? replies.length > 0 : !(isInBeat && write.at === at);
  const stateOf = (some: readonly Leg[]): StepState => {
    if (some.some((leg) => hasArrived(leg, at))) return "done";
    return (some.length > 0 ? some.every((leg) => hasStopped(leg, at)) : isQuiet(legs, view)) ? "stuck" : "now";
  };
  const asks = command === undefined ? "done" : stateOf(ofKind(legs, "ask"));
  const mayWrite = write !== undefined || (!hasRun && command?.headsFor !== undefined);
  const isCopied = write !== undefined && serversWith(view, write).length > 1;
  const isCutOff =
    write !== undefined && serversAs(view, "replica").every((id) => !linked(view.cuts, write.server, id));
  // The answer and the copy leave together, so neither step waits for the other.
  const copy = isCopied
    ? "done"
    : copies.length === 0 && (replies.length > 0 || isCutOff)
      ? "stuck"
      : stateOf(copies.filter((leg) => !hasArrived(leg, at)));
  const waits = mayWrite && command?.intent === "take" && replicasAwaited(view) > 0 ? waitState(view, legs) : null;
  const steps: (ChainStep | false)[] = [
    command !== undefined && { name: "asks", state: asks },
    command?.intent !== "other" && {
      name: "changes",
      state: hasRun ? "done" : asks === "done" ? stateOf([]) : "to-come",
    },
    command !== undefined && {
      name: "answers",
      state: hasRun || (asks === "done" && command.intent === "other") ? stateOf(replies) : "to-come",
    },
    mayWrite && serversAs(view, "replica").length > 0 && { name: "copies", state: hasRun ? copy : "to-come" },
    waits !== null && { name: "confirms", state: waits },
  ];
  return {
    id: first?.id ?? 0,
    kind: command ? "write" : "expiry",
    steps: steps.filter((step) => step !== false),
    legs,
    entry: undefined,
  };
}

/** @param takeover set once the replica has been promoted */
function failoverChain(view: Mirror, legs: readonly Leg[], takeover: Takeover | undefined): Chain {
  const progress = [
    ["silence", true],
    ["timer", legs.length > 0 || takeover !== undefined],
    ["promotes", takeover !== undefined],
    ["inherits", takeover !== undefined && ["kept", "free"].includes(inheritance(view, takeover).is)],
  ] as const;
  const steps = stepsOf(progress, (name) => (name === "inherits" ? "failed" : "now"));
  return { id: legs[0]?.id ?? 0, kind: "failover", steps, legs, entry: undefined };
}

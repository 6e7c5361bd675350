/**
 * Finds facts that a replay has no data for. A replay omits what its stage does not show, so a claim about such data
 * would be vacuous.
 */
import { type Fact, hasFile, isDetailed } from "../story/facts.ts";
import { PROGRAM_EVALUATORS } from "../story/facts/programs.ts";
import { STORE_EVALUATORS } from "../story/facts/store.ts";
import type { Replay } from "../story/replay.ts";
import { CARDS_MAX } from "../story/lab-replay.ts";

const OMITTED_IN_A_CROWD: ReadonlySet<Fact["is"]> = new Set([
  ...(["before", "called", "repeats", "knows", "sees", "writing", "lease", "left", "renewed", "expired"] as const),
  ...([
    "sent",
    "copies",
    "committed",
    "acknowledged",
    "listed",
    "same-logs",
    "session",
    "log",
    "possible-votes",
  ] as const),
]);
const NEED_A_LOCK: ReadonlySet<Fact["is"]> = new Set(["overlap", "overlapped", "refused"]);
const NEED_A_FILE: ReadonlySet<Fact["is"]> = new Set(["wrote", "writing", "lost-update"]);

/** The parts of a fact that the replay has no data for. */
export function unrecordedIn(fact: Fact, replay: Replay): Fact[] {
  if ("fact" in fact) return unrecordedIn(fact.fact, replay);
  if ("facts" in fact) return fact.facts.flatMap((one) => unrecordedIn(one, replay));
  return isRecorded(fact, replay) ? [] : [fact];
}

function isRecorded(fact: Fact, replay: Replay): boolean {
  const { servers, programs, lab, store, account } = replay;
  if ("who" in fact && ![...servers, ...programs].some(({ id }) => id === fact.who)) return false;
  if (programs.length > CARDS_MAX && OMITTED_IN_A_CROWD.has(fact.is)) return false;
  if (NEED_A_LOCK.has(fact.is)) return hasFile(replay);
  if (NEED_A_FILE.has(fact.is)) return hasFile(replay) || account.subject === "counter";
  if (fact.is === "counter") return account.reads !== undefined;
  if (fact.is === "next-index" || fact.is === "match-index") return isDetailed(replay);
  if (fact.is === "sent") return isOnStage(fact, replay);
  if (fact.is === "call") return account.requests.length > 0;
  if (fact.is in STORE_EVALUATORS) return store !== undefined;
  return fact.is === "unreachable" || !(fact.is in PROGRAM_EVALUATORS) || lab !== undefined;
}

/** A replay has no heartbeat replies. In a lab, its only client messages are those to or from the file. */
function isOnStage({ kind, from, to }: Fact & { readonly is: "sent" }, { lab, servers, programs }: Replay): boolean {
  if (kind === "heartbeat-ok" || kind === "connect" || kind === "close") return false;
  if (lab === undefined || (kind !== "request" && kind !== "response")) return true;
  return [from, to].some((end) => end !== undefined && [...servers, ...programs].every(({ id }) => id !== end));
}

/** Reads what the embed's protocol and "Why?" need from a run's account, for both kinds of playback. */
import { type Account, holdAt, leaderAt, type Micros, spansAt } from "../../engine/index.ts";
import type { RunView, Topic } from "./playback.ts";

interface Server {
  readonly commit: number;
  readonly value: string | null;
}

/** @param violation the invariant that has been violated by this time */
export function viewOf(account: Account, at: Micros, servers: Iterable<Server>, violation: string | null): RunView {
  const leader = leaderAt(account, at);
  const isLab = account.subject !== "register" && account.subject !== "store";
  const believes = spansAt(account, at, "holder", "stale-holder").map(({ process }) => process);
  const [most] = [...servers].toSorted((a, b) => b.commit - a.commit);
  return {
    leader: { id: leader?.process ?? null, term: leader?.term ?? null },
    clients: isLab ? account.clients.map(({ id }) => id) : [],
    lock: isLab ? { holds: holdAt(account, at)?.client ?? null, believes } : null,
    committed: most === undefined || most.commit === 0 ? null : { index: most.commit, value: most.value },
    violation,
  };
}

export function changeTimesOf({ spans, holds }: Account): Micros[] {
  return [...spans, ...holds].flatMap(({ from, to }) => [from, to ?? from]).toSorted((a, b) => a - b);
}

interface Recent {
  readonly isViolated: boolean;
  readonly hasRefusedVote: boolean;
  readonly holdsElections: boolean;
}

export function topicOf(
  account: Account,
  at: Micros,
  { isViolated, hasRefusedVote, holdsElections }: Recent,
): Topic | null {
  const late = account.writes.findLast((write) => write.at <= at && write.fate !== "accepted");
  if (late !== undefined) return { kind: late.fate === "stale" ? "lost-write" : "refused-write" };
  if (isViolated) return { kind: "violation" };
  if (hasRefusedVote) return { kind: "refused-vote" };
  const leader = leaderAt(account, at);
  if (holdsElections && leader === undefined && spansAt(account, at, "stale-leader").length === 0)
    return { kind: "no-leader" };
  // The answers about holders and expiries speak of a lock, which a registry does not have.
  if (account.subject === "listing") return leader === undefined ? null : { kind: "leader", process: leader.process };
  const holder = holdAt(account, at)?.client;
  if (holder && spansAt(account, at, "holder").length > 0)
    return { kind: account.subject === "lead" ? "elected" : "holder", process: holder };
  if (account.holds.some(({ ending, to }) => ending === "expired" && (to ?? at) <= at)) return { kind: "expiry" };
  if (account.subject !== "register" && account.subject !== "store") return null;
  // A write that an earlier leader overwrote is no longer what the page is about.
  const since = leader?.from ?? at;
  if (account.events.some((event) => event.what === "truncated" && since <= event.at && event.at <= at))
    return { kind: "lost-write" };
  return leader === undefined ? null : { kind: "leader", process: leader.process };
}

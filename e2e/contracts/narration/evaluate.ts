/** Evaluates a story's facts, sentences and turns against the oracle's snapshots. */
import { clientName, linkKey, type Micros, type ProcessId } from "../../../engine/index.ts";
import { type Fact, hasFile, holdsAt, hostsAt, type Replay } from "../../../engine/api/replay.ts";
import type { Snapshot } from "./oracle.ts";

const STATUS = { runs: "running", frozen: "paused", down: "down" } as const;

const statusOf = ({ processes }: Snapshot, id: string) => processes.get(id as ProcessId)?.status;

/** The oracle decides facts about the cluster, processes and the lock. Logs, messages and keys come from the replay. */
export function isTrue(fact: Fact, state: Snapshot, replay: Replay, at: Micros): boolean {
  return decide(fact, state, replay, at) ?? holdsAt(fact, replay, at);
}

/** Undefined where the oracle has no data. */
function decide(fact: Fact, state: Snapshot, replay: Replay, at: Micros): boolean | undefined {
  const ofLock = (value: boolean) => (hasFile(replay) ? value : undefined);
  switch (fact.is) {
    case "not":
      return !isTrue(fact.fact, state, replay, at);
    case "all":
      return fact.facts.every((one) => isTrue(one, state, replay, at));
    case "any":
      return fact.facts.some((one) => isTrue(one, state, replay, at));
    case "runs":
    case "frozen":
    case "down":
      return statusOf(state, fact.who) === STATUS[fact.is];
    case "leaderless":
      return state.leader === null;
    case "majority":
      return hostsAt(replay, at).length > 0 ? undefined : state.hasQuorum;
    case "leader-stopped":
      return isLeaderStopped(state);
    case "connected":
      return state.cuts.size === 0;
    case "primary":
      return fact.who === undefined ? state.primaries.length > 0 : state.primaries.includes(fact.who);
    case "primaries":
      return state.primaries.length === fact.count;
    case "holds":
      return ofLock(state.holder === fact.who);
    case "free":
      return ofLock(state.holder === null);
    case "believes":
      return ofLock(state.believers.includes(fact.who));
    case "overlap":
      return ofLock(state.believers.length > 1);
    default:
      return undefined;
  }
}

function isLeaderStopped(state: Snapshot): boolean {
  const { lastElected: from, members, cuts } = state;
  if (from === null) return false;
  const linked = members.filter((to) => !cuts.has(linkKey({ from, to })));
  return statusOf(state, from) !== "running" || 2 * linked.length <= members.length;
}

const hasTwoOwners = ({ believers }: Snapshot): boolean => believers.length > 1;
const isNamed = (id: ProcessId | null, name = ""): boolean => id !== null && clientName(id) === name;

/** What each story's turn asks for, taken from its English text. */
export const OUTCOMES: Readonly<Record<string, (state: Snapshot) => boolean>> = {
  "pause-open-write": isLeaderStopped,
  "crash-the-leader": isLeaderStopped,
  "lease-and-leader": isLeaderStopped,
  tour: isLeaderStopped,
  "whole-stack": isLeaderStopped,
  minority: ({ cuts }) => cuts.size === 0,
  "redis-lock": hasTwoOwners,
  "job-election": hasTwoOwners,
  "kubernetes-lease": hasTwoOwners,
  "postgres-row-lock": ({ holder }) => isNamed(holder, "B"),
  "postgres-lock-table": ({ primaries }) => primaries.length === 0,
  "redisson-replica": ({ primaries }) => primaries.some((id) => id === "n2"),
  "redisson-watchdog": ({ believers, holder }) => believers.some((id) => isNamed(id, "A") && id !== holder),
};

type Phrase = readonly [
  pattern: RegExp,
  modality: "always" | "eventually",
  means: (state: Snapshot, ...groups: string[]) => boolean,
];

/** These are matched against the English text on screen, so they also find a sentence whose script lacks a claim. */
export const PHRASES: readonly Phrase[] = [
  [/hold an election/, "always", ({ hasQuorum, leader }) => hasQuorum && leader === null],
  [/The other two/, "always", (state) => state.members.filter((id) => statusOf(state, id) === "running").length >= 2],
  [/Quorum is lost/, "always", ({ hasQuorum }) => !hasQuorum],
  [/\b(n\d) leads(?:\.| term \d+\.)/, "always", ({ leader }, id) => leader === id],
  [
    /\b(n\d) (?:takes over|becomes the primary)\./,
    "eventually",
    ({ leader, primaries }, id) => id === (leader ?? primaries.join()),
  ],
  [/\b(n\d) asks for (?:pre-)?votes/, "always", (state, id) => statusOf(state, id) === "running" && state.hasElection],
  [/\b(n\d) is the primary/, "always", ({ primaries }, id) => primaries.join() === id],
  [/No primary is running/, "always", ({ primaries }) => primaries.length === 0],
  [/You crashed (n\d)/, "eventually", (state, id) => statusOf(state, id) === "down"],
  [/\b([A-C]) gets the (?:lock|job)/, "eventually", ({ holder }, name) => isNamed(holder, name)],
  [
    /\b([A-C]) (?:keeps|resumes, and still has) the lock|the lock (?:is|stays) ([A-C])’s/,
    "always",
    ({ holder }, one, other) => isNamed(holder, one ?? other),
  ],
  [
    /\b([A-C]) (?:still thinks that it has|has not noticed|has not heard)/,
    "always",
    ({ believers }, name) => believers.some((id) => isNamed(id, name)),
  ],
  [/Two holders|both think they have (?:it|the)|Both were told yes/, "eventually", hasTwoOwners],
  [/never two holders|never both|one holder|One at a time/, "always", (state) => !hasTwoOwners(state)],
  [/Nobody has the (?:lock|job)/, "always", ({ holder }) => holder === null],
  [/never expires/, "always", ({ holder }) => isNamed(holder, "A")],
  [/It runs on,/, "always", ({ processes }) => processes.get("c1" as ProcessId)?.status === "running"],
];

const isMistaken = ({ believers, holder }: Snapshot): boolean => believers.some((id) => id !== holder);

/** The same for titles and chapter headings, which speak of the whole run. */
export const HEADING_PHRASES: readonly Phrase[] = [
  [/Both think they have it|two leaders|both in charge|Not impossible/, "eventually", hasTwoOwners],
  [/Nobody wins/, "always", ({ leader }) => leader === null],
  [/breaks the tie/, "eventually", ({ leader }) => leader !== null],
  [/Leader dead/, "eventually", isLeaderStopped],
  [/Dead, and still the holder/, "eventually", (state) => statusOf(state, state.holder ?? "") === "down"],
  [/no longer the holder|that forgot|One forgets|and gone|that slept/, "eventually", isMistaken],
  [/seconds to spare/, "always", (state) => !hasTwoOwners(state)],
];

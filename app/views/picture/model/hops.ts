/** What travels at a moment, and between which parts of the picture. A layout turns the anchors into points. */
import {
  appendsInBeat,
  isBeat,
  type Leg,
  type LegKind,
  type Micros,
  type ProcessId,
  STEADY_WRITER,
  tablesOf,
} from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { TokenWords } from "./content.ts";

export type Anchor =
  /** `count` is the place where a leader counts an entry's copies. */
  | { readonly is: "client" | "member" | "count" | "resource"; readonly id: ProcessId }
  | { readonly is: "cell"; readonly id: ProcessId; readonly index: number }
  | { readonly is: "store" };

export interface Hop extends Pick<Leg, "id" | "chain" | "kind" | "start" | "stop"> {
  readonly end: Micros;
  readonly from: Anchor;
  readonly to: Anchor;
  /** Set for a call that a lesson names. It belongs to no chain. */
  readonly call?: { readonly text: string; readonly isFailure: boolean };
  /** Set for a message that a lesson on Raft words itself. */
  readonly words?: TokenWords;
}

const BETWEEN_MEMBERS = ["member", "member"] as const;

const ENDS: Readonly<Record<LegKind, readonly [from: Anchor["is"], to: Anchor["is"]]>> = {
  ask: ["client", "cell"],
  forward: ["member", "cell"],
  propose: ["store", "cell"],
  copy: ["cell", "cell"],
  ack: ["cell", "count"],
  mismatch: ["cell", "count"],
  apply: ["cell", "store"],
  discard: ["cell", "cell"],
  notify: ["cell", "client"],
  unblock: ["cell", "client"],
  read: ["client", "member"],
  answer: ["member", "client"],
  reply: ["cell", "client"],
  wait: ["client", "member"],
  "wait-reply": ["member", "client"],
  promote: BETWEEN_MEMBERS,
  halt: ["client", "client"],
  update: ["client", "resource"],
  "index-request": BETWEEN_MEMBERS,
  index: BETWEEN_MEMBERS,
  check: BETWEEN_MEMBERS,
  confirmation: BETWEEN_MEMBERS,
  "pre-vote-request": BETWEEN_MEMBERS,
  "pre-vote": BETWEEN_MEMBERS,
  "vote-request": BETWEEN_MEMBERS,
  vote: BETWEEN_MEMBERS,
  refusal: BETWEEN_MEMBERS,
};

export const legsOf = (view: Mirror): Leg[] => [...(tablesOf(view)?.legs.values() ?? [])];

export const indexOfEntry = (id: string): number => Number(id.slice(id.indexOf("/") + 1));

export function hopOf(leg: Leg, view: Mirror): Hop {
  const { id, chain, kind, start, end, stop } = leg;
  // An expiry starts at the expired key, but any other entry starts at its leader.
  const [from, to] = kind === "propose" && leg.cause?.is !== "expiry" ? ENDS.forward : ENDS[kind];
  return {
    id,
    chain,
    kind,
    start,
    end: end ?? start,
    ...(stop && { stop }),
    from: anchorOf(from, leg.from, leg, view),
    to: anchorOf(to, leg.to, leg, view),
  };
}

function anchorOf(is: Anchor["is"], id: ProcessId, { kind, chain, entry, cause }: Leg, view: Mirror): Anchor {
  if (is === "store") return { is };
  if (is !== "cell") return { is, id };
  const isPassedOn = kind === "ask" && legsOf(view).some((leg) => leg.chain === chain && leg.kind === "forward");
  const endsAtMember = appendsInBeat(view) && (kind === "ask" || kind === "forward");
  if (isPassedOn || endsAtMember) return { is: "member", id };
  if (entry !== undefined) return { is, id, index: indexOfEntry(entry) };
  if (cause?.is === "command" && cause.headsFor !== undefined) return { is, id, index: cause.headsFor };
  // A request has no entry yet. It heads for the end of the log, unless its member is a follower.
  const member = view.members.get(id);
  return member?.role === "leader" ? { is, id, index: member.lastIndex + 1 } : { is: "member", id };
}

/** A held or waiting leg stays where it stopped, and a lost one disappears there. */
export function isUnderWay({ start, end, stop }: Leg, at: Micros): boolean {
  if (at < start) return false;
  return stop === undefined ? at < (end ?? Infinity) : stop.why !== "lost" || at < stop.at;
}

/** A paused run or an image shows an instant after its beats, so it has none of them. */
export function hopsOf(view: Mirror): Hop[] {
  const travelling = legsOf(view).filter((leg) => isUnderWay(leg, view.at) && (view.isInBeat || !isBeat(leg)));
  return travelling.map((leg) => hopOf(leg, view));
}

/**
 * A message that has stopped is shown only with its cause. Those of the steady writer would bury the logs.
 * @param travels false at normal speed, where a message crosses within a frame and only its trail can be seen
 */
export function shownHops(view: Mirror, chain: number | undefined, travels: boolean): Hop[] {
  const routine = new Set(legsOf(view).flatMap((leg) => (leg.from === STEADY_WRITER ? leg.chain : [])));
  return hopsOf(view).filter(({ stop, chain: id }) =>
    stop !== undefined && stop.at <= view.at ? id === chain : travels && !routine.has(id),
  );
}

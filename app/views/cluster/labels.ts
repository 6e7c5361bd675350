/** Formats the stage's labels for messages, members and the cluster's status. */
import { shorten } from "../../shared/shorten.ts";
import type {
  Flight,
  LabServerView,
  LogCell,
  MemberRole,
  ProcessLiveness,
  SimulationView,
} from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { cellAt, entryLabel } from "../../playback/store/entries.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { isOver, requestScenes } from "../../playback/store/request-scenes.ts";
import type { ConfPlace } from "../../playback/store/selectors.ts";
import { sidesOf } from "../../playback/store/sides.ts";
import type { ClusterStatus, Headline } from "./headline.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

export interface NamedMember {
  readonly id: string;
  readonly role: MemberRole;
  readonly term: number;
  readonly liveness: ProcessLiveness;
  readonly place: ConfPlace;
  /** The role of a server that holds no elections. */
  readonly server: LabServerView["role"] | null;
}

/** A message's short label on the stage. Null if its icon is enough. */
export function flightLabel(language: Language, flight: Flight, broken: boolean): string | null {
  const { text } = language;
  if (broken && flight.lost !== null) return text(`flight.lost.${flight.lost}`);
  switch (flight.kind) {
    case "vote-request":
    case "pre-vote-request":
      return `${text(`flight.${flight.kind}`)} (${flight.term})`;
    case "vote-granted":
    case "vote-refused":
    case "append-refused":
    case "timeout-now":
    case "forward":
      return text(`flight.${flight.kind}`);
    case "snapshot":
      return text("flight.snapshot.up-to", { index: Number(flight.figures["lastIndex"] ?? 0) });
    case "request":
    case "response": {
      const { rule, value } = flight.figures;
      if (rule !== undefined) return language.translateText("rule", String(rule), {});
      return value === undefined ? null : plainLabel(language, String(value));
    }
    default:
      return null;
  }
}

/** Replaces the names of HTTP/2 frames and watch ids with their meaning. The message's popover keeps the raw form. */
export function plainLabel({ lang }: Language, value: string): string {
  const { frames, cancelWatch } = CLUSTER_MESSAGES[lang];
  return /^cancel \d+$/.test(value) ? cancelWatch : (new Map(Object.entries(frames)).get(value) ?? value);
}

/** Labels an entry, or the snapshot that has replaced it if `cell` is undefined. */
export function cellLabel({ text }: Language, cell: LogCell | undefined): string {
  return cell === undefined ? text("flight.snapshot") : entryLabel(cell, text("entry.leads"));
}

/** The first entry of an append, and how many follow. */
export function carriedLabel(
  language: Language,
  view: SimulationView,
  { from, figures, entryTerms, entryCount }: Flight,
): string | null {
  const cell = cellAt(view.logs.get(from), Number(figures["prevIndex"]) + 1);
  if (cell === undefined || cell.term !== entryTerms[0]) return null;
  const name = cellLabel(language, cell);
  const label =
    cell.kind === "no-op" && entryCount === 1 ? `${name}, ${language.text("member.term", { term: cell.term })}` : name;
  return entryCount > 1 ? `${shorten(label, 10)} +${entryCount - 1}` : label;
}

/**
 * A headline that takes priority over naming the leader: a partition, or the user's request in progress.
 * @param slow whether a request lasts long enough for its text to be read
 */
export function statusText(language: Language, view: Mirror, leader: string, slow: boolean): string | null {
  return partitionText(language, view, leader) ?? requestText(language, view, slow);
}

/** Null unless the cluster is partitioned into two sides. */
export function partitionText(
  { text }: Language,
  view: Pick<Mirror, "memberIds" | "members" | "cuts">,
  leader: string,
): string | null {
  const sides = sidesOf(view);
  if (sides.length !== 2) return null;
  const rival = sides
    .find((side) => !side.some((id) => id === leader))
    ?.find((id) => view.members.get(id)?.role === "leader");
  return rival === undefined ? text("head.sides", { leader }) : text("head.rivals", { leader, rival });
}

/** The progress of the user's request, if it is `slow` enough to read. */
export function requestText({ text }: Language, view: Mirror, slow: boolean): string | null {
  const scenesOfRequest = slow ? requestScenes(view.scenes) : [];
  const last = scenesOfRequest.at(-1);
  if (last === undefined || isOver(scenesOfRequest)) return null;
  const figures = { call: String(last.figures["label"]).split(" ")[0] ?? "", member: String(last.figures["member"]) };
  if (last.what === "call-proposed" || last.what === "call-committed") return text(`head.${last.what}`, figures);
  return text("head.call-sent", figures);
}

/** A learner is shown as one even before it has learned that itself. */
export function displayRole(role: MemberRole, place: ConfPlace): MemberRole {
  return place === "learner" && role === "follower" ? "learner" : role;
}

/** The label inside a member's circle. */
export function roleLabel({ text }: Language, role: MemberRole, place: ConfPlace): string {
  return place === "outside" ? text("member.outside") : text(`role.${displayRole(role, place)}`);
}

export function memberName(language: Language, facts: NamedMember): string {
  const { text } = language;
  const { id, term, liveness, place, server } = facts;
  if (server !== null) return `${id}: ${text(liveness === "running" ? `role.${server}` : `liveness.${liveness}`)}`;
  const half = place === "old" || place === "new" ? `, ${text(`member.half.${place}`)}` : "";
  const role = roleLabel(language, facts.role, place) + half;
  if (liveness === "running") return text("member.label.running", { id, role, term });
  if (liveness === "paused") return text("member.label", { id, role, term, liveness: text("liveness.paused") });
  return text("member.label.down", { id, term, liveness: text(`liveness.${liveness}`) });
}

export function describeStatus({ text }: Language, status: ClusterStatus): string {
  switch (status.is) {
    case "leads":
    case "alone":
      return text(`head.${status.is}`, { leader: status.leader, term: status.term });
    case "campaign":
    case "pre-campaign":
      return text(`head.${status.is}`, status);
    case "campaigns":
      return text("head.campaigns", { count: status.count });
    case "majority-down":
      return text("head.majority-down", { up: status.up, members: status.members, needed: status.needed });
    case "majority-apart":
      return text("head.majority-apart", { members: status.members, needed: status.needed });
    case "majority-joint":
      return text("head.majority-joint", { voters: status.voters, outgoing: status.outgoing });
    case "primaries": {
      const [first, second] = status.primaries;
      if (first === undefined) return text("head.no-primary");
      return second === undefined
        ? text("head.primary", { primary: first })
        : text("head.primaries", { count: status.primaries.length });
    }
    default:
      return text(`head.${status.is}`);
  }
}

export function headlineDetails({ text }: Language, head: Headline): string {
  const parts = [text("head.up", { up: head.up, members: head.members })];
  if (head.status.is !== "primaries")
    parts.push(head.commit > 0 ? text("head.committed", { index: head.commit }) : text("head.nothing-committed"));
  else if (head.status.replicas > 0) parts.push(text("head.replicas", { count: head.status.replicas }));
  if (head.joint !== null) parts.unshift(text("head.joint", head.joint));
  if (head.learners > 0) parts.push(text("head.learners", { count: head.learners }));
  if (head.groups.length > 0)
    parts.push(text("head.split", { groups: head.groups.map((group) => group.length).join(" | ") }));
  return parts.join(" · ");
}

/** Formats the stage's labels for messages and the cluster's status. */
import { shorten } from "../../../shared/shorten.ts";
import type { Flight, LogCell, SimulationView } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt, entryLabel } from "../../../shared/view/entries.ts";
import type { ClusterStatus, Headline } from "../../stage/headline/cluster-status.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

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
      return CLUSTER_MESSAGES[language.lang].flightSnapshotUpTo(Number(flight.figures["lastIndex"] ?? 0));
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
export function cellLabel({ lang, text }: Language, cell: LogCell | undefined): string {
  return cell === undefined ? text("flight.snapshot") : entryLabel(cell, CLUSTER_MESSAGES[lang].noOp);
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
    cell.kind === "no-op" && entryCount === 1 ? `${name}, ${CLUSTER_MESSAGES[language.lang].term(cell.term)}` : name;
  return entryCount > 1 ? `${shorten(label, 10)} +${entryCount - 1}` : label;
}

/** Null unless a leader is active and the cluster is partitioned into two sides. */
export function partitionText({ lang }: Language, { status, groups, rival }: Headline): string | null {
  const messages = CLUSTER_MESSAGES[lang];
  if (status.is !== "leads" || groups.length !== 2) return null;
  const { leader } = status;
  return rival === null ? messages.partitioned(leader) : messages.rivals(leader, rival);
}

export function describeStatus({ lang }: Language, status: ClusterStatus): string {
  const messages = CLUSTER_MESSAGES[lang];
  switch (status.is) {
    case "leads":
    case "alone":
    case "leaderPaused":
      return messages[status.is](status.leader, status.term);
    case "campaign":
      return messages.campaign(status.candidate);
    case "pre-campaign":
      return messages.preCampaign(status.candidate, status.term);
    case "campaigns":
      return messages.campaigns(status.count);
    case "majority-down":
      return messages.majorityDown(status.up, status.members, status.needed);
    case "majority-apart":
      return messages.majorityApart(status.needed, status.members);
    case "majority-joint":
      return messages.majorityJoint(status.outgoing, status.voters);
    case "primaries": {
      const [first, second] = status.primaries;
      if (first === undefined) return messages.noPrimary;
      return second === undefined ? messages.primary(first) : messages.primaries(status.primaries.length);
    }
    default:
      return messages[status.is];
  }
}

export function headlineDetails({ lang }: Language, head: Headline): string {
  const messages = CLUSTER_MESSAGES[lang];
  const parts = [messages.up(head.up, head.members)];
  if (head.status.is !== "primaries")
    parts.push(head.commit > 0 ? messages.committed(head.commit) : messages.nothingCommitted);
  else if (head.status.replicas > 0) parts.push(messages.replicas(head.status.replicas));
  if (head.joint !== null) parts.unshift(messages.joint(head.joint.outgoing, head.joint.voters));
  if (head.learners > 0) parts.push(messages.learners(head.learners));
  if (head.groups.length > 0) parts.push(messages.split(head.groups.map((group) => group.length).join(" | ")));
  return parts.join(" · ");
}

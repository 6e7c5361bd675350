/** Formats the stage's labels for messages and the cluster's status. */
import { shorten } from "../../shared/shorten.ts";
import type { Flight, LogCell, SimulationView } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { cellAt, entryLabel } from "../../playback/store/entries.ts";
import type { ClusterStatus, Headline } from "./headline.ts";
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

/** Null unless a leader is active and the cluster is partitioned into two sides. */
export function partitionText({ text }: Language, { status, groups, rival }: Headline): string | null {
  if (status.is !== "leads" || groups.length !== 2) return null;
  const { leader } = status;
  return rival === null ? text("head.sides", { leader }) : text("head.rivals", { leader, rival });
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

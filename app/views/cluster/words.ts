/** What the stage says of messages, members and standings, in the page's language. */
import type { Flight, Liveness, LogCell, Role, ServerView, View } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { cellAt, entryWords } from "../../playback/store/entries.ts";
import { isOver, lifeOf } from "../../playback/store/life.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { sidesOf } from "../../playback/store/sides.ts";
import type { ConfPlace } from "../../playback/store/selectors.ts";
import type { Headline, Standing } from "./headline.ts";

export interface NamedMember {
  readonly id: string;
  readonly role: Role;
  readonly term: number;
  readonly liveness: Liveness;
  readonly place: ConfPlace;
  /** Of a server that stands in no election. */
  readonly server: ServerView["role"] | null;
}

/** The few words that a message carries along on the stage; null for what speaks by its shape alone. */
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
      if (rule !== undefined) return language.sayText("rule", String(rule), {});
      return value === undefined ? null : String(value);
    }
    default:
      return null;
  }
}

/** Without a cell: of the snapshot that has taken its place. */
export function cellWords({ text }: Language, cell: LogCell | undefined): string {
  return cell === undefined ? text("flight.snapshot") : entryWords(cell, text("entry.leads"));
}

/** The first entry of an append, and how many follow. */
export function carriedWords(
  language: Language,
  view: View,
  { from, figures, entryTerms, entryCount }: Flight,
): string | null {
  const cell = cellAt(view.logs.get(from), Number(figures["prevIndex"]) + 1);
  if (cell === undefined || cell.term !== entryTerms[0]) return null;
  const words = cellWords(language, cell);
  return entryCount > 1 ? `${shorten(words, 10)} +${entryCount - 1}` : words;
}

/**
 * What is more of a headline than that somebody leads: a split, or the reader's request on its way.
 *
 * @param slow whether a request lasts long enough for its words to be read
 */
export function newsWords({ text }: Language, view: Mirror, leader: string, slow: boolean): string | null {
  const sides = sidesOf(view);
  if (sides.length === 2) {
    const rival = sides
      .find((side) => !side.some((id) => id === leader))
      ?.find((id) => view.members.get(id)?.role === "leader");
    return rival === undefined ? text("head.sides", { leader }) : text("head.rivals", { leader, rival });
  }
  const life = slow ? lifeOf(view.scenes) : [];
  const last = life.at(-1);
  if (last === undefined || isOver(life)) return null;
  const figures = { call: String(last.figures["label"]).split(" ")[0] ?? "", member: String(last.figures["member"]) };
  if (last.what === "call-proposed" || last.what === "call-committed") return text(`head.${last.what}`, figures);
  return text("head.call-sent", figures);
}

/** What it is to the others: one that does not know yet that it only learns is told from a follower all the same. */
export function standRole(role: Role, place: ConfPlace): Role {
  return place === "learner" && role === "follower" ? "learner" : role;
}

/** The word in its disc. */
export function standWord({ text }: Language, role: Role, place: ConfPlace): string {
  return place === "outside" ? text("member.outside") : text(`role.${standRole(role, place)}`);
}

export function memberName(language: Language, facts: NamedMember): string {
  const { text } = language;
  const { id, term, liveness, place, server } = facts;
  if (server !== null) return `${id}: ${text(liveness === "running" ? `role.${server}` : `liveness.${liveness}`)}`;
  const half = place === "old" || place === "new" ? `, ${text(`member.half.${place}`)}` : "";
  const role = standWord(language, facts.role, place) + half;
  if (liveness === "running") return text("member.label.running", { id, role, term });
  if (liveness === "paused") return text("member.label", { id, role, term, liveness: text("liveness.paused") });
  return text("member.label.down", { id, term, liveness: text(`liveness.${liveness}`) });
}

export function standingWords({ text }: Language, standing: Standing): string {
  switch (standing.is) {
    case "leads":
    case "alone":
      return text(`head.${standing.is}`, { leader: standing.leader, term: standing.term });
    case "campaign":
    case "pre-campaign":
      return text(`head.${standing.is}`, standing);
    case "campaigns":
      return text("head.campaigns", { count: standing.count });
    case "majority-down":
      return text("head.majority-down", { up: standing.up, members: standing.members, needed: standing.needed });
    case "majority-apart":
      return text("head.majority-apart", { members: standing.members, needed: standing.needed });
    case "majority-joint":
      return text("head.majority-joint", { voters: standing.voters, outgoing: standing.outgoing });
    case "primaries": {
      const [first, second] = standing.primaries;
      if (first === undefined) return text("head.no-primary");
      return second === undefined
        ? text("head.primary", { primary: first })
        : text("head.primaries", { count: standing.primaries.length });
    }
    default:
      return text(`head.${standing.is}`);
  }
}

export function headlineDetails({ text }: Language, head: Headline): string {
  const parts = [text("head.up", { up: head.up, members: head.members })];
  if (head.standing.is !== "primaries")
    parts.push(head.commit > 0 ? text("head.committed", { index: head.commit }) : text("head.nothing-committed"));
  else if (head.standing.replicas > 0) parts.push(text("head.replicas", { count: head.standing.replicas }));
  if (head.joint !== null) parts.unshift(text("head.joint", head.joint));
  if (head.learners > 0) parts.push(text("head.learners", { count: head.learners }));
  if (head.groups.length > 0)
    parts.push(text("head.split", { groups: head.groups.map((group) => group.length).join(" | ") }));
  return parts.join(" · ");
}

/** Never in the middle of a character. */
export function shorten(value: string, length: number): string {
  return value.length <= length ? value : `${value.slice(0, length - 1).replace(/[\ud800-\udbff]$/, "")}…`;
}

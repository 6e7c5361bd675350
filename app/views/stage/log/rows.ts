/** Builds the logs' rows from a view, with a note on each follower whose log differs from the leader's. */
import {
  linked,
  LOG_WINDOW,
  type LogView,
  type MemberView,
  type Micros,
  nameOf,
  placeIn,
  SECOND,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { leaderId } from "../../../shared/view/facts.ts";
import { type LogRow, logRow } from "./model.ts";

const NOTES = defineMessages({
  en: {
    was: (value: string) => `← was ${value}`,
    indexWas: (index: number, value: string) => `index ${index} was ${value}`,
    overwritten: (index: number) => `overwritten from index ${index}`,
    inFlight: (from: number, to: number) => `${from === to ? `entry ${to}` : `entries ${from}–${to}`} in flight`,
    snapshotInFlight: "snapshot in flight",
    conflicts: (leader: string) => `conflicts with ${leader}`,
    cutOff: (leader: string) => `cut off from ${leader}`,
    staleLeader: "stale leader",
    alsoLeads: (term: number) => `also leads term ${term}`,
    behind: (count: number) => `${count} ${count === 1 ? "entry" : "entries"} behind`,
  },
  zh: {
    was: (value) => `← 原为 ${value}`,
    indexWas: (index, value) => `索引 ${index} 原为 ${value}`,
    overwritten: (index) => `索引 ${index} 起被覆盖`,
    inFlight: (from, to) => `条目 ${from === to ? to : `${from}–${to}`} 传输中`,
    snapshotInFlight: "快照传输中",
    conflicts: (leader) => `与 ${leader} 冲突`,
    cutOff: (leader) => `与 ${leader} 断开`,
    staleLeader: "过期的领导者",
    alsoLeads: (term) => `也是任期 ${term} 的领导者`,
    behind: (count) => `落后 ${count} 条`,
  },
});

type Notes = typeof NOTES.en;

/** How long a row mentions an overwritten entry once newer entries follow it. */
const OVERWRITE_SHOWN: Micros = 2 * SECOND;

/** Whether earlier entries are missing because of the view's window, rather than because of a snapshot. */
export function isCutShort({ firstIndex, cells }: LogView): boolean {
  return firstIndex > 1 && cells.length >= LOG_WINDOW;
}

/** @param first the first index on screen */
export function logRows(view: Mirror, language: Language, first: number): LogRow[] {
  const notes = NOTES[language.lang];
  const members = view.memberIds.flatMap((id) => view.members.get(id) ?? []);
  const leader = members.find(({ id }) => id === leaderId(view));
  return members.map((member): LogRow => {
    const { id } = member;
    const log = view.logs.get(id) ?? { firstIndex: 1, cells: [] };
    const isTracked = leader?.conf && leader.id !== id && placeIn(leader.conf, id) !== "outside";
    const progress = isTracked ? leader.progress?.[id] : undefined;
    const note = noteOn(member, leader, view, notes) ?? undefined;
    return logRow(member, log, { first, lang: language.lang }, { hasSnapshot: !isCutShort(log), progress, note });
  });
}

function noteOn(member: MemberView, leader: MemberView | undefined, view: Mirror, notes: Notes): string | null {
  const { id, role, lastIndex } = member;
  const overwritten = overwriteNote(member, view, notes);
  if (overwritten !== null || !leader || leader.id === id) return overwritten;
  // Only with a rule switched off can one term have two leaders.
  if (role === "leader") return member.term === leader.term ? notes.alsoLeads(member.term) : notes.staleLeader;
  if (leader.conf && placeIn(leader.conf, id) === "outside") return null;
  const flights = [...view.flights.values()].filter(({ to, lost }) => to === id && lost === null);
  if (flights.some(({ kind }) => kind === "snapshot")) return notes.snapshotInFlight;
  const appends = flights.filter(
    ({ kind, from, entryCount }) => kind === "append" && from === leader.id && entryCount > 0,
  );
  const upTo = Math.max(0, ...appends.map(({ figures, entryCount }) => Number(figures["prevIndex"]) + entryCount));
  const from = Math.min(...appends.map(({ figures }) => Number(figures["prevIndex"]) + 1));
  if (upTo > lastIndex) return notes.inFlight(Math.max(from, lastIndex + 1), upTo);
  const [own, wanted] = [id, leader.id].map((owner) => cellAt(view.logs.get(owner), lastIndex));
  if (own && wanted && own.term !== wanted.term) return notes.conflicts(nameOf(view, leader.id, "short"));
  if (!linked(view.cuts, leader.id, id)) return notes.cutOff(nameOf(view, leader.id, "short"));
  return leader.commit > lastIndex ? notes.behind(leader.commit - lastIndex) : null;
}

function overwriteNote({ id, lastIndex }: MemberView, view: Mirror, notes: Notes): string | null {
  const truncation = view.notes.findLast(({ what, process }) => what === "truncated" && process === id);
  if (!truncation) return null;
  const index = Number(truncation.figures["index"]);
  if (lastIndex > index && view.at - truncation.at > OVERWRITE_SHOWN) return null;
  // The log no longer has the old entry. Its value is known if exactly one other write was appended at that index.
  const term = cellAt(view.logs.get(id), index)?.term;
  const writes = [...view.clients.values()].flatMap((client) => client.requests);
  const [lost, ...others] = writes.filter(({ entry }) => entry?.index === index && entry.term !== term);
  if (!lost || others.length > 0) return notes.overwritten(index);
  return lastIndex === index ? notes.was(lost.value ?? "") : notes.indexWas(index, lost.value ?? "");
}

/** The entries that a scene's voters and followers have compared, and those that it has overwritten. */
import type { Candidacy, LogCell, Micros, ProcessId } from "../../../../../engine/index.ts";
import type { Replay, ReplayMessage } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { cellAt, isTyped } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { viewAt } from "../../../../shared/view/replayed.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { JUST_BEFORE } from "./lesson-election.ts";
import { RING_WORDS } from "./lesson-messages.ts";

export interface MarkedEntry {
  readonly id: ProcessId;
  readonly index: number;
  readonly is: "compared" | "overwritten";
  /** The entry that was overwritten. */
  readonly was?: LogCell;
  /** What its row says of it. */
  readonly remark?: Wordings;
}

/** The last entries of a candidate and of its voters, while the voters' logs still end there. None if all ended alike. */
export function comparedForVotes(replay: Replay, view: Mirror, candidacy: Candidacy, lang: Lang): MarkedEntry[] {
  const { candidate, votes, halves, from, outcome } = candidacy;
  if (view.settings.broken.includes("vote-without-log-check")) return [];
  const hasCompared = (id: ProcessId): boolean =>
    votes[id]?.answer === "granted" || votes[id]?.reason?.["rule"] === "log-up-to-date";
  const willCompare = (id: ProcessId): boolean => {
    const { liveness, term = 0 } = view.members.get(id) ?? {};
    return outcome === "open" && votes[id] === undefined && liveness === "running" && term <= candidacy.term;
  };
  const before = viewAt(replay, from - (replay.views?.origin ?? 0));
  const ends = [...new Set(halves.flat())]
    .filter((id) => hasCompared(id) || willCompare(id))
    .map((id) => ({ id, ...endOf(before, id), isLast: endsAlike(before, view, id) }));
  const differ = new Set(ends.map(({ index, term }) => `${term} ${index}`)).size > 1;
  if (!differ || !ends.some(({ id, isLast }) => id !== candidate && isLast)) return [];
  // A winner has appended its no-op since, but the voters compared the entry before that.
  return ends
    .filter(({ id, isLast }) => (isLast || (id === candidate && outcome === "won")) && hasCompared(id))
    .map(({ id, index, term, isLast }) => {
      const remark = isLast && { remark: RING_WORDS[lang].lastEntry(term, index) };
      return { id, index, is: "compared", ...remark };
    });
}

function endOf({ members, logs }: Mirror, id: ProcessId): { readonly index: number; readonly term: number } {
  const index = members.get(id)?.lastIndex ?? 0;
  return { index, term: cellAt(logs.get(id), index)?.term ?? 0 };
}

function endsAlike(before: Mirror, now: Mirror, id: ProcessId): boolean {
  const [old, end] = [endOf(before, id), endOf(now, id)];
  return old.index === end.index && old.term === end.term;
}

/**
 * An append names the entry before those that it brings, and its follower looks for that entry in its own log. This
 * marks it in both logs, for each follower's latest verdict and for a second try that is on its way.
 */
export function comparedForAppends(replay: Replay, view: Mirror, since: Micros, lang: Lang): MarkedEntry[] {
  const origin = replay.views?.origin ?? 0;
  const arrivalOf = ({ at, duration }: ReplayMessage): Micros => origin + at + duration;
  const isRefused = (append: ReplayMessage): boolean =>
    view.notes.some(
      ({ what, process, at }) => what === "append-refused" && process === append.to && at === arrivalOf(append),
    );
  const appends = replay.messages.filter(
    (one) =>
      one.after !== undefined && !one.lost && origin + one.at <= view.at && arrivalOf(one) >= since - JUST_BEFORE,
  );
  const both = ({ from, to, after: index = 0 }: ReplayMessage, remark?: Wordings): MarkedEntry[] => [
    { id: from, index, is: "compared" },
    { id: to, index, is: "compared", ...(remark && { remark }) },
  ];
  return view.memberIds.flatMap((id): MarkedEntry[] => {
    const own = appends.filter(({ to, from }) => to === id && view.members.get(id)?.leader === from);
    // An empty append that is accepted only passes on the commit index.
    const judged = own.findLast((one) => arrivalOf(one) <= view.at && (one.carries !== undefined || isRefused(one)));
    if (!judged?.after || view.members.get(id)?.liveness !== "running") return [];
    if (!isRefused(judged)) return both(judged, RING_WORDS[lang].matches(judged.after));
    const retry = own.findLast((one) => arrivalOf(one) > view.at && one.after !== judged.after);
    return [...both(judged, RING_WORDS[lang].differs(judged.after)), ...(retry ? both(retry) : [])];
  });
}

export function overwrittenSince(replay: Replay, view: Mirror, since: Micros, lang: Lang): MarkedEntry[] {
  const origin = replay.views?.origin ?? 0;
  return view.notes.flatMap(({ what, process: id, at, figures }): MarkedEntry[] => {
    if (what !== "truncated" || id === null || at < since - JUST_BEFORE) return [];
    const log = viewAt(replay, at - 1 - origin).logs.get(id);
    const indexes = Array.from({ length: Number(figures["count"]) }, (_, i) => Number(figures["index"]) + i);
    const lost = indexes.map((index) => ({ index, was: cellAt(log, index) }));
    const values = lost.flatMap(({ was }) => (was?.kind === "write" && !isTyped(was) ? was.label : []));
    const remark = values.length > 0 && { remark: RING_WORDS[lang].replaced(`“${values.join("”, “")}”`) };
    return lost.map(({ index, was }) => ({ id, index, is: "overwritten", ...(was && { was }), ...remark }));
  });
}

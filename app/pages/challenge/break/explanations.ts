/** Explains the outcomes of a disabled rule that seem to contradict the stage. */
import type { Micros } from "../../../../engine/index.ts";
import {
  callsAt,
  cellAt,
  commitsAt,
  isStale,
  logOf,
  lostWriteAt,
  type Replay,
  serversAt,
} from "../../../../engine/api/replay.ts";
import type { Language } from "../../../i18n/language.ts";
import { BOARD_MESSAGES } from "./messages.ts";

/** Why a read whose index was too low returned a correct value anyway. */
export function explainFreshRead(replay: Replay, at: Micros, { lang }: Language): string | null {
  const violation = replay.protocol?.violation;
  if (violation?.rule !== "linearizable-read") return null;
  // The violation names no request, so the explanation must hold for every read that may have caused it.
  const reads = callsAt(replay, at).filter(
    ({ does, askedAt, answeredAt }) => does === "read" && askedAt <= violation.at && violation.at <= (answeredAt ?? at),
  );
  if (reads.length === 0 || reads.some((read) => read.outcome !== "done" || isStale(read, replay))) return null;
  const laterWrite = commitsAt(replay, at).find(
    ({ index, label }) => index > Number(violation.figures["index"]) && reads.every(({ value }) => value === label),
  );
  return laterWrite ? BOARD_MESSAGES[lang].caughtUp(laterWrite.label) : BOARD_MESSAGES[lang].missedNothing;
}

/** Why a lost write is still in the log of a follower that acknowledged its rival. */
export function explainKeptEntry(replay: Replay, at: Micros, { lang, list }: Language): string | null {
  const lost = lostWriteAt(replay, at);
  if (lost === undefined) return null;
  const [kept, rival] = lost.write.at <= lost.other.at ? [lost.write, lost.other] : [lost.other, lost.write];
  const { index } = kept;
  const servers = serversAt(replay, rival.at);
  const holdersOf = (term: number) =>
    servers.filter((one) => cellAt(logOf(one, replay, rival.at), index)?.term === term);
  const progress = servers.find(({ id }) => id === rival.by)?.progress;
  const keepers = holdersOf(kept.term).filter(
    ({ id, commit }) => commit >= index && (progress?.[id]?.match ?? 0) >= index,
  );
  if (keepers.length === 0) return null;
  const messages = BOARD_MESSAGES[lang];
  return [
    messages.kept(list(keepers.map(({ id }) => id)), kept.label || messages.noOp, index),
    messages.miscounted(rival.by, rival.label || messages.noOp, holdersOf(rival.term).length, servers.length),
  ].join(" ");
}

/** The texts of a client's latest requests and of its timer. The page and the exported images both draw these. */
import { type Micros, MS, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import {
  type ClientDetail,
  programAt,
  type Replay,
  type RequestResult,
  valueAt,
} from "../../../../../engine/api/replay.ts";
import type { RecordStrings } from "./messages.ts";

export interface ExchangeText {
  readonly request: string;
  readonly result: string;
  readonly state: "open" | "succeeded" | "failed";
}

function detailAt({ closeUp }: Replay, id: ProcessId, at: Micros): ClientDetail | undefined {
  const track = closeUp?.clients[id];
  return track?.length ? valueAt(track, at) : undefined;
}

export function exchangesAt(strings: RecordStrings, replay: Replay, id: ProcessId, at: Micros): ExchangeText[] {
  const { state } = programAt(replay, id, at) ?? {};
  const hasEnded = state === "done" || state === "gave-up" || state === "failed";
  return (detailAt(replay, id, at)?.exchanges ?? []).map(({ request, results, isAnswered }, i, { length }) => {
    const silence = i === length - 1 && !hasEnded ? strings.noAnswerYet : strings.noAnswer;
    const texts = [...results.map((result) => resultText(strings, result)), ...(isAnswered ? [] : [silence])];
    const isFailure = results.some((result) => result.isFailure);
    return {
      request,
      result: texts.join(", ") || "OK",
      state: isFailure ? "failed" : isAnswered ? "succeeded" : "open",
    };
  });
}

function resultText(strings: RecordStrings, result: RequestResult): string {
  switch (result.is) {
    case "rows":
    case "replicas":
    case "token":
      return strings[result.is](result.value);
    case "busy":
      return strings.busy(result.value < 0 ? null : Math.ceil((result.value * MS) / SECOND));
    case "read":
      return strings.read(result.value, result.version);
    case "stored":
      return strings.stored(result.version);
    case "text":
      return result.value;
    default:
      return strings.results[result.is];
  }
}

/** The timer's line, after one for the clock's speed if a fault has changed that. */
export function timerLinesAt(strings: RecordStrings, replay: Replay, id: ProcessId, at: Micros): string[] {
  const detail = detailAt(replay, id, at);
  const line = detail && timerText(strings, detail, at);
  if (detail === undefined || line === undefined) return [];
  const { rate } = detail.clock;
  return rate === 1 ? [line] : [strings.clockRate(Number(rate.toFixed(6))), line];
}

function timerText(strings: RecordStrings, { timer, clock }: ClientDetail, at: Micros): string | undefined {
  if (timer === null) return undefined;
  if (timer.is === "threw") return timer.exception;
  if (!("span" in timer)) return strings[timer.is];
  const elapsed = Math.max(0, clock.reading + (at - clock.at) * clock.rate - timer.startedAt);
  const passed = Math.floor(elapsed / SECOND);
  const span = timer.span / SECOND;
  const remaining = (timer.span - elapsed) / SECOND;
  // The record's TTL beside it is rounded too, and the two must add up.
  const left = remaining > 0 ? Math.max(1, Math.round(remaining)) : 0;
  const late = Math.floor((elapsed - timer.span) / SECOND);
  switch (timer.is) {
    case "unchanged":
      return strings.unchanged(passed, span);
    case "renewal":
      return late > 0 ? strings.overdue(late) : strings.renewal(left);
    case "renewing":
      if (passed === 0 && timer.counted !== undefined) return strings.tookOver(Math.floor(timer.counted / SECOND));
      return late > 0 ? strings.overdue(passed) : strings.renewing(passed, span);
    case "gaveUp":
      return strings.gaveUp(span);
    case "watchdog":
      if (left > 0) return strings.watchdog(left);
      return late > 0 ? strings.watchdogOverdue(late) : strings.watchdogDue;
    case "retry":
      // A paused client sleeps on, whatever it has planned.
      return left > 0 ? strings.retry(Math.ceil(remaining)) : undefined;
  }
}

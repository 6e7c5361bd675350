/** What a program says of itself, and what is so. */
import { type Micros, SECOND } from "../../../engine/index.ts";
import { expiredAt, type Film, isSo, type Program } from "../../../engine/telling.ts";
import type { EN } from "../en.ts";

export function cardWords(
  words: typeof EN,
  program: Program,
  film: Film,
  at: Micros,
): readonly [says: string, verdict: string] {
  const { id, believes, place, state } = program;
  if (believes) return [words.says.has, verdict(words, program, film, at)];
  switch (state) {
    case "not-started":
      return [words.says.nothing, ""];
    case "acquiring":
      return [words.says.wants, ""];
    case "waiting":
      return [words.says.waits, place === 0 ? words.notToldYet : place === 1 ? words.nextInLine : ""];
    case "releasing":
    case "done":
      return [words.says.done, ""];
    default: {
      const since = expiredAt(film, id, at) ?? at;
      const wroteSince = film.trips.some((trip) => trip.from === id && trip.at > since && trip.at <= at);
      return [
        words.says.lost,
        isSo({ is: "refused", who: id }, film, at) ? words.noHarm : wroteSince ? words.tooLate : "",
      ];
    }
  }
}

function verdict(words: typeof EN, { id, place, lease, liveness }: Program, film: Film, at: Micros): string {
  if (place !== 0) {
    const since = expiredAt(film, id, at);
    return since === null ? words.no : words.expired(Math.floor((at - since) / SECOND));
  }
  if (lease === null) return words.yes;
  const left = Math.ceil((lease.endsAt - at) / SECOND);
  if (left <= 0) return words.timeUp;
  const countedAt = lease.endsAt - lease.span;
  const joinedAt = film.line.find(({ who }) => who === id)?.at ?? at;
  // A new leader counts from a little ahead, which is no renewal.
  const isRenewed = liveness === "running" && countedAt > joinedAt && countedAt <= at;
  return isRenewed ? words.yesRenewed(Math.floor((at - countedAt) / SECOND)) : words.yesFor(left);
}

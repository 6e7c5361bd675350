/** What a program says of itself, and what is so. */
import { clientName, isDown, type Micros, SECOND } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  expiredAt,
  type Replay,
  hasBelieved,
  hostsAt,
  isSo,
  knownAt,
  type Program,
  programsAt,
  renewedAt,
  rowAt,
  secondsLeft,
  sightOf,
} from "../../../../engine/replay.ts";
import type { EN } from "../en.ts";

type Words = typeof EN;
type Card = readonly [says: string, verdict: string];

/** With those for what this film's programs are after, in place of those for a lock. */
export function wordsFor<All extends Words>(words: All, { lab }: Replay): All {
  const own = words.lab.prizes[lab?.prize ?? "lock"];
  return { ...words, ...own, says: { ...words.says, ...own.says } };
}

/** Who really has it, by name; empty when nobody does. */
export function holderNames({ lab }: Words, replay: Replay, at: Micros): string {
  const names = programsAt(replay, at).flatMap(({ id, place }) => (place === 0 ? clientName(id) : []));
  return rowAt(replay, at) !== null ? "" : names.length > CARDS_MAX ? lab.programs(names.length) : lab.names(names);
}

export function cardWords(usual: Words, program: Program, replay: Replay, at: Micros): Card {
  const words = wordsFor(usual, replay);
  const { id, believes, liveness, state } = program;
  if (isDown(liveness)) return [words.lab.crashed, leftBehind(words, program, at)];
  if (state === "not-started") return [words.says.nothing, ""];
  if (replay.programs.some((one) => one.id === id && one.sees !== null)) return ofOnlooker(words, program, replay, at);
  if (replay.lab?.prize === "version") return ofCounter(words, program, replay, at);
  return believes ? [words.says.has, verdict(words, program, replay, at)] : ofRival(words, program, replay, at);
}

function ofRival(words: Words, program: Program, replay: Replay, at: Micros): Card {
  const { id, state } = program;
  if (state === "acquiring") return [words.says.wants, ""];
  if (state === "waiting") return [words.says.waits, placeWords(words, program, replay)];
  if (state === "releasing") return [words.says.done, ""];
  const left = leftBehind(words, program, at);
  if (state === "done") return [words.says.done, left];
  if (state === "failed") return [words.lab.failed, left];
  if (!hasBelieved(replay, id, at)) return [state === "working" ? words.says.nothing : words.lab.gaveUp, left];
  const since = expiredAt(replay, id, at) ?? at;
  const wroteSince = replay.trips.some((trip) => trip.from === id && trip.at > since && trip.at <= at);
  const refused = isSo({ is: "refused", who: id }, replay, at);
  return [words.says.lost, refused ? words.noHarm : wroteSince ? words.tooLate : left];
}

function placeWords(words: Words, { place, watches = "all" }: Program, { programs }: Replay): string {
  if (place === 0) return words.notToldYet;
  if (programs.length > 2 && watches !== "all") return words.lab.watches(clientName(watches));
  return place === 1 ? words.nextInLine : "";
}

function leftBehind({ lab }: Words, { place, lease }: Program, at: Micros): string {
  if (place !== 0) return "";
  return lab.stillHas(lease === null || lease.endsAt <= at ? null : Math.max(1, secondsLeft(lease, at)));
}

function verdict(words: Words, { id, place, lease, liveness }: Program, replay: Replay, at: Micros): string {
  if (place !== 0) {
    const since = expiredAt(replay, id, at);
    if (since !== null) return words.expired(Math.floor((at - since) / SECOND));
    const hadIt = place === null && replay.line.some((entry) => entry.who === id && entry.at <= at);
    // Servers that elect a leader lose nothing: there, somebody has taken it away.
    return hadIt && hostsAt(replay, at).length > 0 ? words.lab.forgotten : words.no;
  }
  if (lease === null) return words.yes;
  if (lease.endsAt <= at) return words.timeUp;
  const left = Math.max(1, secondsLeft(lease, at));
  const canRenew = liveness === "running" && !isSo({ is: "unreachable", who: id }, replay, at);
  const renewed = canRenew ? renewedAt(replay, id, at) : null;
  return renewed === null ? words.yesFor(left) : words.yesRenewed(Math.floor((at - renewed) / SECOND));
}

function ofOnlooker(words: Words, { id }: Program, replay: Replay, at: Micros): Card {
  const { lab } = words;
  const { whom } = sightOf(replay, id, at);
  const dead = programsAt(replay, at).find((one) => whom.includes(one.id) && isDown(one.liveness));
  const missed = programsAt(replay, at).find((one) => !whom.includes(one.id) && one.believes);
  return [
    lab.sees(sightWords(words, sightOf(replay, id, at))),
    dead ? lab.seesDead(clientName(dead.id)) : missed ? lab.misses(clientName(missed.id)) : "",
  ];
}

export function sightWords({ lab }: Words, { whom, text }: ReturnType<typeof sightOf>): string {
  return whom.length === 0 ? text : lab.names(whom.map(clientName));
}

function ofCounter({ lab, yes }: Words, { id, believes, place, state }: Program, replay: Replay, at: Micros): Card {
  const { value = "" } = knownAt(replay, id, at);
  const real = rowAt(replay, at)?.value ?? "";
  if (!believes) return [state === "done" ? lab.wrote(value) : lab.reads, ""];
  return [lab.read(value), place !== 0 ? lab.outdated(real) : real === value ? yes : lab.ownWrite];
}

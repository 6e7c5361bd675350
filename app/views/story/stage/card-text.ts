/** The text on a client's card: what the client believes, and whether that is true. */
import { clientName, isDown, type Micros, SECOND } from "../../../../engine/index.ts";
import {
  CARDS_MAX,
  expiredAt,
  hasBelieved,
  holdsAt,
  hostsAt,
  variablesAt,
  observedBy,
  programsAt,
  type ProgramSnapshot,
  renewedAt,
  type Replay,
  rowAt,
  secondsLeft,
} from "../../../../engine/replay.ts";
import type { StoryText } from "../en.ts";

type Card = readonly [says: string, verdict: string];

/** Overrides the strings about a lock with those for this run's goal, such as leadership or a row version. */
export function stringsFor<All extends StoryText>(
  baseStrings: All,
  { lab }: { readonly lab?: Pick<NonNullable<Replay["lab"]>, "goal"> },
): All {
  const own = baseStrings.lab.prizes[lab?.goal ?? "lock"];
  return { ...baseStrings, ...own, says: { ...baseStrings.says, ...own.says } };
}

/** The names of the actual holders, or an empty string. */
export function holderNames({ lab }: StoryText, replay: Replay, at: Micros): string {
  const names = programsAt(replay, at).flatMap(({ id, place }) => (place === 0 ? clientName(id) : []));
  return rowAt(replay, at) !== null ? "" : names.length > CARDS_MAX ? lab.programs(names.length) : lab.names(names);
}

export function cardText(defaults: StoryText, program: ProgramSnapshot, replay: Replay, at: Micros): Card {
  const strings = stringsFor(defaults, replay);
  const { id, believes, liveness, state } = program;
  if (isDown(liveness)) return [strings.lab.crashed, stillHeldText(strings, program, at)];
  if (state === "not-started") return [strings.says.nothing, ""];
  if (replay.programs.some((one) => one.id === id && one.observedVariable !== null))
    return observerCard(strings, program, replay, at);
  if (replay.lab?.goal === "version") return counterCard(strings, program, replay, at);
  return believes
    ? [strings.says.has, verdict(strings, program, replay, at)]
    : contenderCard(strings, program, replay, at);
}

function contenderCard(strings: StoryText, program: ProgramSnapshot, replay: Replay, at: Micros): Card {
  const { id, state } = program;
  if (state === "acquiring") return [strings.says.wants, ""];
  if (state === "waiting") return [strings.says.waits, queueText(strings, program, replay)];
  if (state === "releasing") return [strings.says.done, ""];
  const left = stillHeldText(strings, program, at);
  if (state === "done") return [strings.says.done, left];
  if (state === "failed") return [strings.lab.failed, left];
  if (!hasBelieved(replay, id, at)) return [state === "working" ? strings.says.nothing : strings.lab.gaveUp, left];
  const since = expiredAt(replay, id, at) ?? at;
  const wroteSince = replay.messages.some((sent) => sent.from === id && sent.at > since && sent.at <= at);
  const refused = holdsAt({ is: "refused", who: id }, replay, at);
  return [strings.says.lost, refused ? strings.writeRefused : wroteSince ? strings.tooLate : left];
}

function queueText(strings: StoryText, { place, watches = "all" }: ProgramSnapshot, { programs }: Replay): string {
  if (place === 0) return strings.notToldYet;
  if (programs.length > 2 && watches !== "all") return strings.lab.watches(clientName(watches));
  return place === 1 ? strings.nextInLine : "";
}

function stillHeldText({ lab }: StoryText, { place, lease }: ProgramSnapshot, at: Micros): string {
  if (place !== 0) return "";
  return lab.stillHas(lease === null || lease.endsAt <= at ? null : Math.max(1, secondsLeft(lease, at)));
}

function verdict(
  strings: StoryText,
  { id, place, lease, liveness }: ProgramSnapshot,
  replay: Replay,
  at: Micros,
): string {
  if (place !== 0) {
    const since = expiredAt(replay, id, at);
    if (since !== null) return strings.expired(Math.floor((at - since) / SECOND));
    const hadIt = place === null && replay.queueChanges.some((entry) => entry.who === id && entry.at <= at);
    // Raft does not lose committed data, so there the lock must have been deleted rather than forgotten.
    return hadIt && hostsAt(replay, at).length > 0 ? strings.lab.forgotten : strings.no;
  }
  if (lease === null) return strings.yes;
  if (lease.endsAt <= at) return strings.timeUp;
  const left = Math.max(1, secondsLeft(lease, at));
  const canRenew = liveness === "running" && !holdsAt({ is: "unreachable", who: id }, replay, at);
  const renewed = canRenew ? renewedAt(replay, id, at) : null;
  return renewed === null ? strings.yesFor(left) : strings.yesRenewed(Math.floor((at - renewed) / SECOND));
}

function observerCard(strings: StoryText, { id }: ProgramSnapshot, replay: Replay, at: Micros): Card {
  const { lab } = strings;
  const { whom } = observedBy(replay, id, at);
  const dead = programsAt(replay, at).find((one) => whom.includes(one.id) && isDown(one.liveness));
  const missed = programsAt(replay, at).find((one) => !whom.includes(one.id) && one.believes);
  return [
    lab.sees(observedText(strings, observedBy(replay, id, at))),
    dead ? lab.seesDead(clientName(dead.id)) : missed ? lab.misses(clientName(missed.id)) : "",
  ];
}

export function observedText({ lab }: StoryText, { whom, text }: ReturnType<typeof observedBy>): string {
  return whom.length === 0 ? text : lab.names(whom.map(clientName));
}

function counterCard(
  { lab, yes }: StoryText,
  { id, believes, place, state }: ProgramSnapshot,
  replay: Replay,
  at: Micros,
): Card {
  const { value = "" } = variablesAt(replay, id, at);
  const real = rowAt(replay, at)?.value ?? "";
  if (!believes) return [state === "done" ? lab.wrote(value) : lab.reads, ""];
  return [lab.read(value), place !== 0 ? lab.outdated(real) : real === value ? yes : lab.ownWrite];
}

/** Builds the view model of a client's card from a replay. */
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
import { cardOf } from "../../stage/lock/card-text.ts";
import type { CardModel, CardText } from "../../stage/lock/model.ts";
import type { StoryText } from "../en.ts";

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

export function cardAt(strings: StoryText, program: ProgramSnapshot, replay: Replay, at: Micros): CardModel {
  const { id, place, lease, liveness, watches = "all" } = program;
  const ago = (time: Micros | null) => (time === null ? null : Math.floor((at - time) / SECOND));
  const expired = expiredAt(replay, id, at);
  const canRenew = liveness === "running" && !holdsAt({ is: "unreachable", who: id }, replay, at);
  const hadIt = place === null && replay.queueChanges.some((entry) => entry.who === id && entry.at <= at);
  const isObserver = replay.programs.some((one) => one.id === id && one.observedVariable !== null);
  return cardOf(stringsFor(strings, replay), {
    ...program,
    hasBelieved: hasBelieved(replay, id, at),
    secondsLeft: lease && (lease.endsAt <= at ? 0 : Math.max(1, secondsLeft(lease, at))),
    renewedAgo: canRenew ? ago(renewedAt(replay, id, at)) : null,
    expiredAgo: ago(expired),
    // Raft does not lose committed data, so there the lock must have been deleted rather than forgotten.
    isForgotten: hadIt && hostsAt(replay, at).length > 0,
    watches: replay.programs.length > 2 && watches !== "all" ? watches : null,
    wroteLate: replay.messages.some((sent) => sent.from === id && sent.at > (expired ?? at) && sent.at <= at),
    wasRefused: holdsAt({ is: "refused", who: id }, replay, at),
    observed: isObserver ? observationOf(strings, program, replay, at) : null,
    counter:
      replay.lab?.goal === "version"
        ? { read: variablesAt(replay, id, at)["value"] ?? "", actual: rowAt(replay, at)?.value ?? "" }
        : null,
  });
}

export const cardText = (...frame: Parameters<typeof cardAt>): CardText => cardAt(...frame).text;

function observationOf(strings: StoryText, { id }: ProgramSnapshot, replay: Replay, at: Micros) {
  const seen = observedBy(replay, id, at);
  return {
    text: observedText(strings, seen),
    dead: programsAt(replay, at).find((one) => seen.whom.includes(one.id) && isDown(one.liveness))?.id,
    missed: programsAt(replay, at).find((one) => !seen.whom.includes(one.id) && one.believes)?.id,
  };
}

export function observedText({ lab }: StoryText, { whom, text }: ReturnType<typeof observedBy>): string {
  return whom.length === 0 ? text : lab.names(whom.map(clientName));
}

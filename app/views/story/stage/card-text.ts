/** Builds the view model of a client's card from a replay. */
import { clientName, type Micros } from "../../../../engine/index.ts";
import { CARDS_MAX, holdersAt, type ProgramSnapshot, type Replay } from "../../../../engine/api/replay.ts";
import { cardOf } from "../../stage/lock/card-text.ts";
import type { CardModel, CardText } from "../../stage/lock/model.ts";
import { stringsFor } from "../../stage/words/prizes.ts";
import type { StoryText } from "../../stage/words/en.ts";

/** The names of the actual holders, or an empty string. */
export function holderNames({ lab }: StoryText, replay: Replay, at: Micros): string {
  const names = holdersAt(replay, at).map(clientName);
  return names.length > CARDS_MAX ? lab.programs(names.length) : lab.names(names);
}

export function cardAt(strings: StoryText, program: ProgramSnapshot, replay: Replay, at: Micros): CardModel {
  const isObserver = replay.programs.some(({ id, observedVariable }) => id === program.id && observedVariable !== null);
  return cardOf(stringsFor(strings, replay), { ...program, isObserver }, replay.account, at);
}

export const cardText = (...frame: Parameters<typeof cardAt>): CardText => cardAt(...frame).text;

/** Decides what a client's card says: what the client believes, and whether that is true. */
import { clientName, isDown } from "../../../../engine/index.ts";
import type { CardModel, CardText, ClientFacts } from "./model.ts";

type Texts<Key extends string, Text = string> = Readonly<Record<Key, Text>>;

export interface CardStrings
  extends Texts<"yes" | "no" | "timeUp" | "nextInLine" | "notToldYet" | "tooLate" | "writeRefused">,
    Texts<"yesRenewed" | "yesFor" | "expired", (seconds: number) => string> {
  readonly says: Texts<"has" | "wants" | "waits" | "lost" | "done" | "nothing">;
  readonly lab: Texts<"crashed" | "failed" | "gaveUp" | "forgotten" | "reads" | "ownWrite"> &
    Texts<"watches" | "sees" | "seesDead" | "misses" | "read" | "wrote" | "outdated", (what: string) => string> &
    Texts<"stillHas", (seconds: number | null) => string>;
}

export function cardOf(strings: CardStrings, facts: ClientFacts): CardModel {
  return {
    text: textOf(strings, facts),
    isTrue: facts.believes ? facts.place === 0 : undefined,
    isDown: isDown(facts.liveness),
  };
}

function textOf(strings: CardStrings, facts: ClientFacts): CardText {
  const { says, lab } = strings;
  const { state, place, believes, observed, counter, watches } = facts;
  const stillHeld = place === 0 ? lab.stillHas(facts.secondsLeft || null) : "";
  if (isDown(facts.liveness)) return [lab.crashed, stillHeld];
  if (state === "not-started") return [says.nothing, ""];
  if (observed) {
    const { text, dead, missed } = observed;
    return [lab.sees(text), dead ? lab.seesDead(clientName(dead)) : missed ? lab.misses(clientName(missed)) : ""];
  }
  if (counter) {
    const { read, actual } = counter;
    if (!believes) return [state === "done" ? lab.wrote(read) : lab.reads, ""];
    return [lab.read(read), place !== 0 ? lab.outdated(actual) : actual === read ? strings.yes : lab.ownWrite];
  }
  if (believes) return [says.has, verdictOf(strings, facts)];
  if (state === "acquiring") return [says.wants, ""];
  if (state === "waiting")
    return [
      says.waits,
      place === 0
        ? strings.notToldYet
        : watches
          ? lab.watches(clientName(watches))
          : place === 1
            ? strings.nextInLine
            : "",
    ];
  if (state === "releasing") return [says.done, ""];
  if (state === "done") return [says.done, stillHeld];
  if (state === "failed") return [lab.failed, stillHeld];
  if (!facts.hasBelieved) return [state === "working" ? says.nothing : lab.gaveUp, stillHeld];
  return [says.lost, facts.wasRefused ? strings.writeRefused : facts.wroteLate ? strings.tooLate : stillHeld];
}

/** Answers a client that thinks it holds the lock. */
function verdictOf(
  strings: CardStrings,
  { place, isForgotten, secondsLeft = null, renewedAgo = null, expiredAgo = null }: ClientFacts,
): string {
  if (place !== 0)
    return expiredAgo !== null ? strings.expired(expiredAgo) : isForgotten ? strings.lab.forgotten : strings.no;
  if (secondsLeft === null) return strings.yes;
  if (secondsLeft === 0) return strings.timeUp;
  return renewedAgo === null ? strings.yesFor(secondsLeft) : strings.yesRenewed(renewedAgo);
}

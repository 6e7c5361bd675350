/** What a lock client's card says, in any system. */
import { SECOND } from "../../../../engine/index.ts";
import type { Claim, Moment } from "./agreement.ts";
import { hasLapsed } from "./lock-rules.ts";
import { isSameSet, isTrue, type Rule } from "./rule.ts";
import type { Truth } from "./truth.ts";

export function believers({ shown: { title, cards }, truth }: Moment): Claim[] {
  const claiming = cards.filter(({ hasPadlock }) => hasPadlock).map(({ name }) => name);
  if (claiming.length < 2) return [];
  const namesAll = claiming.every((name) => new RegExp(`\\b${name}\\b.* think they hold`).test(title));
  return [
    [`the cards of ${claiming.join()} have padlocks`, isSameSet(claiming, truth.believers)],
    [`“${title}” names ${claiming.join()}`, namesAll || /overwrote|Fencing refused/.test(title)],
  ];
}

export function waiters({ shown: { cards }, truth, queue }: Moment): Claim[] {
  return cards.flatMap(({ name, says: [says = ""], stamp }): Claim[] => {
    if (hasLapsed({ truth, queue }, name))
      return [[`${name}’s card says that it is no longer queued`, /queued/.test(stamp?.wordings.join() ?? "")]];
    const [, whose, old] = /^I’m waiting for (\w|my)(?:’s)?( old (?:key|znode))?\.$/.exec(says) ?? [];
    const { key, owner = "" } = queue.find((one) => one.key === truth.watched.get(name)) ?? {};
    if (whose === undefined || key === undefined) return [];
    // The key of a client that has stopped is old only once that client has come back with another.
    const current = truth.identities.get(owner) ?? key;
    const hasStopped = truth.identities.get(owner) == null;
    return [
      [
        `${name}: ${says}`,
        owner === (whose === "my" ? name : whose) && (hasStopped || (old !== undefined) === (current !== key)),
      ],
    ];
  });
}

/** A stamp that gives the reason for a setback stands for the sentence in its card's description. */
export function setbacks<Known extends Truth>(rules: readonly Rule<Known>[]): (moment: Moment<Known>) => Claim[] {
  return ({ shown: { cards }, ...facts }) =>
    cards.flatMap(({ name, says: [says], card: { text } }): Claim[] => {
      const hasHeld = facts.truth.isOfAttempt(name, facts.truth.believedAt.get(name));
      // Between two attempts, a card keeps its last words.
      const isOver = facts.truth.gaveUpAt.has(name) && (says === "I lost the lock." || says === "I give up.");
      const ofWords: Claim[] = isOver ? [[`${name}: ${says}`, hasHeld === (says === "I lost the lock.")]] : [];
      const [, sentence] = /^(\w (?:gave up|let go of the lock): .+|.+ no longer queued)\.$/.exec(text[1]) ?? [];
      if (sentence === undefined) return ofWords;
      return [...ofWords, [`${name}’s card: ${sentence}`, isTrue(sentence, { ...facts, line: sentence }, rules)]];
    });
}

/** @param expiryOf when the key that this client believes in expired, if it has */
export function expiryStamps<Known extends Truth>(
  expiryOf: (truth: Known, who: string) => number | undefined,
): (moment: Moment<Known>) => Claim[] {
  return ({ shown: { cards }, truth }) =>
    cards.flatMap(({ name, stamp }): Claim[] => {
      const [words = ""] = stamp?.wordings ?? [];
      const match = /^No\. (?:Just expired|Expired (\d+) s ago)$/.exec(words);
      if (match === null) return [];
      const ago = (truth.at - (expiryOf(truth, name) ?? Infinity)) / SECOND;
      return [[`${name}’s stamp: ${words}`, Math.floor(ago) === Number(match[1] ?? 0)]];
    });
}

/** Decides what a client's card says: what the client believes, and whether that is true. */
import {
  type Account,
  BELIEFS,
  clientName,
  type Hold,
  isDown,
  type Micros,
  type ProcessId,
  SECOND,
  spansAt,
} from "../../../../engine/index.ts";
import { observedBy, type ProgramSnapshot, secondsLeft } from "../../../../engine/api/replay.ts";
import { observedText } from "../words/observed-text.ts";
import type { Belief, CardModel, Saying } from "./model.ts";

type Texts<Key extends string, Text = string> = Readonly<Record<Key, Text>>;

export interface CardStrings
  extends Texts<"yes" | "no" | "timeUp" | "nextInLine" | "notToldYet" | "tooLate" | "writeRefused">,
    Texts<"yesRenewed" | "yesFor" | "expired", (seconds: number) => string> {
  readonly quote: (words: string) => string;
  readonly says: Texts<Saying>;
  readonly lab: Texts<"crashed" | "failed" | "gaveUp" | "forgotten" | "reads" | "ownWrite" | "otherLock" | "unknown"> &
    Texts<"watches" | "sees" | "seesDead" | "misses" | "read" | "wrote" | "outdated", (what: string) => string> &
    Texts<"stillHas", (seconds: number | null) => string>;
}

export type CardClient = ProgramSnapshot & { readonly isObserver: boolean };

export const isClaimTrue = ({ standing }: Pick<ProgramSnapshot, "standing">): boolean | undefined =>
  standing === "stale-holder" ? false : standing === "holder" || standing === "other-lock" || undefined;

export interface ClientCard extends CardModel {
  readonly belief: Belief;
}

type Statement = readonly [belief: Belief, truth: string];

const other = (words: string): Belief => ({ is: "other", words });

/** @param at Infinity for the end of the account */
export function cardOf(strings: CardStrings, client: CardClient, account: Account, at: Micros): ClientCard {
  const [belief, truth] = statementOf(strings, client, account, at);
  const isSpoken = belief.is !== "crashed" && belief.is !== "nothing";
  return {
    belief,
    text: [isSpoken ? strings.quote(belief.words) : belief.words, truth],
    isTrue: isClaimTrue(client),
    isDown: isDown(client.liveness),
  };
}

function statementOf(strings: CardStrings, client: CardClient, account: Account, at: Micros): Statement {
  const { lab } = strings;
  const says = (is: Saying): Belief => ({ is, words: strings.says[is] });
  const { id, state, place, lease, standing, watches = "all" } = client;
  const left = (lease && lease.endsAt > at && Math.max(1, secondsLeft(lease, at))) || null;
  // An entry in a registry has a lease, but no holder.
  const stillHeld = place === 0 && (left !== null || account.subject !== "listing") ? lab.stillHas(left) : "";
  if (isDown(client.liveness)) return [{ is: "crashed", words: lab.crashed }, stillHeld];
  if (state === "not-started") return [says("nothing"), ""];
  if (client.isObserver) return observerText(strings, client, account, at);
  if (account.subject === "version") return counterText(strings, client, account, at);
  if (account.subject === "counter") return [other(incrementText(strings, client)), ""];
  if (isClaimTrue(client) !== undefined) return [says("has"), answerTo(strings, client, account, at)];
  if (state === "acquiring") return [says("wants"), ""];
  if (standing === "unaware") return [says("waits"), strings.notToldYet];
  if (state === "waiting")
    return [
      says("waits"),
      watches !== "all" && account.clients.length > 2
        ? lab.watches(clientName(watches))
        : place === 1
          ? strings.nextInLine
          : "",
    ];
  if (state === "releasing") return [says("done"), ""];
  if (state === "done") return [says("done"), stillHeld];
  if (state === "failed") return [other(lab.failed), stillHeld];
  if (!hasHeldInTurn(account, id, at)) return [state === "working" ? says("nothing") : other(lab.gaveUp), stillHeld];
  const fate = account.writes.findLast((write) => write.client === id && write.at <= at)?.fate;
  return [says("lost"), fate === "refused" ? strings.writeRefused : fate === "stale" ? strings.tooLate : stillHeld];
}

/** Whether a client has thought that it held the lock since it last waited for it. */
function hasHeldInTurn({ spans }: Account, id: ProcessId, at: Micros): boolean {
  const own = spans.filter(({ process, from }) => process === id && from <= at);
  const last = own.findLast(({ kind }) => kind === "waiting" || BELIEFS.includes(kind));
  return last !== undefined && last.kind !== "waiting";
}

/** A client's last hold, unless the client has used it and has asked for the lock again since. */
function holdOfTurn({ holds, spans }: Account, id: ProcessId, at: Micros): Hold | undefined {
  const hold = holds.findLast(({ client, from }) => client === id && from <= at);
  const since = spans.filter(({ process, from }) => process === id && from >= (hold?.from ?? 0) && from <= at);
  const usedAt = since.find(({ kind }) => BELIEFS.includes(kind))?.from ?? Infinity;
  return since.some(({ kind, from }) => kind === "waiting" && from > usedAt) ? undefined : hold;
}

/** Answers a client that thinks it holds the lock. */
function answerTo(strings: CardStrings, { id, standing, lease }: CardClient, account: Account, at: Micros): string {
  const ago = (time: Micros): number => Math.round((at - time) / SECOND);
  const { from = at, to = null, ending } = holdOfTurn(account, id, at) ?? {};
  if (standing === "other-lock") return strings.lab.otherLock;
  if (standing === "stale-holder")
    return to === null || to > at
      ? strings.no
      : ending === "expired"
        ? strings.expired(ago(to))
        : ending === "forgotten"
          ? strings.lab.forgotten
          : strings.no;
  if (account.isHolderUnknown) return strings.lab.unknown;
  if (lease === null) return strings.yes;
  if (lease.endsAt <= at) return strings.timeUp;
  // A new leader's extension starts in the future, and is not a renewal.
  const renewedAt = lease.endsAt - lease.span;
  const canRenew = spansAt(account, at, "paused", "isolated").every(({ process }) => process !== id);
  return canRenew && from < renewedAt && renewedAt <= at
    ? strings.yesRenewed(ago(renewedAt))
    : strings.yesFor(Math.max(1, secondsLeft(lease, at)));
}

/** What an observer sees, and a crashed client that it still sees or a live one that it does not. */
function observerText({ lab }: CardStrings, { id }: CardClient, account: Account, at: Micros): Statement {
  const { text, whom } = observedBy({ account }, id, at);
  const dead = spansAt(account, at, "down").find(({ process }) => whom.includes(process));
  const missed = spansAt(account, at, ...BELIEFS).find(({ process }) => !whom.includes(process));
  const truth = dead ? lab.seesDead(clientName(dead.process)) : missed ? lab.misses(clientName(missed.process)) : "";
  return [other(lab.sees(observedText(account, text))), truth];
}

/** For a client that takes no lock, and so claims nothing. */
function incrementText({ lab }: CardStrings, { state, value }: CardClient): string {
  return value === undefined ? lab.reads : (state === "done" ? lab.wrote : lab.read)(value);
}

/** For a client that checks a version instead of locking: the value that it read, and the current value. */
function counterText(
  { lab, yes }: CardStrings,
  { id, state, standing, value = "" }: CardClient,
  account: Account,
  at: Micros,
): Statement {
  // Until somebody writes, the row has no value of its own, and what the client has read still holds.
  const actual = spansAt(account, at, "value").find(({ process }) => process !== id)?.text || value;
  if (isClaimTrue({ standing }) === undefined) return [other(state === "done" ? lab.wrote(value) : lab.reads), ""];
  return [
    other(lab.read(value)),
    standing === "stale-holder" ? lab.outdated(actual) : actual === value ? yes : lab.ownWrite,
  ];
}

/** A client's card in the sandbox, which adds tokens, rivals and the debugger's questions to a story's card. */
import { type Account, clientName, isDown, type LabClientView, type LabView } from "../../../../engine/index.ts";
import { DECLARED, sampleOf } from "../../../../engine/api/lock-labs.ts";
import type { Language } from "../../../i18n/language.ts";
import {
  awaitsToken,
  isInWait,
  isQueueEntry,
  type LockRow,
  rowsOf,
  standsForClient,
} from "../../../shared/view/lock-facts.ts";
import { cardOf, type CardStrings, type ClientCard } from "./card-text.ts";
import { STORY_MESSAGES } from "../words/messages.ts";
import { stringsFor } from "../words/prizes.ts";
import { LOCK_MESSAGES, type LockMessages } from "./messages.ts";
import { termsOf } from "./terms.ts";

/** A comparison that a lock program makes, in the client's words. */
export type Question = keyof LockMessages["questions"];

/** `isLockless`: the clients use no lock, so none of them holds one. */
type StatusRow = LockRow & { readonly isLockless?: true };

export type ClientRow = StatusRow & { readonly client: LabClientView };

/** One row for each client, in the order of their names. */
export function clientRows(lab: LabView): ClientRow[] {
  const rows: readonly StatusRow[] = hasLock(lab)
    ? rowsOf(lab)
    : rowsOf(lab).map((row) => ({ ...row, isLockless: true }));
  return lab.clients.flatMap(
    ({ id }) => rows.find((row): row is ClientRow => row.client?.id === id && standsForClient(row)) ?? [],
  );
}

export const hasLock = ({ goal }: LabView): boolean => goal === "lock" || goal === "lead";

/** @param question the comparison that the debugger has yet to run. Until then, the client does not know its result. */
export function cardModel(
  { lang }: Language,
  lab: LabView,
  account: Account,
  row: ClientRow,
  question: Question | null,
): ClientCard {
  const { client } = row;
  const [own, sample] = [LOCK_MESSAGES[lang], sampleOf(client, lab, 0)];
  const told = stringsFor(STORY_MESSAGES[lang], { account });
  // The queue counts the lease down, so the card has no times, and cannot say how long ago one expired.
  const base = { ...told, expired: (): string => [told.no, own.hasExpired].join(own.space) };
  // Between two rounds, a client keeps its last words.
  const state = client.shownState ?? sample.state;
  const facts = { ...sample, state, id: client.id, lease: null, isObserver: isObserver(client.program) };
  const cardWith = (strings: CardStrings): ClientCard => cardOf(strings, facts, account, Infinity);
  if (!hasLock(lab)) return cardWith(base);

  const rivals = rivalsText(own, lab, facts.place, client);
  if (question !== null) {
    const isYes = question === "present" ? row.place !== null : facts.place === 0;
    const truth = isYes ? base.yes : [base.no, rivals].join(own.space).trim();
    const words = own.questions[question];
    return { belief: { is: "other", words }, text: [base.quote(words), truth], isTrue: undefined, isDown: false };
  }
  const hasExpired = client.loss?.ending === "expired";
  const no = [base.no, rivals || (hasExpired ? own.hasExpired : "")].join(own.space).trim();
  const { entry } = termsOf(lab, lang);
  const waits = waitingText(lab, row, own, entry);
  const watches = watchesOrphan(lab, row) ? own.watchesOrphan : own.watchesEntry;
  // The sandbox names tokens and rivals, which a story leaves to its narration.
  const strings = {
    ...base,
    yes: client.token === null ? base.yes : own.yesToken(client.token),
    no,
    expired: (): string => no,
    nextInLine: rivals,
    notToldYet: isInWait(lab, client) ? own.inWait : awaitsToken(client) ? own.awaitsToken : base.notToldYet,
    // A client may give up before it has waited, if it gets no lease.
    says: {
      ...base.says,
      ...(waits !== null && { waits }),
      ...(client.setback?.wasWorking === false && { lost: base.lab.gaveUp }),
    },
    lab: { ...base.lab, watches: (who: string): string => watches(who, entry) },
  };
  const card = cardWith(strings);
  const [belief, truth] = card.text;
  if (client.state === "failed" && !isDown(client.liveness)) return { ...card, text: [belief, client.error ?? truth] };
  if (truth !== "" || !["waiting", "unaware"].includes(client.standing)) return card;
  return { ...card, text: [belief, facts.place === 0 ? strings.notToldYet : rivals] };
}

/** Whether the client waits for a key or znode that its owner no longer knows of. */
export function watchesOrphan(lab: LabView, { place }: LockRow): boolean {
  const watched = lab.queue.find(({ identity }) => identity === place?.watches);
  return watched?.remark === "orphaned" && isQueueEntry(lab, watched.identity);
}

function waitingText(lab: LabView, row: ClientRow, own: LockMessages, entry: string): string | null {
  const { client, watches } = row;
  if (watches === null || lab.goal !== "lock") return null;
  if (!watchesOrphan(lab, row)) return own.waitsFor(clientName(watches));
  return own.waitsForOrphan(watches === client.id ? null : clientName(watches), entry);
}

/** More clients than this are counted instead of named. */
export const NAMED_MAX = 3;

/** Says which clients stand between this one and the lock. */
function rivalsText(own: LockMessages, lab: LabView, place: number | null, { id, standing }: LabClientView): string {
  const [first] = lab.queue;
  if (first?.client === id && first.remark === "orphaned" && standing === "waiting") return own.blocksItself;
  const holder = lab.held.findLast(({ to }) => to === null)?.client ?? id;
  const heldBy = first?.remark === "orphaned" ? own.heldByOrphan : own.heldBy;
  if (place === null || place < 2) return holder === id ? "" : heldBy(clientName(holder));
  const names = lab.queue.slice(0, place).flatMap(({ client }) => (client === null ? [] : clientName(client)));
  return names.length === place && place <= NAMED_MAX ? own.namesAhead(names) : own.ahead(place);
}

/** A few words on a row's part in the lock, for its accessible name. */
export function statusText({ lang }: Language, { client, place, holds, watches, isLockless }: StatusRow): string {
  const messages = LOCK_MESSAGES[lang];
  if (place?.remark !== undefined) return messages.remarks[place.remark];
  if (client === null) return holds ? messages.standings.holder : messages.states.waiting;
  const { liveness, standing, state } = client;
  if (isDown(liveness)) return messages.crashed;
  if (isLockless) return messages.states[client.shownState ?? state];
  if (standing === "holder" || standing === "stale-holder" || standing === "other-lock" || standing === "unaware")
    return messages.standings[standing];
  return state === "waiting" && watches
    ? messages.cardWaitsFor(clientName(watches))
    : messages.states[client.shownState ?? state];
}

export const isObserver = (program: string): boolean =>
  DECLARED.some(({ id, observedVariable }) => id === program && observedVariable !== undefined);

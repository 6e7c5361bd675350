/** Builds the view model of a client's card from a live run. */
import { clientName, isDown, type LabClientView, type LabView, lockNamed } from "../../../engine/index.ts";
import { DECLARED, type LabConfig, sampleOf } from "../../../engine/lab-stories.ts";
import type { Language } from "../../i18n/language.ts";
import { holderOf, type LockRow, wantsLock } from "../../playback/store/lock-facts.ts";
import type { Question } from "../debugger/position.ts";
import { cardOf } from "../stage/lock/card-text.ts";
import type { CardModel, ClientFacts } from "../stage/lock/model.ts";
import { STORY_MESSAGES } from "../story/messages.ts";
import { stringsFor } from "../story/stage/card-text.ts";
import { LOCK_MESSAGES, type LockMessages } from "./messages.ts";

export type ClientRow = LockRow & { readonly client: LabClientView };

export const goalOf = ({ lab }: LabView) => lockNamed(lab as LabConfig["system"]).goal ?? "lock";

export const hasLock = (lab: LabView): boolean => goalOf(lab) === "lock" || goalOf(lab) === "lead";

/** The lease's times are left out, because the queue counts them down. */
export function factsOf(lab: LabView, row: ClientRow): ClientFacts {
  const { id, liveness, state, believes, program, variables } = row.client;
  const valueOf = (name: string): string => variables.find((one) => one.name === name)?.value ?? "";
  const observed = DECLARED.find((declared) => declared.id === program)?.observedVariable;
  const claim = hasLock(lab) ? { believes, place: placeOf(lab, row) } : sampleOf(row.client, lab, 0);
  return {
    liveness,
    state,
    believes: claim.believes,
    place: claim.place,
    hasBelieved: lab.believed.some(({ client }) => client === id),
    watches: row.watches?.client ?? null,
    observed: observed === undefined ? null : { text: valueOf(observed) },
    counter: goalOf(lab) === "version" ? { read: valueOf("value"), actual: lab.row?.value ?? "" } : null,
  };
}

/** An entry that a client has abandoned counts as its own only while the client does not ask for the lock again. */
function placeOf(lab: LabView, { client, place, holds, lockStatus }: ClientRow): number | null {
  const hasLeftIt = holderOf(lab)?.client === client.id && !client.believes && !wantsLock(client);
  if (lockStatus === "holds" || holds === true || hasLeftIt) return 0;
  const index = lab.queue.findIndex(({ identity }) => identity === place?.identity);
  return index < 0 ? null : Math.max(1, index);
}

/** @param question the comparison that the debugger has yet to run. Until then, the client does not know its result. */
export function cardModel({ lang }: Language, lab: LabView, row: ClientRow, question: Question | null): CardModel {
  const { client } = row;
  const [own, facts] = [LOCK_MESSAGES[lang], factsOf(lab, row)];
  const base = stringsFor(STORY_MESSAGES[lang], { lab: { goal: goalOf(lab) } });
  if (!hasLock(lab)) return cardOf(base, facts);

  const rivals = rivalsText(own, lab, facts.place, client);
  if (question !== null) {
    const isYes = question === "present" ? row.place !== null : facts.place === 0;
    const truth = isYes ? base.yes : [base.no, rivals].join(own.space).trim();
    return { text: [own.questions[question], truth], isTrue: undefined, isDown: false };
  }
  const hasExpired = lab.held.findLast((hold) => hold.client === client.id)?.expired === true;
  // The sandbox names tokens and rivals, which a story leaves to its narration.
  const strings = {
    ...base,
    yes: client.token === null ? base.yes : own.yesToken(client.token),
    no: [base.no, rivals || (hasExpired ? own.hasExpired : "")].join(own.space).trim(),
    nextInLine: rivals,
    says: {
      ...base.says,
      ...(facts.watches && goalOf(lab) === "lock" && { waits: own.waitsFor(clientName(facts.watches)) }),
    },
    lab: { ...base.lab, watches: own.wakesWhen },
  };
  const card = cardOf(strings, facts);
  const [belief, truth] = card.text;
  if (client.state === "failed" && !isDown(client.liveness)) return { ...card, text: [belief, client.error ?? truth] };
  if (truth !== "" || !wantsLock(client)) return card;
  return { ...card, text: [belief, facts.place === 0 ? base.notToldYet : rivals] };
}

/** More clients than this are counted instead of named. */
export const NAMED_MAX = 3;

/** Says which clients stand between this one and the lock. */
function rivalsText(own: LockMessages, lab: LabView, place: number | null, { id }: LabClientView): string {
  const holder = holderOf(lab)?.client ?? id;
  if (place === null || place < 2) return holder === id ? "" : own.heldBy(clientName(holder));
  const names = lab.queue.slice(0, place).flatMap(({ client }) => (client === null ? [] : clientName(client)));
  return names.length === place && place <= NAMED_MAX ? own.namesAhead(names) : own.ahead(place);
}

/** A few words on a row's part in the lock, for its accessible name. */
export function statusText({ text }: Language, { client, lockStatus, watches }: LockRow): string {
  if (lockStatus !== "waits")
    return text(`lock.standing.${client === null && lockStatus === "unaware" ? "holds" : lockStatus}`);
  if (client !== null && client.state !== "waiting") return text(`lock.state.${client.state}`);
  return watches?.client ? text("lock.waits-for", { id: clientName(watches.client) }) : text("lock.standing.waits");
}

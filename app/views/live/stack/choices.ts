/** Decides what the whole stack's buttons offer, and what its headers say. */
import { clientName, type Command, isDown } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { RunState } from "../../../playback/store/run-state.ts";
import { isStepping } from "../../../playback/store/selectors.ts";
import { confPlaceOf, livenessOf } from "../../../shared/view/facts.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import { isAtWrite } from "../../../shared/view/paused-holder.ts";
import { ACTION_MESSAGES } from "../cluster/action-messages.ts";
import type { StepNote } from "../debugger/step-note.ts";
import { commandFor, leaderCrash, targetIn } from "../../stage/faults.ts";
import { STACK_MESSAGES } from "../../stage/stack/messages.ts";
import { defaultMember, latestLeader } from "../../stage/stack/member-store.ts";
import { CONTROL_MESSAGES } from "./messages.ts";

/** A fault, or else the repair of an earlier one. Null while there is nobody to apply it to. */
export type Offer = Command | null;

/** A member that has been removed from the cluster stays down. */
export function crashOffer(view: Mirror): Offer {
  const down = view.memberIds.find((id) => isDown(livenessOf(id)(view)) && confPlaceOf(id)(view) !== "outside");
  return down === undefined ? leaderCrash(view) : commandFor(targetIn(view, down), "restart");
}

export function pauseOffer({ lab }: Mirror): Offer {
  if (lab === null) return null;
  // A client that is paused just before its write is resumed by the offer that has paused it.
  const paused = lab.clients.find((client) => client.liveness === "paused" && !isAtWrite(client, lab));
  const holder = lab.clients.find(({ id }) => id === lab.queue[0]?.client);
  return commandFor(paused, "resume") ?? commandFor(holder, "pause");
}

/** Any cut link, even in one direction, makes the partition button offer its repair. */
export const canHeal = ({ cuts }: Mirror): boolean => cuts.size > 0;

export const crashLabel = (offer: Offer, lang: Lang): string =>
  offer?.type === "restart" ? CONTROL_MESSAGES[lang].restart(offer.process) : ACTION_MESSAGES[lang].crash.leader;

export function pauseLabel(offer: Offer, lang: Lang): string {
  const { resume, pauseHolder } = CONTROL_MESSAGES[lang];
  return offer?.type === "resume" ? resume(clientName(offer.process)) : pauseHolder;
}

/** The second half of a double click would undo the first. A key press has no clicks. */
export const commandOfClick = (offer: Offer, clicks: number): Offer => (clicks < 2 ? offer : null);

/** Whether the partition dialog, or a partition that the user has chosen, waits for the engine to start. */
export const isPartitionWaiting = ({ waiting }: RunState, isOpen: boolean): boolean =>
  waiting !== undefined && (isOpen || waiting.some(({ type }) => type === "partition" || type === "cut"));

/** What the headline adds while the user steps. */
export function stepText(state: RunState, note: StepNote | null, lang: Lang): string | undefined {
  if (!isStepping(state)) return undefined;
  const messages = CONTROL_MESSAGES[lang];
  const { n, at, lab } = state.view;
  if (note?.event === n && (note.kind === "interrupted" || note.kind === "stuck"))
    return messages[note.kind](clientName(note.client));
  return at <= (lab?.startsAt ?? 0) ? messages.choose : undefined;
}

/** A click on the followed item stops following it. */
export const followedAfter = (before: Followed | null, clicked: Followed): Followed | undefined =>
  before?.kind === clicked.kind && before.id === clicked.id ? undefined : clicked;

/** The first option follows the default member, whichever that is. */
export function memberOptions(view: Mirror, lang: Lang): { value: string; text: string }[] {
  const messages = STACK_MESSAGES[lang];
  const usual = defaultMember(view);
  return [
    { value: "", text: (usual === latestLeader(view) ? messages.onLeader : messages.onNewest)(usual ?? "") },
    ...view.memberIds.map((value) => ({ value, text: messages.on(value) })),
  ];
}

export type BarFault = "crash" | "pause" | "partition";

/** The button that is solid: a repair if there is one, and otherwise the crash. */
export function firstFault(view: Mirror): BarFault {
  if (canHeal(view)) return "partition";
  return pauseOffer(view)?.type === "resume" ? "pause" : "crash";
}

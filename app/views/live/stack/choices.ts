/** Decides what the whole stack's buttons offer, and what its headers say. */
import { clientName, type Command } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { RunState } from "../../../playback/store/run-state.ts";
import { isStepping } from "../../../playback/store/selectors.ts";
import { confPlaceOf, livenessOf } from "../../../shared/view/facts.ts";
import type { Followed } from "../../../shared/link/stack-focus.ts";
import { isAtWrite } from "../../../shared/view/paused-holder.ts";
import type { StepNote } from "../debugger/step-note.ts";
import { commandFor, targetIn } from "../../stage/faults.ts";
import { STACK_MESSAGES } from "../../stage/stack/messages.ts";
import { defaultMember, latestLeader } from "../../stage/stack/member-store.ts";
import { CONTROL_MESSAGES } from "./messages.ts";
import { FAULT_MESSAGES } from "../../stage/fault-messages.ts";

/** Null while there is nobody to apply it to. */
export type Offer = Command | null;

export function pauseOffer({ lab }: Mirror): Offer {
  return commandFor(
    lab?.clients.find(({ id }) => id === lab.queue[0]?.client),
    "pause",
  );
}

/** What would undo the faults of the moment. Any cut link counts, even in one direction. */
export function repairsOf(view: Mirror): Command[] {
  const { lab, cuts, memberIds } = view;
  // A client that is paused just before its write is resumed by the offer that has paused it.
  const clients = lab?.clients.filter((client) => client.liveness === "paused" && !isAtWrite(client, lab)) ?? [];
  // A member that has been removed from the cluster stays down.
  const members = memberIds.filter((id) => livenessOf(id)(view) !== "running" && confPlaceOf(id)(view) !== "outside");
  const targets = [...clients, ...members.map((id) => targetIn(view, id))];
  return [
    ...(cuts.size > 0 ? [{ type: "heal" } as const] : []),
    ...targets.flatMap((target) => commandFor(target, "restart", "resume") ?? []),
  ];
}

export function repairLabel(repair: Command, { memberIds }: Mirror, lang: Lang): string {
  const messages = FAULT_MESSAGES[lang];
  if (repair.type !== "restart" && repair.type !== "resume") return messages.heal;
  return messages[repair.type](memberIds.includes(repair.process) ? repair.process : clientName(repair.process));
}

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

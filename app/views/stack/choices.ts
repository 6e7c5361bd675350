/** Decides what the whole stack's buttons offer, and what the store's header says about its member. */
import { type Command, type EtcdView, isDown, type ProcessId } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { confPlaceOf, leaderOrPrimary, livenessOf } from "../../playback/store/selectors.ts";
import { STACK_MESSAGES } from "../stage/stack/messages.ts";
import type { MemberStore } from "./member-store.ts";

/** A fault, or else the repair of an earlier one. Null while there is nobody to apply it to. */
export type Offer = (Command & { readonly process: ProcessId }) | null;

/** A member that has been removed from the cluster stays down. */
export function crashOffer(view: Mirror): Offer {
  const down = view.memberIds.find((id) => isDown(livenessOf(id)(view)) && confPlaceOf(id)(view) !== "outside");
  if (down !== undefined) return { type: "restart", process: down };
  const leader = leaderOrPrimary(view);
  return leader && { type: "crash", process: leader };
}

export function pauseOffer({ lab }: Mirror): Offer {
  if (lab === null) return null;
  const paused = lab.clients.find(({ liveness }) => liveness === "paused");
  if (paused !== undefined) return { type: "resume", process: paused.id };
  const holder = lab.clients.find(({ id }) => id === lab.queue[0]?.client);
  return holder?.liveness === "running" ? { type: "pause", process: holder.id } : null;
}

export function storeStatus(
  view: Mirror,
  newest: EtcdView,
  { member, etcd }: MemberStore,
  lang: Lang,
): { readonly text: string; readonly isBehind: boolean } {
  const messages = STACK_MESSAGES[lang];
  const behind = newest.revision - etcd.revision;
  const parts = [
    messages.revision(etcd.revision),
    behind > 0 && messages.behind(behind),
    member !== undefined && isDown(livenessOf(member)(view)) && messages.down,
  ];
  return { text: parts.filter(Boolean).join(" · "), isBehind: behind > 0 };
}

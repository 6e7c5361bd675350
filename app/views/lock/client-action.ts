import { type Command, isDown, type LabClientView, linkKey } from "../../../engine/index.ts";
import type { Mirror } from "../../shared/view/mirror.ts";
import { linksOf } from "../cluster/gesture.ts";
import type { LockMessages } from "../stage/lock/messages.ts";

/** The button on a client's card pauses a healthy client, and repairs any other. */
export function clientAction(
  { id, liveness }: LabClientView,
  { cuts, memberIds }: Pick<Mirror, "cuts" | "memberIds">,
  messages: LockMessages,
): { readonly label: string; readonly command: Command } {
  const links = linksOf(id, memberIds).filter((link) => cuts.has(linkKey(link)));
  const type = isDown(liveness) ? "restart" : liveness === "paused" ? "resume" : "pause";
  return type === "pause" && links.length > 0
    ? { label: messages.heal, command: { type: "mend", links } }
    : { label: messages.action[type], command: { type, process: id } };
}

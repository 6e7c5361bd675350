/** The names that depend on the lab: what its main server is called. */
import { lockNamed } from "../../../engine/index.ts";
import { type CardCell, type CardRow, hasPrimary } from "../../../engine/api/fault-search.ts";
import type { LabConfig } from "../../../engine/api/lock-labs.ts";
import type { SearchMessages, ServerRole } from "./messages.ts";

export function serverRoleOf(lab: LabConfig): ServerRole {
  if (lockNamed(lab.system).independent === true) return "server";
  return hasPrimary(lab) ? "primary" : "leader";
}

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const faultTitle = (messages: SearchMessages, lab: LabConfig, kind: CardRow): string =>
  capitalized(messages.faultName(kind, serverRoleOf(lab)));

export const isLock = ({ system }: LabConfig): boolean => lockNamed(system).excludes !== false;

/** A client that hangs or throws blocks nobody else, but a plain "Held" would hide it. */
export function verdictWord(messages: SearchMessages, { verdict, hangs, throws }: CardCell): string {
  if (verdict === "held" && hangs !== undefined) return messages.heldButHangs;
  return verdict === "held" && throws !== undefined ? messages.heldButThrows : messages.verdicts[verdict];
}

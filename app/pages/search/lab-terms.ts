/** The names that depend on the lab: what its main server is called. */
import { lockNamed } from "../../../engine/index.ts";
import { backingSystemOf, type CardRow, declarationOf, type LabConfig } from "../../../engine/lab-stories.ts";
import type { SearchMessages, ServerRole } from "./messages.ts";

export function serverRoleOf({ system }: LabConfig): ServerRole {
  if (lockNamed(system).independent === true) return "server";
  return ["redis", "postgres"].includes(backingSystemOf(system)) ? "primary" : "leader";
}

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const faultTitle = (messages: SearchMessages, lab: LabConfig, kind: CardRow): string =>
  capitalized(messages.faultName(kind, serverRoleOf(lab)));

/** The case that shows a bug of the lab's program which the search does not reach. */
export const caseBeyondSearch = ({ system, variant }: LabConfig): string | undefined =>
  declarationOf(`${system}-${variant}`)?.beyondSearch;

export const isLock = ({ system }: LabConfig): boolean => lockNamed(system).excludes !== false;

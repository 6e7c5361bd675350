/** The handler of every command. Fuzz runs draw commands in this order, so seeds depend on it. */
import { COMMAND_ALIASES, standardize } from "../../base/aliases.ts";
import type { Command } from "../command.ts";
import type { NoteCategories } from "../note-category.ts";
import { CLIENTS } from "./clients.ts";
import { CLOCKS } from "./clocks.ts";
import { DISKS } from "./disks.ts";
import type { CommandHandler, Handlers, Standardized } from "./entry.ts";
import { LIFECYCLE } from "./lifecycle.ts";
import { LINKS } from "./links.ts";
import { MEMBERS } from "./members.ts";
import { MESSAGES } from "./messages.ts";
import { OUTSIDE } from "./outside.ts";

const DECLARED = {
  ...LIFECYCLE,
  ...CLIENTS,
  ...LINKS,
  ...DISKS,
  ...CLOCKS,
  ...MESSAGES,
  ...MEMBERS,
  ...OUTSIDE,
} as const satisfies Handlers;

export const HANDLERS = standardize<Standardized<typeof DECLARED>>(DECLARED, { nested: { "*": COMMAND_ALIASES } });

export function handlerOf({ type }: Command): CommandHandler<Command> {
  return HANDLERS[type];
}

/** The events that commands show as notes. */
export function commandNotes(): NoteCategories {
  return Object.fromEntries(
    Object.values<CommandHandler<Command>>(HANDLERS).flatMap(({ notes = {} }) => Object.entries(notes)),
  );
}

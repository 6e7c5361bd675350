/** The handler of every command. Fuzz runs draw commands in this order, so seeds depend on it. */
import type { Command } from "../command.ts";
import type { NoteCategories } from "../note-category.ts";
import { CLIENTS } from "./clients.ts";
import { CLOCKS } from "./clocks.ts";
import { DISKS } from "./disks.ts";
import type { CommandHandler, Handlers } from "./entry.ts";
import { LIFECYCLE } from "./lifecycle.ts";
import { LINKS } from "./links.ts";
import { MEMBERS } from "./members.ts";
import { MESSAGES } from "./messages.ts";
import { OUTSIDE } from "./outside.ts";
import { SITES } from "./sites.ts";

export const HANDLERS = {
  ...LIFECYCLE,
  ...CLIENTS,
  ...LINKS,
  ...DISKS,
  ...CLOCKS,
  ...MESSAGES,
  ...MEMBERS,
  ...OUTSIDE,
  ...SITES,
} as const satisfies Handlers;

export function handlerOf({ type }: Command): CommandHandler<Command> {
  return HANDLERS[type];
}

/** The events that commands show as notes. */
export function commandNotes(): NoteCategories {
  return Object.fromEntries(
    Object.values<CommandHandler<Command>>(HANDLERS).flatMap(({ notes = {} }) => Object.entries(notes)),
  );
}

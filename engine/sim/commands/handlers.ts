/** The handler of every command. Fuzz runs draw commands in this order, so seeds depend on it. */
import type { Command } from "../command.ts";
import type { Meanings } from "../meaning.ts";
import { CLIENTS } from "./clients.ts";
import { CLOCKS } from "./clocks.ts";
import { DISKS } from "./disks.ts";
import type { Handler, Handlers } from "./entry.ts";
import { LIFE } from "./life.ts";
import { LINKS } from "./links.ts";
import { MEMBERS } from "./members.ts";
import { MESSAGES } from "./messages.ts";
import { OUTSIDE } from "./outside.ts";

export const HANDLERS = {
  ...LIFE,
  ...CLIENTS,
  ...LINKS,
  ...DISKS,
  ...CLOCKS,
  ...MESSAGES,
  ...MEMBERS,
  ...OUTSIDE,
} as const satisfies Handlers;

export function handlerOf({ type }: Command): Handler<Command> {
  return HANDLERS[type];
}

/** The events that commands show as notes. */
export function commandNotes(): Meanings {
  return Object.fromEntries(
    Object.values<Handler<Command>>(HANDLERS).flatMap(({ notes = {} }) => Object.entries(notes)),
  );
}

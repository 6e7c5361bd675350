/** Every command has one entry. Their order is that in which campaigns draw them, so seeds depend on it. */
import type { Command } from "../command.ts";
import type { Meanings } from "../meaning.ts";
import { CLIENTS } from "./clients.ts";
import { CLOCKS } from "./clocks.ts";
import { DISKS } from "./disks.ts";
import type { Deed, Entries } from "./entry.ts";
import { LIFE } from "./life.ts";
import { LINKS } from "./links.ts";
import { MEMBERS } from "./members.ts";
import { MESSAGES } from "./messages.ts";
import { OUTSIDE } from "./outside.ts";

export const COMMANDS = {
  ...LIFE,
  ...CLIENTS,
  ...LINKS,
  ...DISKS,
  ...CLOCKS,
  ...MESSAGES,
  ...MEMBERS,
  ...OUTSIDE,
} as const satisfies Entries;

export function deedOf({ type }: Command): Deed<Command> {
  return COMMANDS[type];
}

/** What the events mean that are told as they are. */
export function commandNotes(): Meanings {
  return Object.fromEntries(Object.values<Deed<Command>>(COMMANDS).flatMap(({ notes = {} }) => Object.entries(notes)));
}

/** A command is a handler and its metadata. docs/extending.md, "A fault", has an example. */
import type { GenericSchema } from "valibot";
import type { Command, CommandOf, Commands, CommandType, DiskQuality, ProcessId, Refusal } from "../command.ts";
import type { AnyEvent } from "../events.ts";
import type { Insides } from "../insides.ts";
import type { Meaning } from "../meaning.ts";
import type { Act, RandomFault } from "./random-fault.ts";

/** The part of a command that a simulation runs. */
export interface Handler<Given> {
  /** Why it makes no sense now; null when it does. It changes nothing. */
  check(command: Given, world: Insides): Refusal | null;
  carryOut(command: Given, world: Insides): void;
  /**
   * For a lasting fault on one process: returns the command that puts all the `active` faults of this type into effect,
   * or that repairs the process if there are none. Scenarios use it to stack faults and to end them.
   */
  combine?(active: readonly Given[], process: ProcessId, usualDisk: DiskQuality): Command;
  /** Those of its events that are told as they are: as a note of the same name, with their fields as figures. */
  readonly notes?: { readonly [Type in AnyEvent["type"]]?: Meaning };
}

type WithoutProcess<Given> = Given extends { readonly process: ProcessId } ? Omit<Given, "process"> : never;
/** A command for a process that is chosen later. */
export type CommandTemplate = WithoutProcess<Command> | { readonly type: "transfer" };

type Localized = readonly [english: string, chinese: string];

/** The part that links, fuzz runs and the UI use. */
export interface Metadata<Type extends CommandType> {
  /** What a link may hold in each field. */
  readonly range: { readonly [Field in keyof Commands[Type]]-?: GenericSchema<unknown, Commands[Type][Field]> };
  /** Its forms in a fault file, such as "crash MEMBER". Alternative spellings follow after " | ". */
  readonly phrases?: Readonly<Record<string, CommandTemplate>>;
  /** How campaigns use it, by the names under which they count that; or why they do not. */
  readonly storms: Readonly<Record<string, Act>> | string;
  /** What puts it right when a storm ends. */
  readonly calm?: (storm: RandomFault) => readonly Command[];
  /** Its title, and the sentences of its notes, by their keys in the page's dictionaries. */
  readonly words: Readonly<Record<`command.${Type}`, Localized> & Record<string, Localized>>;
}

/** Metadata may also be written inline with its handler. It is then bundled into the workers. */
export type Handlers = { readonly [Type in CommandType]: Handler<CommandOf<Type>> & Partial<Metadata<Type>> };
export type MetadataTable = { readonly [Type in CommandType]: Metadata<Type> };

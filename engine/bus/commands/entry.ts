/**
 * The interfaces that a command implements: a handler and its metadata. docs/internals/extending.md has an example.
 */
import type { GenericSchema } from "valibot";
import type { Command, CommandOf, CommandRefusal, Commands, CommandType, DiskQuality, ProcessId } from "../command.ts";
import type { SimContext } from "../context.ts";
import type { AnyEvent } from "../events.ts";
import type { NoteCategory } from "../note-category.ts";
import type { CommandGenerator, RandomFault } from "./random-fault.ts";

/** The part of a command that a simulation runs. */
export interface CommandHandler<Given> {
  /** Returns why the command is invalid in the current state, or null. Must have no side effects. */
  check(command: Given, sim: SimContext): CommandRefusal | null;
  /** Executes the command. Called only after `check` has returned null. */
  execute(command: Given, sim: SimContext): void;
  /**
   * For a lasting fault on one process: returns the command that puts all the `active` faults of this type into effect,
   * or that repairs the process if there are none. Scenarios use it to stack faults and to end them.
   */
  combine?(active: readonly Given[], process: ProcessId, usualDisk: DiskQuality): Command;
  /**
   * Trace events to show directly as notes. The note takes the event's type as its name and its fields as parameters.
   */
  readonly notes?: { readonly [Type in AnyEvent["type"]]?: NoteCategory };
}

type WithoutProcess<Given> = Given extends { readonly process: ProcessId } ? Omit<Given, "process"> : never;
/** A command whose target process is chosen later. */
export type CommandTemplate = WithoutProcess<Command> | { readonly type: "transfer" };

type Localized = readonly [english: string, chinese: string];

/** The part that links, fuzz runs and the UI use. */
export interface CommandMetadata<Type extends CommandType> {
  /** The schema of each field, used to validate shared links. */
  readonly range: { readonly [Field in keyof Commands[Type]]-?: GenericSchema<unknown, Commands[Type][Field]> };
  /** Its forms in a fault file, such as "crash MEMBER". Alternative spellings follow after " | ". */
  readonly phrases?: Readonly<Record<string, CommandTemplate>>;
  /** Random fault generators for fuzzing, keyed by the name used in reports, or the reason why there are none. */
  readonly generators: Readonly<Record<string, CommandGenerator>> | string;
  /** Returns the commands that repair this fault at the end of a fuzz run's fault phase. */
  readonly calm?: (fuzz: RandomFault) => readonly Command[];
  /** UI strings by dictionary key: the command's title and the messages for its notes. */
  readonly strings: Readonly<Record<`command.${Type}`, Localized> & Record<string, Localized>>;
}

/** Metadata may also be written inline with its handler. It is then bundled into the workers. */
type Entry<Type extends CommandType> = CommandHandler<CommandOf<Type>> & Partial<CommandMetadata<Type>>;

export type Handlers = { readonly [Type in CommandType]: Entry<Type> };
export type MetadataTable = { readonly [Type in CommandType]: CommandMetadata<Type> };

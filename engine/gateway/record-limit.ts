/** Keeps a record within what a run file can hold. */
import { FILE_LIMITS, type RunLimits } from "../run/run-file.ts";
import type { Command } from "../bus/command.ts";

/** Room for a file's other fields and for the events of the turn that crosses the limit. */
const MARGIN = { bytes: 64 * 1024, commands: 1_000, events: 100_000 };
/** `{"n":…,"at":…,"command":…},` */
const ENTRY_BYTES = 48;

export const RECORD_LIMITS: RunLimits = {
  ...FILE_LIMITS,
  bytes: FILE_LIMITS.bytes - MARGIN.bytes,
  commands: FILE_LIMITS.commands - MARGIN.commands,
  events: FILE_LIMITS.events - MARGIN.events,
};

export class RecordLimit {
  /** Stays true after the first command that does not fit, because a record cannot skip a command. */
  #isFull = false;
  readonly #limits: RunLimits;
  #bytes = 0;
  #commands = 0;

  constructor(limits: RunLimits = RECORD_LIMITS) {
    this.#limits = limits;
  }

  /** Counts the command. Returns false if it does not fit. */
  admit(command: Command): boolean {
    if (this.#isFull) return false;
    this.#bytes += ENTRY_BYTES + jsonBytes(command);
    this.#commands += 1;
    this.#isFull = this.#bytes > this.#limits.bytes || this.#commands > this.#limits.commands;
    return !this.#isFull;
  }
}

/** An upper bound of the size as JSON in UTF-8, in which a binary value takes up to six times its length. */
function jsonBytes(value: unknown): number {
  if (typeof value === "object" && value !== null)
    return Object.entries(value).reduce((sum, [key, field]) => sum + key.length + 4 + jsonBytes(field), 2);
  if (typeof value !== "string") return String(value).length;
  let bytes = 2;
  for (let i = 0; i < value.length; i += 1) {
    const code = value.charCodeAt(i);
    bytes += code < 0x20 || code > 0xff ? 6 : code > 0x7f || code === 0x22 || code === 0x5c ? 2 : 1;
  }
  return bytes;
}

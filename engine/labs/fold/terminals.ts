/** Keeps the latest output of a lab's terminals. */
import type { ProcessId } from "../../bus/command.ts";
import type { TerminalOutput } from "../../systems/contract/terminal.ts";
import type { LabView } from "../../trace/lab-view.ts";

type Terminals = NonNullable<LabView["terminals"]>;

const SHOWN = 100;

export function withPrinted(
  terminals: Terminals,
  process: ProcessId,
  event: number,
  { text, isEcho, prompt }: TerminalOutput,
): Terminals {
  const before = terminals[process]?.lines ?? [];
  return {
    ...terminals,
    [process]: { prompt, lines: text === "" ? before : [...before, { event, text, isEcho }].slice(-SHOWN) },
  };
}

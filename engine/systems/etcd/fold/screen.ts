/** A console's screen: what was typed, and what the commands wrote. */
import { toText } from "../core/api/bytes.ts";
import type { Command, ConsoleInput, ProcessId } from "../../../sim/command.ts";
import type { TraceEvent } from "../../../sim/events.ts";
import { CONSOLE_LINES_SHOWN, type ConsoleLine, type ConsoleView } from "../view.ts";

/** Longer lines are cut: nobody reads them, and they would fill the page. */
const LINE_MAX = 4_000;
const LIMITS = { lines: CONSOLE_LINES_SHOWN, lineLength: LINE_MAX };

export function emptyConsole(id: ProcessId): ConsoleView {
  return { id, lines: [], busy: false, waiting: 0, isOpen: false, backups: [], folders: [], code: null };
}

export class Screen {
  #view: ConsoleView;
  #changed = false;
  readonly #limits: typeof LIMITS;

  constructor(view: ConsoleView, limits = LIMITS) {
    this.#limits = limits;
    this.#view = view;
  }

  get view(): ConsoleView {
    return this.#view;
  }

  /** Null when nothing changed since the last call. */
  takeChange(): ConsoleView | null {
    if (!this.#changed) return null;
    this.#changed = false;
    return this.#view;
  }

  add({ process, event }: TraceEvent): void {
    const told = event;
    if (told.type === "command") return this.#typed(told.command);
    if (process !== this.#view.id) return;
    switch (told.type) {
      case "console-started":
        return this.#set({ busy: true });
      case "console-read":
        return this.#read(told.by, told.text);
      case "console-waits":
        return this.#set({ waiting: told.lines, isOpen: told.isOpen });
      case "console-output":
        return this.#write(told.stream, toText(told.text), told.said);
      case "console-exit":
        return this.#set({ busy: false, code: told.code });
      case "console-backups":
        return this.#set({ backups: told.backups, folders: told.folders });
      case "crashed":
      case "panicked":
        return this.#set({ busy: false, waiting: 0, isOpen: false, backups: [], folders: [] });
      default:
    }
  }

  /** Of a command of several lines the first stands at the prompt. */
  #read(by: "prompt" | "command", text: string): void {
    const first = by === "prompt" ? text.indexOf("\n") + 1 : 0;
    if (first > 0) this.#write("typed", text.slice(0, first));
    if (first < text.length) this.#write("input", text.slice(first));
  }

  #typed(command: Command): void {
    if (command.type !== "console" || command.client !== this.#view.id) return;
    const text = echo(command.input);
    if (text !== null) this.#write(this.#view.busy ? "input" : "typed", `${text}\n`);
  }

  /** Goes on where the last line ended, if that is of the same stream and was not whole. */
  #write(stream: ConsoleLine["stream"], text: string, said?: ConsoleLine["said"]): void {
    const { lines: linesMax, lineLength } = this.#limits;
    const lines = [...this.#view.lines];
    const last = lines.at(-1);
    let n = last === undefined ? 0 : last.n + 1;
    let rest = text;
    if (last !== undefined && last.stream === stream && !last.text.endsWith("\n")) {
      lines.pop();
      n = last.n;
      rest = last.text + text;
    }
    // of very much only the end is shown
    for (const line of rest.split(/(?<=\n)/).slice(-linesMax)) {
      const shown = line.length > lineLength ? `${line.slice(0, lineLength)}…\n` : line;
      lines.push({ n, stream, text: shown, ...(said === undefined ? {} : { said }) });
      n += 1;
    }
    this.#set({ lines: lines.slice(-linesMax) });
  }

  #set(change: Partial<ConsoleView>): void {
    this.#changed = true;
    this.#view = { ...this.#view, ...change };
  }
}

/** What is seen at once; a line is when it is read. */
function echo(input: ConsoleInput): string | null {
  switch (input.do) {
    case "line":
    case "type":
      return null;
    case "run":
      return (input.args[0] === "etcd" ? input.args : ["etcdctl", ...input.args]).join(" ");
    case "interrupt":
      return "^C";
    case "eof":
      return "^D";
  }
}

/** Builds a console's screen from the trace: the user's input and the commands' output. */
import { toText } from "../core/api/bytes.ts";
import type { Micros } from "../../../base/units.ts";
import type { Command, ConsoleInput, ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import { CONSOLE_LINES_SHOWN, type ConsoleLine, type ConsoleView, isAdvice } from "../view.ts";

/** Longer lines are truncated, because they would fill the page. */
const LINE_MAX = 4_000;
const LIMITS = { lines: CONSOLE_LINES_SHOWN, lineLength: LINE_MAX };
/** The exit code after Ctrl+C, which is the usual way to end a watch. */
const INTERRUPTED = 130;
/** A command that sets or unsets the variable. In `ETCDCTL_ENDPOINTS=n1 etcdctl get k`, it lasts only for that call. */
const SETS_ENDPOINTS = /^(?:(?:export +)?ETCDCTL_ENDPOINTS=["']?([^\s"']*)["']?|unset +ETCDCTL_ENDPOINTS)$/;

export function emptyConsole(id: ProcessId): ConsoleView {
  return { id, lines: [], busy: false, waiting: 0, isOpen: false, backups: [], folders: [], code: null };
}

export class ConsoleScreen {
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

  add({ id, at, process, event }: TraceEvent): void {
    if (event.type === "command") return this.#onTyped(event.command, at);
    if (process !== this.#view.id) return;
    switch (event.type) {
      case "console-started":
        return this.#set({ busy: true });
      case "console-read":
        if (event.by === "prompt") this.#onCommand(id, event.text, at);
        return this.#read(event.by, event.text);
      case "console-waits":
        return this.#set({ waiting: event.lines, isOpen: event.isOpen });
      case "console-blocks":
        return this.#set({ blocksSince: id });
      case "console-parked":
        return this.#set({ isParked: event.isParked });
      case "console-output":
        // These answer a command that did not run, and must be in sight.
        if (/^(?:parked|no-terminal|watch-running)$/.test(event.said?.rule ?? "")) this.#set({ lastCommand: id });
        if (event.said?.rule === "runs-without" && event.said.figures["name"] === "ETCDCTL_ENDPOINTS")
          this.#set({ endpoints: undefined });
        if (event.said !== undefined && !isAdvice(event)) this.#noteOutcome(true);
        return this.#write(event.stream, toText(event.text), event.said);
      case "console-exit":
        this.#noteOutcome(event.code !== 0 && event.code !== INTERRUPTED);
        return this.#set({ busy: false, code: event.code, blocksSince: undefined });
      case "console-backups":
        return this.#set({ backups: event.backups, folders: event.folders });
      case "crashed":
      case "panicked":
        this.#set({ blocksSince: undefined, isParked: undefined });
        return this.#set({ busy: false, waiting: 0, isOpen: false, backups: [], folders: [], endpoints: undefined });
      default:
    }
  }

  #onCommand(event: number, text: string, at: Micros): void {
    const settings = text.split(/[;\n]/).map((command) => SETS_ENDPOINTS.exec(command.trim()));
    const last = settings.findLast((setting) => setting !== null);
    this.#set({ lastCommand: event, ...(last && { endpoints: last[1] }) });
    this.#noteCommand(text, at);
  }

  /** An empty line and a comment are not commands. */
  #noteCommand(typed: string, at: Micros): void {
    const text = /^[ \t]*([^\s#].*)/m.exec(typed)?.[1]?.slice(0, LINE_MAX).trim();
    if (text !== undefined) this.#set({ command: { text, at } });
  }

  #noteOutcome(hasFailed: boolean): void {
    const { command } = this.#view;
    if (command !== undefined) this.#set({ command: { ...command, hasFailed } });
  }

  /** The first line of a multi-line command is shown at the prompt. */
  #read(by: "prompt" | "command", text: string): void {
    const first = by === "prompt" ? text.indexOf("\n") + 1 : 0;
    if (first > 0) this.#write("typed", text.slice(0, first));
    if (first < text.length) this.#write("input", text.slice(first));
  }

  #onTyped(command: Command, at: Micros): void {
    if (command.type !== "console" || command.client !== this.#view.id) return;
    if (!this.#view.busy) this.#set({ inputFrom: (this.#view.lines.at(-1)?.n ?? -1) + 1, inputAt: at });
    const text = echo(command.input);
    if (command.input.do === "run") this.#noteCommand(text ?? "", at);
    if (text !== null) this.#write(this.#view.busy ? "input" : "typed", `${text}\n`);
  }

  /** Appends text, continuing the last line if it is unterminated and from the same stream. */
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
    // Only the end of a long output is shown.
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

/** The immediate echo of an input. Lines are echoed later, when the shell reads them. */
function echo(input: ConsoleInput): string | null {
  switch (input.do) {
    case "line":
    case "paste":
    case "submit":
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

/**
 * How a run's terminals work together. A command such as `watch` never ends, so the lines after it go on in the first
 * terminal that is free. Each terminal tells the others which watch it runs, and what it has learnt about an article.
 */
import type { ProcessId } from "../../../../bus/command.ts";
import type { EngineRules } from "../shell/engine-rules.ts";
import { quoteWord } from "../shell/grammar.ts";
import type { ConsoleMessage } from "../shell/messages.ts";
import type { MovedLines } from "../shell/shell.ts";
import type { ArticleState } from "./article.ts";
import type { ConsoleEvent } from "./console-types.ts";
import type { Machine, Session } from "./session.ts";

/** The arguments of each terminal's watch. */
type Watches = Readonly<Record<string, string | null>>;

interface Handover {
  readonly lines: MovedLines;
  /** The terminals that were busy, beginning with the one that had the lines first. */
  readonly tried: readonly [ProcessId, ...ProcessId[]];
  /** A terminal that starts for these lines has had no news yet. */
  readonly news?: News;
}

interface News {
  readonly watches: Watches;
  readonly article: ArticleState | undefined;
}

export type TerminalMessage =
  | Handover
  | { readonly news: News; readonly reason: "started" | "changed" | "freed" }
  /** Asks for the watch to be shown. If its terminal has stopped, this returns to the sender. */
  | { readonly repeated: readonly string[]; readonly terminal: ProcessId };

export interface TerminalState {
  readonly watches: Watches;
  /** Lines for which no terminal was free. */
  readonly parked: readonly MovedLines[];
  /** The running command has been reported as one that does not end. */
  readonly hasBlocked: boolean;
}

export class Terminal {
  state: TerminalState = { watches: {}, parked: [], hasBlocked: false };
  readonly #machine: Machine;
  readonly #session: Session;
  readonly #say: (notice: ConsoleMessage) => void;
  readonly #id: ProcessId;
  /** The run's terminals in order, including this one. */
  readonly #all: readonly ProcessId[];
  readonly #rules: EngineRules;

  constructor(machine: Machine, session: Session, say: (notice: ConsoleMessage) => void) {
    this.#machine = machine;
    this.#session = session;
    this.#say = say;
    this.#id = machine.env.id;
    this.#all = machine.config.terminals ?? [this.#id];
    this.#rules = machine.rules;
  }

  greet(): void {
    this.#tell("started");
  }

  /**
   * Runs what can run here, and passes on the rest.
   * @param passwords those that the console knew before this input
   */
  advance(passwords: ArticleState["passwords"]): void {
    const session = this.#session;
    const article = this.#machine.article?.state;
    do session.advance(() => this.#skipRepeats());
    while (this.#rules.readsPastedInterrupt && this.#interruptIfPasted());
    if (this.#machine.article?.state !== article || article?.passwords !== passwords) this.#tell("changed");
    if (this.#rules.sharesNews && this.#isBusy && session.shell.code === null) this.#onBlocked();
    if (this.#isOccupied) this.passOn();
  }

  onExit(): void {
    if (!this.state.hasBlocked) return;
    this.state = { ...this.state, hasBlocked: false, watches: { ...this.state.watches, [this.#id]: null } };
    this.#tell("freed");
    this.#unpark();
  }

  /** If no other terminal is left, the lines return to the first one. */
  passOn(tried: Handover["tried"] = [this.#id]): void {
    this.#skipRepeats();
    const lines = this.#session.shell.takeMovable();
    if (lines === null) return;
    const message: Handover = { lines, tried, ...(this.#rules.sharesNews && { news: this.#news() }) };
    this.#machine.env.out.forward?.([...this.#all.filter((id) => !tried.includes(id)), tried[0]], message);
  }

  onMessage(from: ProcessId, message: TerminalMessage): void {
    if ("repeated" in message) return this.#onRepeated(message.repeated, message.terminal);
    if (message.news !== undefined) this.#learn(message.news, "lines" in message ? null : from);
    if ("lines" in message) return this.#onHandover(message);
    if (message.reason === "started")
      this.#machine.env.out.forward?.([from], { news: this.#news(), reason: "changed" }, "each");
    if (message.reason !== "changed") this.#unpark();
  }

  /** Later lines cannot run here, and no command reads them. */
  get #isOccupied(): boolean {
    const { isBlocking, isLasting, shell, run } = this.#session;
    if (isBlocking || !this.#rules.hasBackground || !isLasting) return isBlocking;
    // A second `lock` is there to contend with the first.
    return (
      shell.isInBackground ||
      (run?.name === "lock" && !shell.isLimited && shell.upcoming()?.args.includes("lock") === true)
    );
  }

  get #isBusy(): boolean {
    return this.#isOccupied || this.#session.shell.wantsInput;
  }

  #onBlocked(): void {
    if (this.state.hasBlocked) return;
    const { run } = this.#session;
    const watch = run?.name === "watch" && run.isBlocking ? run.args.join(" ") : null;
    this.state = { ...this.state, hasBlocked: true, watches: { ...this.state.watches, [this.#id]: watch } };
    this.#emit({ type: "console-blocks" });
    if (watch !== null) this.#tell("changed");
  }

  #onHandover({ lines, tried }: Handover): void {
    const [first] = tried;
    if (first === this.#id || (this.#rules.parksInOrder && this.state.parked.length > 0)) {
      this.#say({ rule: this.#rules.parksLines ? "parked" : "no-terminal", figures: { most: this.#all.length } });
      if (this.#rules.parksLines) this.#park([...this.state.parked, lines]);
      // A command may have ended while the lines were on their way.
      if (!this.#isBusy) this.#unpark();
      return;
    }
    this.#session.shell.receive(lines);
    if (this.#isBusy) this.passOn([...tried, this.#id]);
    else this.#say({ rule: "handed-over", figures: { terminal: this.#nameOf(first) } });
  }

  #park(parked: TerminalState["parked"]): void {
    this.state = { ...this.state, parked };
    this.#emit({ type: "console-parked", isParked: parked.length > 0 });
  }

  #unpark(): void {
    for (const lines of this.state.parked) this.#session.shell.receive(lines);
    if (this.state.parked.length > 0) this.#park([]);
  }

  /** A transcript's `^C` interrupts the command above it, once that has got as far as the transcript shows. */
  #interruptIfPasted(): boolean {
    const session = this.#session;
    const isWaiting = session.isBlocking || session.isLasting || (session.run !== null && session.shell.wantsInput);
    const next = isWaiting ? session.shell.upcoming() : null;
    if (next?.args !== "interrupt") return false;
    next.skip();
    this.#emit({ type: "console-read", by: "command", text: "^C\n" });
    session.shell.endAfterCommand();
    session.interrupt();
    return true;
  }

  /** An article shows a running watch again, with its new output. That selects its terminal, and starts nothing. */
  #skipRepeats(): true {
    while (Object.values(this.state.watches).some(Boolean)) {
      const { args, skip } = this.#session.shell.upcoming() ?? {};
      if (typeof args !== "object") break;
      const terminal = this.#all.find((id) => this.state.watches[id] === args.join(" "));
      if (terminal === undefined) break;
      skip?.();
      if (terminal === this.#id) this.#say({ rule: "watch-running", figures: {} });
      else this.#machine.env.out.forward?.([terminal, this.#id], { repeated: args, terminal });
    }
    return true;
  }

  #onRepeated(args: readonly string[], terminal: ProcessId): void {
    if (this.state.watches[this.#id] === args.join(" ")) return this.#say({ rule: "watch-running", figures: {} });
    this.state = { ...this.state, watches: { ...this.state.watches, [terminal]: null } };
    this.#session.shell.enter(`etcdctl ${args.map(quoteWord).join(" ")}\n`, { isMovable: true, isTyped: true });
  }

  #news(): News {
    return { watches: this.state.watches, article: this.#machine.article?.state };
  }

  /** @param source knows best about its own watch */
  #learn({ watches, article }: News, source: ProcessId | null): void {
    const own = source === null ? {} : { [source]: watches[source] ?? null };
    const known = { ...watches, ...this.state.watches, ...own, [this.#id]: this.state.watches[this.#id] ?? null };
    this.state = { ...this.state, watches: known };
    if (article !== undefined) this.#machine.article?.merge(article);
  }

  #tell(reason: "started" | "changed" | "freed"): void {
    const others = this.#all.filter((id) => id !== this.#id);
    if (this.#rules.sharesNews) this.#machine.env.out.forward?.(others, { news: this.#news(), reason }, "each");
  }

  #emit(event: ConsoleEvent): void {
    this.#machine.env.out.emit?.(event);
  }

  #nameOf(id: ProcessId): string {
    return `t${this.#all.indexOf(id) + 1}`;
  }
}

/**
 * Reruns commands by time instead of by event number, and produces a command log that this engine replays exactly. Used
 * for links from other engine versions, for stories and for edited runs.
 *
 * Each command runs at its time. A command that targets a message runs as close to its time as possible while that
 * message is in flight: just before it arrives, or as soon as it is sent. Commands that are rejected, or whose message
 * never appears, are skipped and reported.
 *
 * Message ids change when a run changes, so such a command has a *mark* that identifies its message: for example, "the
 * second vote request from n1 to n2 that was sent after the third command". See `marks.ts`.
 */
import { type Micros, SECOND } from "../base/units.ts";
import type { Command, CommandRefusal, MessageId, Recorded } from "../bus/command.ts";
import { InlineHost } from "../bus/host.ts";
import { Simulator } from "../bus/simulator.ts";
import type { RunSpec } from "./config.ts";
import { markMessages, messageIn, type MessageMark } from "./marks.ts";
import { MessageFinder } from "./message-finder.ts";
import type { SystemRegistry } from "./registry.ts";
import type { RecordedStory } from "./cases/case.ts";

export interface TimedCommand {
  readonly at: Micros;
  readonly command: Command;
  readonly mark?: MessageMark;
  /** The original event number. It orders the command among simultaneous events, as long as the runs agree. */
  readonly n?: number;
  /** The command is not executed, but still counts for the `after` field of marks. */
  readonly skipped?: boolean;
}

export interface RerunRequest {
  readonly spec: RunSpec;
  /** In order of time. */
  readonly commands: readonly TimedCommand[];
  /** The time to display. Later commands are executed too. */
  readonly at: Micros;
  readonly eventsMax: number;
  /** The current version of the story that the run started from. */
  readonly story?: RecordedStory | undefined;
}

export interface SkippedCommand extends TimedCommand {
  /** Null if the command's message was not found. */
  readonly why: CommandRefusal | null;
}

export interface RerunResult {
  readonly commands: readonly Recorded[];
  /** Number of events up to the time to display. */
  readonly n: number;
  readonly leftOut: readonly SkippedCommand[];
}

/** How long after its time a command waits for its message: the longest election timeout. */
const MESSAGE_WAIT: Micros = 2 * SECOND;

/** Reruns the commands. Returns null if that takes more than `eventsMax` events. */
export function rerunCommands(registry: SystemRegistry, request: RerunRequest): RerunResult | null {
  return new Rerun(registry, { ...request, commands: withMarksOfStory(registry, request) }).run();
}

/** Links from engine 7 have no marks. While a link's commands match those of a lock story, use that story's marks. */
function withMarksOfStory(registry: SystemRegistry, { commands, story }: RerunRequest): readonly TimedCommand[] {
  const lacksMark = commands.some(({ command, mark }) => mark === undefined && messageIn(command) !== null);
  if (story === undefined || !lacksMark) return commands;
  const own = markMessages(registry, story.spec, story.commands);
  let follows = true;
  return commands.map((timed, i) => {
    const twin = own[i];
    follows &&= twin?.command.type === timed.command.type && Math.abs(twin.at - timed.at) < MESSAGE_WAIT;
    return follows && twin?.mark !== undefined ? { mark: twin.mark, ...timed } : timed;
  });
}

class Rerun {
  readonly #request: RerunRequest;
  readonly #host: InlineHost;
  readonly #sim: Simulator;
  readonly #finder = new MessageFinder();
  /** Commands waiting for their message, with its original id and whether they are due. */
  readonly #waiting = new Map<TimedCommand, { readonly message: MessageId; due: boolean }>();
  readonly #commands: Recorded[] = [];
  readonly #skipped: SkippedCommand[] = [];
  #eventsAtDisplayTime = 0;

  constructor(registry: SystemRegistry, request: RerunRequest) {
    this.#request = request;
    this.#host = new InlineHost(registry.build);
    this.#sim = new Simulator(registry.sim(request.spec), (traced) => this.#finder.add(traced));
  }

  run(): RerunResult | null {
    const { commands, at } = this.#request;
    const marked = commands.filter(({ mark }) => mark !== undefined);
    this.#seekMessages(marked, 0);
    for (const [i, timed] of commands.entries()) {
      if (!this.#runTo(timed.at, timed.n)) return null;
      this.#seekMessages(marked, i + 1);
      if (timed.skipped !== true) this.#onDue(timed);
    }
    if (!this.#runTo(Math.max(at, this.#sim.now + (this.#waiting.size > 0 ? MESSAGE_WAIT : 0)))) return null;
    for (const timed of this.#waiting.keys()) this.#execute(timed);
    return {
      commands: this.#commands,
      n: this.#eventsAtDisplayTime,
      leftOut: this.#skipped.toSorted((a, b) => a.at - b.at),
    };
  }

  /** Starts looking for the messages that were originally sent after this many commands. */
  #seekMessages(marked: readonly TimedCommand[], commandCount: number): void {
    for (const timed of marked) {
      const message = messageIn(timed.command);
      if (timed.mark?.after !== commandCount || message === null) continue;
      this.#finder.seek(message, timed.mark);
      this.#waiting.set(timed, { message, due: false });
    }
  }

  /** Returns false if the event limit is reached. */
  #runTo(at: Micros, n?: number): boolean {
    const sim = this.#sim;
    for (;;) {
      this.#catchMessages(at);
      if (sim.nextAt > at || (sim.nextAt === at && sim.n === n)) break;
      if (sim.n >= this.#request.eventsMax) return false;
      sim.runRoundInline(this.#host);
      if (sim.now <= this.#request.at) this.#eventsAtDisplayTime = sim.n;
    }
    sim.idleUntil(at);
    return true;
  }

  /** Executes the waiting commands that cannot wait another round. */
  #catchMessages(until: Micros): void {
    const sim = this.#sim;
    for (const [timed, { message, due }] of this.#waiting) {
      const arrival = this.#finder.arrivalOf(message);
      const arrivesFirst = arrival !== null && arrival < timed.at && arrival <= Math.min(until, sim.nextAt);
      if (arrivesFirst || (due && (this.#finder.found.has(message) || sim.nextAt > timed.at + MESSAGE_WAIT)))
        this.#execute(timed);
    }
  }

  #onDue(timed: TimedCommand): void {
    const message = messageIn(timed.command);
    if (message !== null && timed.mark !== undefined) {
      const waiting = this.#waiting.get(timed);
      if (waiting !== undefined) waiting.due = true;
      return;
    }
    // Without a mark, the id may now denote another message. Trust it only if the event count is unchanged.
    if (message !== null && this.#sim.n === timed.n && !this.#finder.found.has(message))
      this.#finder.found.set(message, message);
    this.#execute(timed);
  }

  #execute(timed: TimedCommand): void {
    this.#waiting.delete(timed);
    const command = this.#withCurrentId(timed.command);
    const { n, now } = this.#sim;
    const why = command === null ? null : this.#sim.command(command, this.#host);
    if (command !== null && why === null) this.#commands.push({ n, at: now, command });
    else this.#skipped.push({ ...timed, why });
  }

  #withCurrentId(command: Command): Command | null {
    const originalId = messageIn(command);
    if (originalId === null) return command;
    const message = this.#finder.found.get(originalId);
    return message === undefined ? null : ({ ...command, message } as Command);
  }
}

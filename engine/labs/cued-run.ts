/**
 * A world that runs in this thread and is watched for cues: who leads, who has come to which step, what was just sent.
 * What a story asks for in words ("when c1 is about to write") becomes a command, recorded with its moment.
 */
import type { Micros } from "../base/units.ts";
import type { Command, MessageId, ProcessId, Recorded, Refusal } from "../sim/command.ts";
import type { AnyEvent, TraceEvent } from "../sim/events.ts";
import { InlineHost } from "../sim/host.ts";
import type { Build } from "../sim/process.ts";
import { type Listener, World, type WorldConfig } from "../sim/world.ts";
import type { System } from "../systems/contract/system.ts";

/** A message of a client that is still on its way, or the answer to one, in the words of its system. */
export interface MessageMatch {
  /** The client that asks, or whose question is answered. */
  readonly from: ProcessId;
  /** A part of the name that its system gives it (`System.callIn`). */
  readonly words: string;
  /** Not the question is meant, but what a server answers. */
  readonly answer?: boolean;
}

interface Sent {
  readonly message: MessageId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly name: string;
  /** By what a question and its answer belong together. */
  readonly call: string | null;
}

export class CuedRun {
  /** The run's time at which the story's clock shows 0. */
  readonly startsAt: Micros;
  readonly world: World;
  readonly commands: Recorded[] = [];
  readonly #host: InlineHost;
  readonly #listener: Listener | null;
  readonly #callIn: System["callIn"];
  #sent: Sent[] = [];
  /** What was asked, by connection and number: kept only where answers are to be told apart. */
  #asked: Map<string, string> | null = null;
  #steps: { readonly client: ProcessId; readonly step: string | null }[] = [];
  /** Whether somebody asks after each round what has happened in it. */
  #isLookedAt = false;
  events = 0;

  constructor(
    config: WorldConfig,
    build: Build,
    startsAt: Micros,
    listener: Listener | null,
    callIn: System["callIn"],
  ) {
    this.#callIn = callIn;
    this.startsAt = startsAt;
    this.#listener = listener;
    this.#host = new InlineHost(build);
    this.world = new World(config, (event) => this.#took(event));
  }

  /** The story's clock. */
  get now(): Micros {
    return this.world.now - this.startsAt;
  }

  command(command: Command): Refusal | null {
    const { n, now: at } = this.world;
    const refusal = this.world.command(command, this.#host);
    if (refusal === null) this.commands.push({ n, at, command });
    return refusal;
  }

  /** To an instant of the story, or until `stop` says so after a round. @returns whether it was stopped */
  runTo(to: Micros, stop: (() => boolean) | null = null): boolean {
    const end = to + this.startsAt;
    this.#isLookedAt = stop !== null;
    while (this.world.nextAt <= end) {
      if (this.#sent.length > 0) this.#sent = [];
      if (this.#steps.length > 0) this.#steps = [];
      this.world.runRoundHere(this.#host);
      if (stop?.() === true) return true;
    }
    if (this.world.now < end) this.world.idleUntil(end);
    return false;
  }

  cameTo(client: ProcessId, step: string): boolean {
    return this.#steps.some((one) => one.client === client && one.step === step);
  }

  /** From now on `justSent` can tell answers by what they answer. */
  followAnswers(): void {
    this.#asked ??= new Map();
  }

  /** The message that was sent in the last round; null: none such. */
  justSent({ from, words, answer = false }: MessageMatch): MessageId | null {
    const found = this.#sent.find((one) => {
      if ((answer ? one.to : one.from) !== from) return false;
      const said = answer ? this.#asked?.get(one.call ?? "") : one.name;
      return said?.includes(words) ?? false;
    });
    return found?.message ?? null;
  }

  /** Who leads, as the members say; null before anyone does. */
  leader: ProcessId | null = null;

  #took(traced: TraceEvent): void {
    this.events += 1;
    const { event } = traced;
    if (event.type === "role-changed" && event.role === "leader") this.leader = traced.process;
    if (this.#isLookedAt || this.#asked !== null) this.#keep(traced, event);
    this.#listener?.(traced);
  }

  #keep(traced: TraceEvent, event: AnyEvent): void {
    if (event.type === "sent" && traced.process !== null && event.segment?.part === "data") {
      const { connection, data } = event.segment;
      const { name, number } = this.#callIn(data);
      const call = number === null ? null : `${connection}#${number}`;
      const sent: Sent = { message: event.message, from: traced.process, to: event.to, name, call };
      this.#sent.push(sent);
      // A stream is known by what was asked on it last.
      if (call !== null && sent.from.startsWith("c")) this.#asked?.set(call, name);
    } else if (event.type === "program-step" && traced.process !== null)
      this.#steps.push({ client: traced.process, step: event.step });
  }
}

/** The replays that masking needs: to learn the console's passwords, to compare two runs, and to hash one. */
import { type Micros, SECOND } from "../base/units.ts";
import type { Branch } from "../run/branches.ts";
import type { RunSpec } from "../run/config.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { Recorded } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { InlineHost } from "../bus/host.ts";
import { Simulator } from "../bus/simulator.ts";
import { TraceHash } from "../trace/hash.ts";

export type SpecifiedBranch = Branch & { readonly spec: RunSpec };

/** A line that was typed at the last moment is read a little later. */
const TAIL: Micros = 10 * SECOND;
/** The numbers that tell an outcome. Others, such as sizes and checksums, follow from a secret's text. */
const OUTCOME = /^(?:code|count|value)$|revision$/i;

/** Replays a branch one round or command at a time, without a view. */
class Replay {
  readonly passwords = new Set<string>();
  /** The events of the last step. */
  events: TraceEvent[] = [];
  readonly #sim: Simulator;
  readonly #host: InlineHost;
  readonly #commands: readonly Recorded[];
  readonly #position: Pick<Branch, "n" | "at">;
  readonly #end: Micros;
  #done = 0;

  constructor(registry: SystemRegistry, { spec, commands, n, at }: SpecifiedBranch) {
    const onPassword = (password: string): void => void this.passwords.add(password);
    this.#host = new InlineHost((process, env) => registry.build(process, { ...env, onPassword }));
    // The simulator reuses its envelope.
    this.#sim = new Simulator(registry.sim(spec), (traced) => void this.events.push({ ...traced }));
    this.#commands = commands;
    this.#position = { n, at };
    this.#end = Math.max(at, commands.at(-1)?.at ?? 0) + TAIL;
  }

  /** Whether the last step came after the branch's position. */
  get isAhead(): boolean {
    return this.#sim.n > this.#position.n || this.#sim.now > this.#position.at;
  }

  /** Commands go by their times, so that those of another release have a place too. Returns false at the end. */
  step(): boolean {
    const [sim, next] = [this.#sim, this.#commands[this.#done]];
    this.events = [];
    if (next !== undefined && (sim.nextAt > next.at || (sim.nextAt === next.at && sim.n >= next.n))) {
      sim.idleUntil(next.at);
      sim.command(next.command, this.#host);
      this.#done += 1;
    } else if (sim.nextAt <= this.#end) sim.runRoundInline(this.#host);
    else return false;
    return true;
  }
}

/** What etcdctl takes for a password in this branch. */
export function passwordsTaken(registry: SystemRegistry, branch: SpecifiedBranch): Set<string> {
  const replay = new Replay(registry, branch);
  const commandLines = new Set<string>();
  let line = "";
  while (replay.step())
    for (const { event } of replay.events) {
      if (event.type === "console-read" && event.by === "prompt") line = event.text.trim();
      if (event.type === "console-started") commandLines.add(line);
    }
  // A user who overlooks a prompt types the next command into it, and then types it again.
  return new Set([...replay.passwords].filter((password) => !commandLines.has(password.trim())));
}

/** The trace hash at the branch's position. */
export function hashOf(registry: SystemRegistry, branch: SpecifiedBranch): string {
  const [replay, hash] = [new Replay(registry, branch), new TraceHash()];
  while (replay.step() && !replay.isAhead) for (const traced of replay.events) hash.add(traced);
  return hash.digits();
}

export type Comparison =
  | { readonly differsAt: Micros }
  /** The masked run's hash at the branch's position, and what etcdctl took for a password in it. */
  | { readonly hash: string; readonly passwords: ReadonlySet<string> };

/** Replays both runs side by side. They are alike if the same things happen at the same times, with the same outcomes. */
export function compareRuns(registry: SystemRegistry, real: SpecifiedBranch, masked: SpecifiedBranch): Comparison {
  const [one, other] = [new Replay(registry, real), new Replay(registry, masked)];
  const hash = new TraceHash();
  for (let isRunning = true; isRunning;) {
    isRunning = [one.step(), other.step()].includes(true);
    if (!other.isAhead) for (const traced of other.events) hash.add(traced);
    const [ones, others] = [one.events.filter(matters), other.events.filter(matters)];
    for (let i = 0; i < Math.max(ones.length, others.length); i += 1) {
      const [a, b] = [ones[i], others[i]];
      if (a === undefined || b === undefined || !isSameEvent(a, b)) return { differsAt: (a ?? b)?.at ?? 0 };
    }
  }
  return { hash: hash.digits(), passwords: other.passwords };
}

/** How the console refuses a line depends on the line's text, and changes nothing. */
function matters({ event }: TraceEvent): boolean {
  if (event.type === "console-output") return event.stream === "stdout";
  return event.type === "console-exit" ? event.code === 0 : event.type !== "console-started";
}

function isSameEvent(a: TraceEvent, b: TraceEvent): boolean {
  if (a.at !== b.at || a.process !== b.process || a.event.type !== b.event.type) return false;
  // An outcome reaches its client over a connection, so the members' own messages need no closer look.
  return (a.event.type === "sent" && a.event.segment === null) || isAlike(a.event, b.event, "");
}

/** Texts and bytes may differ. */
function isAlike(a: unknown, b: unknown, key: string): boolean {
  if (a === b) return true;
  if (typeof a !== typeof b || a === null || b === null) return false;
  if (typeof a === "string" || ArrayBuffer.isView(a)) return key !== "type";
  if (typeof a === "number") return !OUTCOME.test(key);
  if (typeof a !== "object") return false;
  const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>];
  if (Array.isArray(a) && a.length !== other["length"]) return false;
  for (const name in one) if (!isAlike(one[name], other[name], name)) return false;
  return true;
}

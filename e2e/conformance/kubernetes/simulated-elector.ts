/**
 * Runs the simulated elector with the responses, timing and jitter that a real client-go elector had in a recording.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import type { Micros } from "../../../engine/base/units.ts";
import { DEFAULT_PARAMS, RESOURCE } from "../../../engine/labs/config.ts";
import { LabClient } from "../../../engine/labs/lab-client.ts";
import { A } from "../../../engine/labs/cases/parts.ts";
import { programNamed } from "../../../engine/labs/systems.ts";
import type { AnyEvent } from "../../../engine/bus/events.ts";
import { EffectList } from "../../../engine/bus/process.ts";
import { type Driver, type DriverOutcome, NO_OUTCOMES } from "../../../engine/systems/contract/driver.ts";
import type { ApiRequest } from "../../../engine/systems/kubernetes/core/api.ts";
import { ELECTED, type ElectorLine, type RequestLine } from "./recording.ts";

export interface ElectorAction {
  readonly at: Micros;
  readonly what: ApiRequest | string;
}

/** The epoch of synctest's clock. */
const YEAR_2000: Micros = 946_684_800_000_000;

export function simulateElector(
  elector: ElectorLine,
  recorded: readonly RequestLine[],
  endsAt: Micros,
): readonly ElectorAction[] {
  const { id, variant, startAt, ttl, retry, work, renewDeadline, releaseOnCancel } = elector;
  const params = {
    ...DEFAULT_PARAMS,
    lock: ELECTED,
    ttl,
    retry,
    work,
    writes: [],
    options: { renewDeadline, releaseOnCancel },
  };
  const config = {
    program: `kube-lease-${variant}`,
    params,
    startAt,
    stepTime: 0,
    resource: RESOURCE,
    servers: [],
    release: "",
  };
  const tape = new Tape(recorded);
  const out = new EffectList();
  const rng: Rng = {
    ...rngFor(0, ""),
    below: () => id,
    between: (min, max) => Math.min(max, Math.max(min, tape.untilNext())),
  };
  const client = new LabClient(config, programNamed(config.program), tape, { id: A, rng, out });
  while (tape.now < endsAt) {
    const at = tape.now;
    const stamp = { mono: at, awake: at, wall: YEAR_2000 + at };
    client.step({ type: "wake" }, stamp);
    client.flush(stamp);
    for (const effect of out.take()) {
      if (effect[0] === "wake") tape.now = effect[1] ?? endsAt;
      const what = effect[0] === "emit" ? callbackOf(effect[1]) : null;
      if (what !== null) tape.done.push({ at, what });
    }
  }
  return tape.done;
}

function callbackOf(event: AnyEvent): string | null {
  if (event.type === "lock-believes") return event.holds ? `leads [${event.token ?? ""}]` : "stops";
  return event.type === "program-failed" ? event.error.replace("Error: ", "") : null;
}

class Tape implements Driver {
  now: Micros = 0;
  readonly done: ElectorAction[] = [];
  readonly #recorded: readonly RequestLine[];
  #due: { readonly at: Micros; readonly outcome: DriverOutcome }[] = [];

  constructor(recorded: readonly RequestLine[]) {
    this.#recorded = recorded;
  }

  untilNext(): Micros {
    return (this.#recorded.find(({ at }) => at > this.now)?.at ?? Number.POSITIVE_INFINITY) - this.now;
  }

  call(what: ApiRequest, timeout: Micros): number {
    const ticket = this.done.push({ at: this.now, what });
    const line = this.#recorded.find(({ at, request }) => at === this.now && request.method === what.method);
    const ends = line !== undefined && line.takes < timeout && (line.lost ?? "connection") === "connection";
    const body = ends ? line.response : undefined;
    this.#due.push({
      at: this.now + (ends ? line.takes : timeout),
      outcome:
        body === undefined
          ? { type: "error", ticket, error: "no answer", unknown: true }
          : { type: "answer", ticket, body },
    });
    return ticket;
  }

  on(): readonly DriverOutcome[] {
    const come = this.#due.filter(({ at }) => at <= this.now);
    this.#due = this.#due.filter(({ at }) => at > this.now);
    return come.map(({ outcome }) => outcome);
  }

  readonly timers = () => this.#due.map(({ at }) => at);
  readonly take = () => NO_OUTCOMES;
  readonly watch = () => 0;
  unwatch(): void {}
  forget(): void {}
  cancel(): void {}
  checkpoint(): void {}
  restore(): void {}
}

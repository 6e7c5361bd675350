/** One replay of a recorded run that collects its chart. The pass can be interrupted, and resumed as the run grows. */
import type { Micros } from "../base/units.ts";
import { accountIn, nameOf } from "../systems/all/account.ts";
import type { RunSpec } from "../run/config.ts";
import { RunExecution } from "../run/execution.ts";
import { NO_LIMIT } from "../run/position.ts";
import type { ProcessId, Recorded } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import { nameIn } from "../trace/account.ts";
import { isFault, type Note } from "../trace/view.ts";
import { bandsOf } from "./bands.ts";
import { type Chart, type ChartInterval, covers, OPEN } from "./chart.ts";
import { DetailBuilder } from "./detail.ts";
import { LaneIndex } from "./lanes.ts";
import type { SystemRegistry } from "../run/registry.ts";

/** The fold keeps only its latest notes, so it is read often enough that none is dropped. */
const FOLD_EVERY = 80;

export class ChartPass {
  /** The detail window. It is closed when the event limit is reached. */
  detailed: ChartInterval;
  readonly live: RunExecution;
  readonly #maxEvents: number;
  readonly #lanes: LaneIndex;
  readonly #detail: DetailBuilder;
  readonly #notes: Note[] = [];
  readonly #commands: number[] = [];
  #unfolded = 0;

  /** @param maxEvents the maximum number of events kept in detail, starting at time `from` */
  constructor(registry: SystemRegistry, spec: RunSpec, from: Micros, maxEvents: number) {
    const { lab } = spec.config;
    const { clients, describe } = registry.parts(spec.config, null);
    this.detailed = { from, to: OPEN };
    this.#maxEvents = maxEvents;
    this.#lanes = new LaneIndex(registry.sim(spec).processes, lab === undefined ? null : clients);

    this.live = new RunExecution(spec, null, registry, { hashes: false, isComplete: true });
    const { account } = accountIn(this.live.fold.keyframe());
    this.#detail = new DetailBuilder(this.#lanes, describe, (id) => nameIn(account, id, "short"));
    this.live.listener = (traced) => this.#add(traced);
  }

  /** @returns true if the pass reached `until`, and false if `stops` interrupted it */
  run(commands: readonly Recorded[], until: Micros, stops: () => boolean): boolean {
    const limit = { n: NO_LIMIT, at: until, commands: NO_LIMIT };
    while (this.live.replayOne(commands, limit)) {
      if (this.#unfolded < FOLD_EVERY) continue;
      this.#fold();
      if (stops()) return false;
    }
    this.live.idleUntil(until);
    this.#fold();
    return true;
  }

  chart(): Chart {
    const { account, ...parts } = accountIn(this.live.fold.keyframe());
    const bands = bandsOf(account, this.#lanes);
    return {
      ...this.#detail.tables(),
      endsAt: this.live.sim.now,
      violation: this.live.checks.violation,
      detail: this.detailed,
      lanes: this.#lanes.all.map((lane) => ({
        ...lane,
        name: nameOf(
          { ...parts, ...(account.topology && { topology: account.topology }) },
          lane.id as ProcessId,
          "title",
        ),
      })),
      account,
      ...bands,
      notes: [...this.#notes],
      commands: [...this.#commands],
    };
  }

  #add(traced: TraceEvent): void {
    const { at, event, process } = traced;
    const lane = this.#lanes.of(process);
    this.#unfolded += 1;
    if (event.type === "command") this.#commands.push(traced.id);
    if (event.type === "sent" || event.type === "spawned") this.#lanes.use(lane);
    if (!covers(this.detailed, at)) return;
    this.#detail.add(traced, lane);
    if (this.#detail.size === this.#maxEvents) this.detailed = { ...this.detailed, to: at + 1 };
  }

  #fold(): void {
    const { fold, sim } = this.live;
    fold.settle(sim.now, sim.n, null);
    for (const note of fold.takeNotes())
      if (note.event > 0 && (isFault(note) || covers(this.detailed, note.at))) this.#notes.push(note);
    this.#unfolded = 0;
  }
}

/** Records the deltas that a live page would get, so that a replay shows what that page shows. */
import { isEqual } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";
import type { RunSpec } from "../../run/config.ts";
import { Fold } from "../../run/fold/fold.ts";
import type { SystemRegistry } from "../../run/registry.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { picturedIn } from "../../systems/all/views.ts";
import type { Delta, MemberView, ViolationView } from "../../trace/view.ts";
import type { Plot } from "../story.ts";
import type { TimeSpan } from "../track.ts";
import { HOPS_SPAN_MAX, type ViewsReplay } from "../views-replay.ts";
import { Grid } from "./grid.ts";

/** Without hops, a span has this many samples, and as many again for its notable events. */
const SAMPLES_MAX = 3_000;
/** A flood of requests ends the recording of every instant. */
const INSTANTS_MAX = 30_000;

interface Options extends TimeSpan {
  readonly origin: Micros;
  readonly wantsHops: boolean;
  readonly sampling?: Plot["sampling"];
  readonly violation: () => ViolationView | null;
}

export class ViewsRecorder {
  /** The fold of the replay's account keeps no entries and no legs, so this has its own. */
  readonly #fold: Fold;
  readonly #options: Options;
  readonly #grid: Grid | undefined;
  readonly #deltas: Delta[] = [];
  readonly #members = new Map<string, MemberView>();
  #hasHops: boolean;
  /** The instant whose events are coming in. */
  #now: Micros = 0;
  #due: Micros = 0;
  #eventCount = 0;
  #spare = SAMPLES_MAX;

  constructor(registry: SystemRegistry, { config, engine }: RunSpec, options: Options) {
    this.#fold = new Fold(config, registry.parts(config, null, engine));
    this.#options = options;
    this.#grid = options.sampling && new Grid(options.sampling, options.origin);
    this.#hasHops = options.wantsHops && options.to - options.from <= HOPS_SPAN_MAX;
  }

  add(traced: TraceEvent): void {
    const start = this.#options.origin + this.#options.from;
    if (traced.at > this.#now && traced.at > start) this.#onInstantOver(Math.max(this.#now, start));
    this.#now = traced.at;
    this.#fold.add(traced);
  }

  /** @param end on the replay's clock */
  replay(end: Micros): ViewsReplay {
    const { origin, from } = this.#options;
    if (this.#hasHops || this.#deltas.length === 0) this.#record(Math.max(this.#now, origin + from));
    // A still shows the last moment, and has its trail however long the run was.
    if (!this.#hasHops) this.#record(origin + end, true);
    return { origin, deltas: this.#deltas, hasHops: this.#hasHops };
  }

  #onInstantOver(at: Micros): void {
    if (this.#grid?.takes(at, this.#fold.eventCount) === false) return;
    const { from, to } = this.#options;
    this.#hasHops &&= this.#deltas.length < INSTANTS_MAX;
    // A caption may stop at a notable event, so that instant must be exact.
    const isNotable = this.#fold.eventCount > this.#eventCount && this.#spare > 0;
    if (!this.#hasHops && at < this.#due && !isNotable) return;
    if (!this.#hasHops && at < this.#due) this.#spare -= 1;
    this.#due = at + (to - from) / SAMPLES_MAX;
    this.#record(at);
  }

  #record(at: Micros, isLast = false): void {
    const fold = this.#fold;
    fold.settle(at, 0, this.#options.violation());
    this.#eventCount = fold.eventCount;
    const whole = isLast || this.#deltas.length === 0;
    const { flights: _flights, landed: _landed, members = [], ...rest } = whole ? fold.keyframe() : fold.delta();
    const changed = members
      .map((member) => ({ ...member, timer: null, fsyncs: 0, diskBytes: 0 }))
      .filter((member) => whole || !isEqual(member, this.#members.get(member.id)));
    for (const member of changed) this.#members.set(member.id, member);
    for (const id of rest.gone ?? []) this.#members.delete(id);
    const delta = {
      ...(this.#grid?.thinned(rest) ?? (this.#hasHops || isLast ? rest : withoutLegs(rest))),
      ...(changed.length > 0 && { members: changed }),
    };
    // Every delta has `whole`, `at` and `n`.
    if (!this.#hasHops || Object.keys(delta).length > 3) this.#deltas.push(delta);
  }
}

function withoutLegs(delta: Delta): Delta {
  const id = picturedIn(delta.parts);
  const part = id && delta.parts?.[id];
  if (id === undefined || part?.tables?.legs === undefined) return delta;
  const legs = { ...part.tables.legs, changed: [] };
  return { ...delta, parts: { ...delta.parts, [id]: { ...part, tables: { ...part.tables, legs } } } };
}

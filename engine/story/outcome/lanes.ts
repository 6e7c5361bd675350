/** Builds a timeline lane for each client of a lab: what it was doing, and whether its belief in the lock was right. */
import type { Micros } from "../../base/units.ts";
import { goalOf, isLock } from "../../labs/catalog.ts";
import { type LabConfig, lockOf, serverIds } from "../../labs/config.ts";
import { clientName } from "../../labs/names.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { Hold, LabClientView, LabView } from "../../trace/lab-view.ts";
import { spansOf, type TimeSpan } from "../replay.ts";
import type { Activity, LabSummary, ProgramLane } from "./outcome.ts";

interface Change<Value> {
  readonly at: Micros;
  readonly process: ProcessId | null;
  readonly value: Value;
}

export const covers = ({ from, to }: Hold, at: Micros): boolean => from <= at && (to === null || at < to);
export const isWaiting = (state?: LabClientView["state"]): boolean => state === "waiting" || state === "acquiring";

/** How long a client waited for a lock that the servers had already granted to it. */
export interface SelfWait {
  readonly who: string;
  readonly span: Micros;
}

export class ProgramLanes {
  readonly #lab: LabConfig;
  readonly #states: Change<LabClientView["state"]>[] = [];
  readonly #faults: Change<"frozen" | "down" | false>[] = [];

  constructor(lab: LabConfig) {
    this.#lab = lab;
  }

  add({ at, process, event }: TraceEvent): void {
    if (event.type === "program-state") this.#states.push({ at, process, value: event.state });
    else if (event.type === "paused") this.#faults.push({ at, process, value: "frozen" });
    else if (event.type === "resumed" || event.type === "booted") this.#faults.push({ at, process, value: false });
    else if (event.type === "crashed" || event.type === "panicked") {
      this.#faults.push({ at, process, value: "down" });
      this.#states.push({ at, process, value: "not-started" });
    }
  }

  lanes(view: LabView, endsAt: Micros): ProgramLane[] {
    return view.clients.map(({ id }) => ({
      name: clientName(id),
      bands: [this.#activities(id, view), this.#faults.filter(({ process }) => process === id)]
        .map((changes) => changes.map(({ at, value }) => [Math.max(0, at - view.startsAt), value] as const))
        .flatMap((track) => spansOf<Activity | false, Activity>(track, endsAt, (kind) => kind))
        .map(({ key: kind, ...span }) => ({ kind, ...span })),
    }));
  }

  outages(endsAt: Micros): LabSummary["outages"] {
    return serverIds(this.#lab).flatMap((server) =>
      this.#spansWith(this.#faults, server, "down", endsAt).map(({ from, to }) => ({ server, from, to })),
    );
  }

  selfWaits({ held, startsAt }: LabView, endsAt: Micros): SelfWait[] {
    return held.flatMap(({ client, from, to }) =>
      this.#spansWith(this.#states, client, "waiting", endsAt).map((wait) => ({
        who: clientName(client ?? ""),
        span: Math.min(wait.to, to === null ? endsAt : to - startsAt) - Math.max(wait.from, from - startsAt),
      })),
    );
  }

  #spansWith<Value>(
    changes: readonly Change<Value>[],
    id: ProcessId | null,
    wanted: Value,
    endsAt: Micros,
  ): TimeSpan[] {
    const track = changes
      .filter(({ process }) => process === id)
      .map(({ at, value }) => [at - this.#lab.warmUp, value] as const);
    return spansOf(track, endsAt, (value) => value === wanted);
  }

  #activities(id: ProcessId, view: LabView): Change<Activity | false>[] {
    const states = this.#states.filter(({ process }) => process === id);
    const believed = view.believed.filter(({ client }) => client === id);
    const held = view.held.filter(({ client }) => client === id);
    // The oracle tracks only the lab's own lock.
    const isJudged = isLock(this.#lab.system) && lockOf(this.#lab, id) === view.lock;
    const activityAt = (at: Micros): Activity | false => {
      const holds = held.some((hold) => covers(hold, at));
      if (isJudged && believed.some((hold) => covers(hold, at))) return holds ? "holds" : "wrong";
      const state = states.findLast((change) => change.at <= at)?.value;
      if (holds) return "unaware";
      if (state === "acquiring" && goalOf(this.#lab.system) === "version") return "works";
      return isWaiting(state) ? "waits" : !isJudged && state === "working" && "works";
    };
    return [...states.map(({ at }) => at), ...[...believed, ...held].flatMap(({ from, to }) => [from, to ?? from])]
      .sort((a, b) => a - b)
      .map((at) => ({ at, process: id, value: activityAt(at) }));
  }
}

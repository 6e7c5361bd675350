/** Builds a chart's bands (the intervals in which a process had a role or state) and link cuts from the trace. */
import type { LinkEnds } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LockSystem } from "../systems/contract/system.ts";
import { type ChartBand, type Cut, OPEN } from "./chart.ts";
import type { LaneIndex } from "./lanes.ts";

/** A lane has at most one open band per slot. */
type Slot = "role" | "life" | "wish" | "belief" | "reach";
type BandStart = Pick<ChartBand, "kind" | "term" | "others">;

export class Bands {
  readonly all: ChartBand[] = [];
  readonly cuts: Cut[] = [];
  readonly #lanes: LaneIndex;
  readonly #roleIn: LockSystem["roleIn"];
  /** The indexes, in `all` and in `cuts`, of the intervals that are still open. */
  readonly #open = new Map<`${number} ${Slot}`, number>();
  readonly #openCuts = new Map<string, number>();

  constructor(lanes: LaneIndex, roleIn: LockSystem["roleIn"]) {
    this.#lanes = lanes;
    this.#roleIn = roleIn;
  }

  add(traced: TraceEvent, lane: number): void {
    const { event } = traced;
    const role = this.#roleIn?.(event) ?? null;
    if (role !== null) this.#setBand(traced, lane, "role", role === "primary" && { kind: role });
    switch (event.type) {
      case "role-changed": {
        const term = event.role === "pre-candidate" ? event.term + 1 : event.term;
        const kind = event.role === "leader" ? "leads" : "asks";
        return this.#setBand(traced, lane, "role", event.role !== "follower" && { kind, term });
      }
      case "crashed":
      case "panicked":
      case "retired":
        for (const slot of ["role", "wish", "belief"] as const) this.#setBand(traced, lane, slot, false);
        return this.#setBand(traced, lane, "life", { kind: "down" });
      case "paused":
      case "booted":
      case "resumed":
        return this.#setBand(traced, lane, "life", event.type === "paused" && { kind: "paused" });
      case "program-state":
        return this.#setBand(traced, lane, "wish", event.state === "waiting" && { kind: "waits" });
      case "lock-believes":
        return this.#setBand(traced, lane, "belief", event.holds && { kind: "believes" });
      case "cut":
      case "mended":
        for (const link of event.links) this.#setLinkCut(traced, link, event.type === "cut");
        return this.#markPartitions(traced);
      default:
    }
  }

  #setBand({ id, at }: TraceEvent, lane: number, slot: Slot, next: BandStart | false): void {
    const key = `${lane} ${slot}` as const;
    const place = this.#open.get(key) ?? -1;
    const last = this.all[place];
    if (last !== undefined) {
      if (next && isSame(last, next)) return;
      this.all[place] = { ...last, to: at, ended: id };
    }
    if (next) this.#open.set(key, this.all.push({ ...next, lane, from: at, to: OPEN, began: id, ended: 0 }) - 1);
    else this.#open.delete(key);
  }

  #setLinkCut({ id, at }: TraceEvent, { from, to }: LinkEnds, isCut: boolean): void {
    const key = `${from} ${to}`;
    const place = this.#openCuts.get(key) ?? -1;
    const last = this.cuts[place];
    if (isCut && last === undefined) {
      const ends = { sender: this.#lanes.of(from), receiver: this.#lanes.of(to) };
      this.#openCuts.set(key, this.cuts.push({ ...ends, from: at, to: OPEN, began: id, ended: 0 }) - 1);
    } else if (!isCut && last !== undefined) {
      this.cuts[place] = { ...last, to: at, ended: id };
      this.#openCuts.delete(key);
    }
  }

  /** Marks a partition on its minority side: the end of each cut link that has lost more peers. */
  #markPartitions(traced: TraceEvent): void {
    const lanes = this.#lanes.all;
    const lost = lanes.map(() => new Set<number>());
    for (const { sender, receiver } of [...this.#openCuts.values()].flatMap((place) => this.cuts[place] ?? [])) {
      if (lanes[sender]?.used !== true || lanes[receiver]?.used !== true) continue;
      lost[sender]?.add(receiver);
      lost[receiver]?.add(sender);
    }
    for (const [lane, set] of lost.entries()) {
      const others = [...set].sort((a, b) => a - b);
      const isSmaller = others.some((other) => (set.size - (lost[other]?.size ?? 0) || other - lane) > 0);
      this.#setBand(traced, lane, "reach", isSmaller && { kind: "cut", others });
    }
  }
}

function isSame(a: BandStart, b: BandStart): boolean {
  return a.kind === b.kind && a.term === b.term && a.others?.join() === b.others?.join();
}

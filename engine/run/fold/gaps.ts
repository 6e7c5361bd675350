/** Records the times in which a member's heartbeats, or its answers to them, did not get through. */
import type { Micros } from "../../base/units.ts";
import { linkKey, type ProcessId } from "../../bus/command.ts";
import type { ObstacleKind } from "../../trace/election-cause.ts";
import type { Interval } from "../../trace/spans.ts";

export interface Gap extends Interval {
  readonly kind: ObstacleKind;
  /** On a link: when the last of its messages was sent, and how long that one took. */
  readonly last?: { readonly sentAt: Micros; readonly takes: Micros };
}

/** By link, or by a member and a slot for the faults that silence it on all links. */
export type GapsState = Readonly<Record<string, readonly Gap[]>>;

/** A member can be paused while it waits for its disk, so each has its own gaps. */
const SLOTS = ["life", "disk"] as const;
type Slot = (typeof SLOTS)[number];

/** A silence with more gaps than this of one link or slot has no single cause. */
const KEPT = 6;

export class Gaps {
  readonly #all: Record<string, readonly Gap[]>;
  readonly #heartbeat: Micros;

  constructor(state: GapsState, heartbeat: Micros) {
    this.#all = { ...state };
    this.#heartbeat = heartbeat;
  }

  state(): GapsState {
    return { ...this.#all };
  }

  openIn(member: ProcessId, slot: Slot): Gap | undefined {
    const last = this.#all[`${member} ${slot}`]?.at(-1);
    return last?.to === null ? last : undefined;
  }

  /** @param kind what silences the member from now on, or null if nothing does */
  set(member: ProcessId, slot: Slot, kind: ObstacleKind | null, at: Micros): void {
    const open = this.openIn(member, slot);
    if ((open?.kind ?? null) === kind) return;
    const key = `${member} ${slot}`;
    const closed = (this.#all[key] ?? []).map((gap) => (gap === open ? { ...gap, to: at } : gap));
    this.#all[key] = kind === null ? closed : [...closed, { kind, from: at, to: null }].slice(-KEPT);
  }

  /** A message stands for the heartbeat interval after it. */
  addMessage(from: ProcessId, to: ProcessId, kind: ObstacleKind, last: NonNullable<Gap["last"]>): void {
    const key = linkKey({ from, to });
    const gaps = this.#all[key] ?? [];
    const before = gaps.at(-1);
    const gap = { kind, from: last.sentAt, to: last.sentAt + this.#heartbeat, last };
    if (before?.kind !== kind || last.sentAt > (before.to ?? 0) + this.#heartbeat / 2) {
      this.#all[key] = [...gaps, gap].slice(-KEPT);
      return;
    }
    // A cut also loses the messages that were sent before the latest one.
    const latest = gap.to < (before.to ?? 0) ? before : gap;
    this.#all[key] = [...gaps.slice(0, -1), { ...latest, from: Math.min(before.from, gap.from) }];
  }

  /** The gaps that cost the receiver at least one of the sender's messages after `since`, oldest first. */
  between(from: ProcessId, to: ProcessId, since: Micros, at: Micros): Gap[] {
    const ofSender = SLOTS.flatMap((slot) => this.#all[`${from} ${slot}`] ?? []).filter(
      (gap) => (gap.to ?? at) - Math.max(since, gap.from) >= this.#heartbeat,
    );
    return [...ofSender, ...this.onLink(from, to, since)].sort((a, b) => a.from - b.from);
  }

  onLink(from: ProcessId, to: ProcessId, since: Micros): Gap[] {
    return (this.#all[linkKey({ from, to })] ?? []).filter(({ last }) => (last?.sentAt ?? 0) > since);
  }
}

/** Records the locks and faults of real clients, from the same view that the sandbox shows. */
import type { Micros } from "../../base/units.ts";
import type { ViewSample } from "../../scenario/fold/fold.ts";
import { type ClaimView, type ProgramView, SLOTS } from "../../systems/etcd/external/view.ts";
import type { Replay } from "../replay.ts";
import type { ClientIncident } from "../store-replay.ts";

interface Tables {
  readonly programs?: { readonly changed: readonly ProgramView[] };
  readonly claims?: { readonly changed: readonly ClaimView[] };
}

const LIVENESS_NOTES: ReadonlySet<string> = new Set(["paused", "resumed", "crashed"]);

export class RealClientRecorder {
  readonly #names = new Map<string, string>();
  readonly #claims = new Map<string, ClaimView>();
  readonly #incidents = new Map<string, ClientIncident>();
  /** The simulation time at which the story's clock shows 0. */
  #origin: Micros = 0;

  nameOf(slot: string): string {
    return this.#names.get(slot) ?? slot;
  }

  /** @param at the frame's time on the story's clock */
  sample(frame: ViewSample, at: Micros): void {
    const { programs, claims } = (frame.parts?.etcd?.tables ?? {}) as Tables;
    this.#origin = frame.at - at;
    for (const { id, name } of programs?.changed ?? []) this.#names.set(id, name);
    if (this.#names.size === 0) return;
    for (const claim of claims?.changed ?? []) this.#claims.set(claim.id, claim);
    for (const { event, what, at: notedAt, process, figures } of [...frame.faults, ...frame.notes]) {
      const isLiveness = process !== null && SLOTS.includes(process) && LIVENESS_NOTES.has(what);
      const key = `${event} ${what}`;
      if ((!isLiveness && !what.startsWith("outside-")) || this.#incidents.has(key)) continue;
      this.#incidents.set(key, {
        at: notedAt - this.#origin,
        what,
        figures: isLiveness ? { name: this.nameOf(process) } : figures,
      });
    }
  }

  replay(): Pick<Replay, "realClients"> {
    if (this.#names.size === 0) return {};
    const shift = (at: Micros | null): Micros | null => (at === null ? null : at - this.#origin);
    const claims = Array.from(this.#claims.values(), (claim) => ({
      ...claim,
      askedAt: claim.askedAt - this.#origin,
      heldAt: shift(claim.heldAt),
      goneAt: shift(claim.goneAt),
      finishedAt: shift(claim.finishedAt),
      wroteAt: shift(claim.wroteAt),
      counts: claim.counts.map((count) => ({ ...count, at: count.at - this.#origin })),
    }));
    return { realClients: { claims, incidents: [...this.#incidents.values()].sort((a, b) => a.at - b.at) } };
  }
}

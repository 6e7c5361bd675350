/** Follows a lock lab for the checkers, with its complete history. */
import type { Micros } from "../base/units.ts";
import { clientIds, type LabConfig } from "../labs/config.ts";
import { assertLab } from "../labs/validation.ts";
import { LabFold, WHOLE_HISTORY } from "../labs/fold/fold.ts";
import type { ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { LabView } from "../trace/lab-view.ts";
import { CaseFacts } from "./checkers/case-facts.ts";
import type { LockClaim, LockClients } from "./state.ts";

export class LabObserver implements LockClients {
  readonly ids: readonly ProcessId[];
  readonly facts: CaseFacts;
  readonly #fold: LabFold;

  constructor(lab: LabConfig, engine?: number) {
    assertLab(lab);
    this.ids = clientIds(lab);
    this.facts = new CaseFacts(lab);
    this.#fold = new LabFold(lab, null, WHOLE_HISTORY, engine);
  }

  add(traced: TraceEvent): void {
    this.#fold.add(traced);
    this.facts.add(traced);
  }

  history(until: Micros): LabView {
    this.#fold.settle(until);
    return this.#fold.view();
  }

  named(name: string): readonly ProcessId[] {
    return this.ids.filter((id) => id === name);
  }

  claims(): readonly LockClaim[] {
    const { clients, believed, lock } = this.#fold.view();
    const { holder } = this.#fold;
    return clients.flatMap(({ id: client, state, standing }): LockClaim[] => {
      if (holder?.client === client) return [{ client, lock, state: "holds", heldAt: holder.from }];
      const belief = believed.findLast((hold) => hold.client === client && hold.to === null);
      if (standing === "stale-holder" && belief)
        return [{ client, lock, state: "lost", heldAt: belief.grantedAt ?? null }];
      return standing === "waiting" && state === "waiting" ? [{ client, lock, state: "waits", heldAt: null }] : [];
    });
  }
}

/** Confirms in trial runs which functions of a pasted module take a lock. Their names only decide the order. */
import { MS } from "../../../base/units.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { type Candidate, type Draft, type Hints, SHAPE_LOG, type Shape } from "../../../labs/own/draft.ts";
import type { Untested } from "../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { factsBeforeEntry, type OwnRun, runBehindHolder } from "./runs.ts";

/** A file of many cache helpers must not take longer to draft than to search. */
const TRIALS_MAX = 12;
/** The first client has connected and made its call by then. */
const RIVAL_ARRIVAL = 300 * MS;
const RIVAL_PATIENCE = 400 * MS;

/** The drafts of one module, and their labs. */
export interface Drafter {
  readonly registry: SystemRegistry;
  draft(hints: Hints): Draft;
  lab(hints: Hints): LabConfig | Untested;
}

/**
 * What a call does: it keeps a rival out, writes a key for every caller alike, or writes none. A call that fails
 * shows nothing.
 */
type Outcome = "locks" | "writes" | "idle" | "unknown";

export function shapeIn({ events }: OwnRun, client: string): Shape | undefined {
  const parts = events.flatMap(({ event, process }) =>
    process === client && event.type === "program-knows" && event.value?.startsWith(SHAPE_LOG)
      ? event.value.slice(SHAPE_LOG.length)
      : [],
  );
  try {
    return parts.length === 0 ? undefined : Object.assign({}, ...parts.map((one) => JSON.parse(one)));
  } catch {
    // The module can log the same prefix.
    return undefined;
  }
}

export function keyIn(lab: LabConfig, run: OwnRun): string | undefined {
  const facts = factsBeforeEntry(lab, run).filter(({ key }) => key !== undefined);
  return (facts.find(({ ttl }) => ttl !== undefined) ?? facts[0])?.key;
}

/** A counter or an ID differs for every caller, so only its truth counts. A word such as "busy" counts as it is. */
const gistOf = (shape: Shape = {}): string =>
  Object.entries(shape)
    .map(([key, value]) => `${key} ${/^[a-z_ ]+$/i.test(String(value)) ? value : Boolean(value)}`)
    .join();

export class EntryTrials {
  readonly #drafter: Drafter;
  readonly #candidates: readonly Candidate[];
  readonly #outcomes = new Map<number, Outcome>();

  constructor(drafter: Drafter, candidates: readonly Candidate[]) {
    this.#drafter = drafter;
    this.#candidates = candidates;
  }

  /** A candidate that fails is never replaced by a later one, whose verdict would hide the failure. */
  choose(): number | null {
    const confirmed = this.#candidates.findIndex((_, index) => this.#mayLock(index));
    const index = confirmed >= 0 ? confirmed : this.#candidates.findIndex(({ isNamed }) => isNamed);
    return index >= 0 ? index : null;
  }

  /** A wrapper that is named as a lock and takes none may be the worst of them. */
  needsTest(index: number): boolean {
    const { isNamed, isWrapper } = this.#candidates[index] as Candidate;
    return (isNamed && isWrapper) || this.#mayLock(index);
  }

  #mayLock(index: number): boolean {
    const { isNamed, hasLockCommand } = this.#candidates[index] as Candidate;
    // The runs that measure the lock confirm such a function, and invented arguments may keep a trial from the command.
    if (hasLockCommand) return true;
    const outcome = this.#outcomes.get(index) ?? (this.#outcomes.size < TRIALS_MAX ? this.#try(index) : "unknown");
    this.#outcomes.set(index, outcome);
    return isNamed ? outcome !== "idle" : outcome === "locks";
  }

  #try(entry: number): Outcome {
    const drafter = this.#drafter;
    const hints = { entry, isObserving: true };
    const lab = drafter.lab({ ...hints, shared: drafter.draft(hints).unsettled });
    if ("untested" in lab) return "unknown";
    const run = runBehindHolder(drafter.registry, lab, RIVAL_ARRIVAL, RIVAL_PATIENCE);
    const writes = keyIn(lab, run) !== undefined;
    if (writes && this.#candidates[entry]?.isWrapper) return "locks";
    const entered = run.history.believed.length;
    if (entered === 0) return run.failure || writes ? "unknown" : "idle";
    if (entered === 1 || gistOf(shapeIn(run, "c1")) !== gistOf(shapeIn(run, "c2"))) return "locks";
    return writes ? "writes" : "idle";
  }
}

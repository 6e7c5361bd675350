/** Drafts the driver of a pasted module, and corrects its guesses in small runs. No run has a fault that is judged. */
import { present } from "../../../base/assert.ts";
import { MS, SECOND } from "../../../base/units.ts";
import type { LabConfig } from "../../../labs/config.ts";
import { type Draft, type Hints, type ImportedFiles, SHAPE_LOG } from "../../../labs/own/draft.ts";
import { joinSource, sealed } from "../../../labs/own/driver.ts";
import { guestEngineFor } from "../../../labs/own/installed.ts";
import type { Untested } from "../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { connectedLab } from "./blank-lab.ts";
import { type Drafter, EntryTrials, keyIn, shapeIn } from "./entries.ts";
import { runAlone, runBehindHolder, shortestTtlIn } from "./runs.ts";

const PATIENCE = 15 * SECOND;

/** Whether the text needs a driver: it may hold a lock, has no driver, and is not meant as a client. */
export const isModule = (text: string): boolean =>
  /lock|ac?quire|lease|mutex|redis|etcd|nx|import|require|\b(def|func|class) /i.test(text) &&
  !/["'`]lockstep\/lab["'`]|^\/\/ ---- lockstep driver ----\r?\n/m.test(text) &&
  !/\bexport default (async )?(function ?(client|main)? ?)?\(\)/.test(text);

export interface Drafted {
  /** It is sealed. */
  readonly driver: string;
  readonly invented: Draft["invented"];
  /** The length of the module with its longest trial driver. A trial above the limit showed nothing. */
  readonly trialLength: number;
  /** The same driver with each invented number doubled. */
  doubled(): string;
  /** Empty unless the module has several functions that each need a driver. */
  lockFunctions(): LockFunction[];
}

/** One of several functions that take a lock. */
export interface LockFunction {
  /** Such as "acquire() at line 3". */
  readonly place: string;
  /** Its index among the candidates. */
  readonly entry: number;
  /** The candidates that the drivers of all these functions cover between them. */
  readonly testedApart: readonly number[];
}

/** Whether two clients ask for the same key. */
function contend(registry: SystemRegistry, lab: LabConfig | Untested): boolean {
  if ("untested" in lab) return false;
  const key = keyIn(lab, runAlone(registry, lab, 0));
  return key !== undefined && key === keyIn(lab, runAlone(registry, lab, 1));
}

/** Adds what the runs of one entry show about its arguments and its results. */
function observedHints(drafter: Drafter, entry: number | null): Hints {
  const { registry } = drafter;
  const observing = { entry, isObserving: true };
  const { body, unsettled } = drafter.draft(observing);
  const apart = drafter.lab(observing);
  if ("untested" in apart) return { entry, shared: unsettled };
  const alone = runAlone(registry, apart, 0);
  // A hashed key does not show an argument, but it changes when only that argument differs.
  const namesResource = (name: string): boolean =>
    keyIn(apart, alone)?.includes(`${name}-A`) === true ||
    !contend(registry, drafter.lab({ ...observing, shared: unsettled.filter((one) => one !== name) }));
  const hints: Hints = {
    entry,
    shared: unsettled.filter(namesResource),
    // The first draft takes durations for milliseconds, so one in seconds comes out a thousand times too long.
    unit: (shortestTtlIn(apart, alone) ?? 0) >= 10_000 * SECOND ? "s" : undefined,
  };
  const lab = body.includes(SHAPE_LOG) ? drafter.lab({ ...hints, isObserving: true }) : undefined;
  if (lab === undefined || "untested" in lab) return hints;
  const enteredAt = (alone.history.believed[0]?.from ?? lab.warmUp) - lab.warmUp;
  const contended = runBehindHolder(registry, lab, enteredAt + 20 * MS, PATIENCE);
  return { ...hints, free: shapeIn(contended, "c1"), taken: shapeIn(contended, "c2") };
}

/** A function gets no driver of its own if that of a likelier one covers it. */
function lockFunctionsOf(drafter: Drafter, trials: EntryTrials, first: Hints): LockFunction[] {
  const { entry: chosen } = first;
  if (typeof chosen !== "number") return [];
  const leftOutBy = (hints: Hints): number[] => {
    const { independent, unreleased } = drafter.draft(hints);
    return [...new Set([...independent, ...unreleased])].toSorted((a, b) => a - b);
  };
  const uncovered = leftOutBy(first);
  let left = uncovered.filter((index) => trials.needsTest(index));
  if (left.length === 0) return [];
  const { candidates } = drafter.draft(first);
  const testedApart = [...candidates.keys()].filter((index) => !uncovered.includes(index) || left.includes(index));
  const entries = [chosen];
  for (let entry = left.shift(); entry !== undefined; entry = left.shift()) {
    entries.push(entry);
    const leftOut = left.length > 0 ? leftOutBy(observedHints(drafter, entry)) : [];
    left = left.filter((index) => leftOut.includes(index));
  }
  return entries.map((entry) => ({ place: present(candidates[entry], "a candidate").place, entry, testedApart }));
}

/** @param only the function to call, if the caller tests the module's others too. Default: the likeliest */
export function draftFor(
  registry: SystemRegistry,
  module: string,
  imported?: ImportedFiles,
  only?: LockFunction,
): Drafted | Untested {
  const engine = guestEngineFor(module);
  const firstHints: Hints = { entry: 0, isObserving: true };
  const first = engine.draft(module, { ...firstHints, imported });
  if ("untested" in first) return first;
  const drafts = new Map([[JSON.stringify(firstHints), first]]);
  const draft = (hints: Hints): Draft => {
    const key = JSON.stringify(hints);
    const made = drafts.get(key) ?? (engine.draft(module, { ...hints, imported }) as Draft);
    drafts.set(key, made);
    return made;
  };
  const drafter: Drafter = {
    registry,
    draft,
    lab: (hints) => connectedLab(registry, joinSource({ module, driver: draft(hints).body })),
  };
  const trials = new EntryTrials(drafter, first.candidates);
  const observed = observedHints(drafter, only?.entry ?? trials.choose());
  const untested = only ? [] : draft(observed).independent.filter((index) => trials.needsTest(index));
  const hints = {
    ...observed,
    ...(untested.length > 0 && { untested }),
    ...(only && { testedApart: only.testedApart }),
  };
  const { body, invented } = draft(hints);
  return {
    driver: sealed(body),
    invented,
    trialLength: Math.max(...Array.from(drafts.values(), (one) => joinSource({ module, driver: one.body }).length)),
    doubled: () => draft({ ...hints, isDoubled: true }).body,
    lockFunctions: () => lockFunctionsOf(drafter, trials, observed),
  };
}

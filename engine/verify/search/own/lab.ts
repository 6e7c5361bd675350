/**
 * Builds the lab for a user's program. The search derives every duration from `params`, and the oracle needs the lock's
 * key, so both are measured in small runs. The results are stored in the lab as plain values.
 */
import { present } from "../../../base/assert.ts";
import { type Micros, MS } from "../../../base/units.ts";
import { type LabConfig } from "../../../labs/config.ts";
import { formatValue, OWN_TIME_LIMITS } from "../../../labs/time-limits.ts";
import { CONTENDERS, withClients, withParams } from "../../../labs/form.ts";
import type { ImportedFiles } from "../../../labs/own/draft.ts";
import { isDraft, joinSource, splitSource } from "../../../labs/own/driver.ts";
import { guestEngineFor } from "../../../labs/own/installed.ts";
import { SOURCE_MAX, type Untested } from "../../../labs/own/source.ts";
import { systemOf } from "../../../labs/systems.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { rulesOf } from "./kinds/index.ts";
import { connectedLab, withSource } from "./blank-lab.ts";
import { type Drafted, draftFor, isModule, type LockFunction } from "./draft.ts";
import { problemIn } from "./problems.ts";
import { type Doubt, doubtAbout } from "./questions.ts";
import { type OwnRun, runAlone } from "./runs.ts";

export type OwnLab = { readonly lab: LabConfig } | Doubt;

export interface OwnOptions {
  /** The floor of `work()`, in place of the program's own. */
  readonly work?: Micros | undefined;
  readonly imported?: ImportedFiles | undefined;
  /** The one of `lockFunctionsIn` that the drafted driver calls. */
  readonly only?: LockFunction | undefined;
}

/** Work that shrank to fit any TTL would let one in the wrong unit pass. */
const WORK_FLOOR: Micros = 500 * MS;

/** A renewal that is slower than the TTL shows only in work that lasts for several TTLs. */
const RENEWAL_TTLS = 4;

/** A module without a driver gets a draft, which becomes part of the lab's source. */
export function ownLab(registry: SystemRegistry, text: string, options: OwnOptions = {}): OwnLab {
  if (text.length > SOURCE_MAX && splitSource(text).driver !== undefined) return tooLongWithDriver(text.length);
  if (!isModule(text) || text.length > SOURCE_MAX)
    return doubtedLab(registry, text, options, () => draftFor(registry, splitSource(text).module, options.imported));
  const drafted = draftFor(registry, text, options.imported, options.only);
  if ("untested" in drafted) return drafted;
  const whole = joinSource({ module: text, driver: drafted.driver });
  const own = doubtedLab(registry, whole, options, () => drafted);
  const length = Math.max(whole.length, drafted.trialLength);
  // The driver's open questions then come from trials that could not run.
  return "untested" in own && length > SOURCE_MAX ? tooLongWithDriver(length) : own;
}

const tooLongWithDriver = (length: number): Untested => ({
  untested: `A program may have ${SOURCE_MAX} characters, including its driver, and this module has ${length} with its driver. Remove the code that the lock does not use.`,
  line: 0,
});

/** Empty unless the text is a module with several functions that each need a driver. */
export function lockFunctionsIn(registry: SystemRegistry, text: string, { imported }: OwnOptions = {}): LockFunction[] {
  if (!isModule(text) || text.length > SOURCE_MAX) return [];
  const drafted = draftFor(registry, text, imported);
  return "untested" in drafted ? [] : drafted.lockFunctions();
}

/** @param drafted the data of the module's draft, which a stored driver does not carry */
function doubtedLab(
  registry: SystemRegistry,
  text: string,
  options: OwnOptions,
  drafted: () => Drafted | Untested,
): OwnLab {
  const { driver } = splitSource(text);
  const measured = measuredLab(registry, text, options);
  if (driver === undefined || !isDraft(driver)) return measured;
  return doubtAbout(registry, driver, measured, drafted) ?? measured;
}

function measuredLab(registry: SystemRegistry, text: string, options: OwnOptions): OwnLab {
  const asked = guestEngineFor(text).read(text);
  if ("untested" in asked) return asked;
  const blank = connectedLab(registry, text);
  if ("untested" in blank) return blank;
  const rules = rulesOf(blank);
  // Two clients show whether the key depends on the client.
  const runs = [0, 1].map((client) => runAlone(registry, blank, client));
  const excused = runs.map((run) => (rules.hasOutlasted?.(blank, run) ? { ...run, failure: undefined } : run));
  const problem = problemIn(registry, blank, excused);
  if (problem !== undefined) return problem;

  const lock = rules.lockAmong(registry, blank, candidatesIn(blank, runs), runs);
  if ("untested" in lock) return lock;
  const { keyed, ttl = blank.params.ttl, ...shown } = lock;
  if (ttl > OWN_TIME_LIMITS.ttl)
    return {
      untested: `The lock's TTL is ${formatValue(ttl, "µs")}, and at most a week can be tested. Check its unit: EX, EXPIRE and etcd's leases take seconds, and PX and PEXPIRE take milliseconds.`,
      line: 0,
    };
  const found = withSource(keyed, shown);
  // A client that never returns is stuck before its next section.
  const rounds = Math.min(...runs.map(({ history, hasEnded }) => history.believed.length + Number(!hasEnded)));
  const work = Math.max(...runs.map(longestBelief));

  const longWork = Math.min(OWN_TIME_LIMITS.work, RENEWAL_TTLS * ttl + work);
  const long = runAlone(registry, withParams(found, { ttl, rounds, work: longWork }), 0);
  const hasFixedWork = longestBelief(long) <= work;
  const renews = rules.renews(found, long, longWork);
  const floor = options.work ?? (asked.workMs === undefined ? WORK_FLOOR : asked.workMs * MS);
  const usualWork = Math.max(floor, Math.min(blank.params.work, Math.ceil(ttl / 2)));
  const measured = { ttl, rounds, beatFirst: renews ? 0 : null, work: hasFixedWork ? work : usualWork };
  const { isTerse: _, ...source } = { ...present(found.source, "a source"), hasFixedWork };
  return { lab: withClients(withParams({ ...found, source }, measured), CONTENDERS) };
}

/** Each key that was written, and then each parent of one. A run file limits the lock's name. */
function candidatesIn(lab: LabConfig, runs: readonly OwnRun[]): LabConfig[] {
  const written = runs.flatMap(({ events }) => events.flatMap((one) => systemOf(lab).keyFactsIn?.(one) ?? []));
  const keys = [...new Set(written.flatMap(({ key }) => key ?? []))];
  const parents = keys.flatMap((key) => (key.includes("/") ? key.slice(0, key.lastIndexOf("/")) : []));
  return [
    ...keys.map((lock) => withSource({ ...lab, lock }, { holder: "key" })),
    ...parents.map((lock) => withSource({ ...lab, lock }, { holder: "prefix" })),
  ].filter(({ lock }) => /^[ -~]{1,100}$/.test(lock));
}

const longestBelief = ({ history }: OwnRun): Micros =>
  Math.max(0, ...history.believed.map(({ from, to }) => (to ?? from) - from));

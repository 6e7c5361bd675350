/** Withholds the verdict on a pasted module when it may come from a guess in the drafted driver. */
import { present } from "../../../base/assert.ts";
import { SECOND } from "../../../base/units.ts";
import { type LabConfig } from "../../../labs/config.ts";
import { formatValue, OWN_TIME_LIMITS } from "../../../labs/time-limits.ts";
import { withParams } from "../../../labs/form.ts";
import { isBesideMistakes, openPointsIn } from "../../../labs/own/draft.ts";
import { joinSource, splitSource } from "../../../labs/own/driver.ts";
import { isHolderShown, type Untested } from "../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { rulesOf } from "./kinds/index.ts";
import { withSource } from "./blank-lab.ts";
import type { Drafted } from "./draft.ts";
import { NEVER_ENTERS } from "./problems.ts";
import { runAlone, shortestTtlIn } from "./runs.ts";

export const HOW_TO_ANSWER = "Correct the driver, or confirm it by deleting its first line.";

function ttlQuestion(registry: SystemRegistry, lab: LabConfig, drafted: () => Drafted | Untested): string | undefined {
  if (!rulesOf(lab).hasTtl) return undefined;
  const { ttl, beatFirst } = lab.params;
  const isUnusual = ttl < 9 * SECOND || ttl > 60 * SECOND;
  if (!isUnusual && beatFirst === null) return undefined;
  const draft = drafted();
  if ("untested" in draft || draft.invented.size === 0) return undefined;
  const { module } = splitSource(present(lab.source, "a source").text);
  const ttlOf = (one: LabConfig): number | undefined => shortestTtlIn(one, runAlone(registry, one, 0));
  const isInvented = (): boolean =>
    !isHolderShown(lab.source) ||
    ttlOf(lab) !== ttlOf(withSource(lab, { text: joinSource({ module, driver: draft.doubled() }) }));
  const question = "Does your application pass these values?";
  if (isUnusual && isInvented())
    return `The driver's values should give a TTL of 10 s, but it is ${formatValue(ttl, "µs")}, so a unit may be wrong. ${question}`;
  if (beatFirst === null) return undefined;
  const { held } = runAlone(registry, withParams(lab, { work: Math.min(3 * ttl, OWN_TIME_LIMITS.work) }), 0).history;
  return held[0]?.ending === "expired"
    ? `With the driver's durations, the lock expires before it is renewed. ${question}`
    : undefined;
}

function questionAbout(
  registry: SystemRegistry,
  lab: LabConfig,
  drafted: () => Drafted | Untested,
): string | undefined {
  const { holder, isIgnored } = present(lab.source, "a source");
  const aboutTtl = holder === "none" ? undefined : ttlQuestion(registry, lab, drafted);
  if (aboutTtl !== undefined) return aboutTtl;
  if (holder === "none" || isIgnored)
    return "A second client enters while the first holds the lock. Does the driver pass the arguments and test the result as your application does?";
  if (holder === "unknown")
    return "The servers do not show who holds the lock, so the driver cannot be validated. Does it take and release the lock as your application does?";
  const isKept = runAlone(registry, lab, 0).history.held.some(({ to }) => to === null);
  return isKept
    ? `The lock ${lab.lock} is still taken after its release. Does the driver release it as your application does?`
    : undefined;
}

/** A run stops at the first obstacle, so the others are read from the driver. */
function refusalOf(driver: string, { untested, line }: Untested): Untested {
  const open = openPointsIn(driver);
  const unknowns = Array.from(driver.matchAll(/\bunknown\('(.*?)'\)/g), ([, what = ""]) => what).filter(
    (what) => !untested.includes(what),
  );
  const sentences = [...open];
  if (!untested.startsWith(NEVER_ENTERS)) sentences.push(untested.replace(/[.?]?$/, "."));
  else if (open.length === 0)
    sentences.push(
      "A client without a rival does not get the lock. Which arguments, settings and test of the result does your application use?",
    );
  if (unknowns.length > 0) sentences.push(`The driver also has no value for ${unknowns.join(", ")}.`);
  return { untested: sentences.join(" "), line, draft: driver };
}

export interface Doubt extends Untested {
  /** Present if a mistake in this lab would be one whatever the answer is. */
  readonly tentative?: LabConfig;
}

/** @param measured the result for the module with this draft */
export function doubtAbout(
  registry: SystemRegistry,
  driver: string,
  measured: { readonly lab: LabConfig } | Untested,
  drafted: () => Drafted | Untested,
): Doubt | undefined {
  if ("untested" in measured) return refusalOf(driver, measured);
  const { lab } = measured;
  const doubtOf = (question: string): Doubt => ({ untested: `${question} ${HOW_TO_ANSWER}`, line: 0, draft: driver });
  const questionFromRun = (): string | undefined =>
    questionAbout(registry, withSource(lab, { isTerse: true }), drafted);

  const open = openPointsIn(driver);
  if (open.length === 0) {
    const question = questionFromRun();
    return question === undefined ? undefined : doubtOf(question);
  }
  // The module can be searched meanwhile, if no open point can cause a mistake and its run raises no other question.
  const canSearch = open.every(isBesideMistakes) && questionFromRun() === undefined;
  const doubt = doubtOf(open.join(" "));
  return canSearch ? { ...doubt, tentative: lab } : doubt;
}

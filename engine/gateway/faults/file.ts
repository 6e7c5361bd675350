/** A faults file: a line says when, a comma, and what. docs/faults.md lists the words. */
import { type Micros, MS } from "../../base/units.ts";
import type { RunConfig } from "../../scenario/config.ts";
import { type Condition, conditionOf } from "./conditions.ts";
import { type Deed, deedOf } from "./deeds.ts";
import { FaultProblem, meaningOf, type Phrases, splitAt, timeOf } from "./phrases.ts";

/** A fault is due when its condition has held for `delay`. */
interface Trigger {
  /** Null: the line before has struck. */
  readonly condition: Condition | null;
  readonly delay: Micros;
  /** Never; when the delay is over once more; or when the condition has ceased and holds anew. */
  readonly again: "never" | "at-once" | "anew";
}

export interface Fault extends Trigger {
  readonly line: number;
  readonly text: string;
  readonly deed: Deed;
}

const LINE_LENGTH_MAX = 1_000;

export function triggerPhrases(members: number): Phrases<Trigger> {
  const by =
    (again: Trigger["again"]) =>
    (fact: string, time = "0s"): Trigger => ({ condition: conditionOf(fact, members), delay: timeOf(time), again });
  return {
    "at TIME": (time) => ({ condition: () => true, delay: timeOf(time), again: "never" }),
    "every TIME": (time) => ({ condition: () => true, delay: timeOf(time, 10 * MS), again: "at-once" }),
    "TIME later": (time) => ({ condition: null, delay: timeOf(time), again: "never" }),
    "when FACT for TIME": by("never"),
    "when FACT": by("never"),
    "while FACT for TIME": by("never"),
    "while FACT": by("never"),
    "whenever FACT for TIME": by("anew"),
    "whenever FACT": by("anew"),
  };
}

/** @throws FaultProblem with the number of the line */
export function readFaults(file: string, config: RunConfig): Fault[] {
  const faults: Fault[] = [];
  for (const [i, written] of file.split("\n").entries()) {
    try {
      if (written.length > LINE_LENGTH_MAX) throw new FaultProblem(`It is longer than ${LINE_LENGTH_MAX} characters.`);
      const [words = ""] = splitAt(String.raw`(?<!\S)#`, written);
      const text = splitAt(String.raw`\s+`, words).join(" ").replace(/\.$/, "");
      if (text !== "") faults.push({ line: i + 1, text, ...faultOf(text, config) });
      if (faults[0]?.condition === null) throw new FaultProblem("No line comes before it.");
    } catch (error) {
      throw error instanceof FaultProblem ? new FaultProblem(`line ${i + 1}: ${error.message}`) : error;
    }
  }
  return faults;
}

function faultOf(text: string, config: RunConfig): Trigger & { readonly deed: Deed } {
  const [when = "", what, more] = splitAt(",", text);
  if (what === undefined || more !== undefined)
    throw new FaultProblem('A line says when, one comma, and what: "at 3s, crash the leader".');
  return { ...meaningOf(when, triggerPhrases(config.members), "moment"), deed: deedOf(what, config) };
}

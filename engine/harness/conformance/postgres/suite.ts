/** The `postgres` conformance suite: replays recordings of real servers on the simulated ones. */
import { isDeepStrictEqual } from "node:util";
import type { Suite } from "../suite.ts";
import { linesOf } from "../trace-lines.ts";
import { Model } from "./model.ts";
import type { Outcome, Setup, Step } from "./trace.ts";

export const postgresSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_, text) => {
    const [setup, ...steps] = linesOf(text) as unknown as [Setup, ...(Step & Outcome)[]];
    const model = new Model(setup);
    const differences = steps.flatMap((step, i) => {
      const difference = differenceOf(step, model.take(step));
      return difference === null ? [] : `line ${i + 1}: ${shownStep(step)}\n${difference}`;
    });
    return Promise.resolve(differences.length === 0 ? null : differences.join("\n"));
  },
};

export function differenceOf(real: Outcome, page: Outcome): string | null {
  const part = (["heard", "sessions"] as const).find((name) => !isDeepStrictEqual(real[name], page[name]));
  return part === undefined ? null : `  real ${JSON.stringify(real[part])}\n  page ${JSON.stringify(page[part])}`;
}

export function shownStep(step: Step): string {
  return "conn" in step ? `${step.conn}> ${step.op === "query" ? step.sql : `(${step.op})`}` : `(${step.op})`;
}

/** The `postgres` conformance suite: replays recordings of real servers on the simulated ones. */
import { isDeepStrictEqual } from "node:util";
import type { Suite } from "../suite.ts";
import { linesOf } from "../trace-lines.ts";
import { SimulatedPostgres } from "./simulated.ts";
import type { PostgresStep, Setup, StepOutcome } from "./trace.ts";

export const postgresSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_, text) => {
    const [setup, ...steps] = linesOf(text) as unknown as [Setup, ...(PostgresStep & StepOutcome)[]];
    const model = new SimulatedPostgres(setup);
    const differences = steps.flatMap((step, i) => {
      const difference = differenceOf(step, model.runStep(step));
      return difference === null ? [] : `line ${i + 1}: ${describeStep(step)}\n${difference}`;
    });
    return Promise.resolve(differences.length === 0 ? null : differences.join("\n"));
  },
};

export function differenceOf(real: StepOutcome, simulated: StepOutcome): string | null {
  const part = (["heard", "sessions"] as const).find((name) => !isDeepStrictEqual(real[name], simulated[name]));
  return part === undefined ? null : `  real ${JSON.stringify(real[part])}\n  sim  ${JSON.stringify(simulated[part])}`;
}

export function describeStep(step: PostgresStep): string {
  return "conn" in step ? `${step.conn}> ${step.op === "query" ? step.sql : `(${step.op})`}` : `(${step.op})`;
}

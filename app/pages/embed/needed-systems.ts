/** Loaded with the engine, because a poster does not need the index of locks. */
import { type Coordinator, type RunSpec, systemOfRun } from "../../../engine/index.ts";

export type Systems = readonly string[] | "all";

/** A call begins with the id of an open run, or with the runs to simulate. Anything else may need any system. */
export function systemsOfCall(name: keyof Coordinator, given: readonly unknown[]): Systems {
  const subject = given[name === "open" ? 1 : 0];
  if (typeof subject !== "object" || subject === null) return [];
  const specs = [subject].flat().map((one: object) => ("spec" in one ? one.spec : one) as RunSpec);
  return specs.every((spec) => "config" in spec) ? specs.map(systemOfRun) : "all";
}

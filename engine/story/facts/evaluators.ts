/** The type of the tables that evaluate story facts. */
import type { Micros } from "../../base/units.ts";
import type { Replay } from "../replay.ts";

/** A table with one evaluator per kind of fact. Each returns whether the fact holds at the given time. */
export type Evaluators<Fact extends { readonly is: string }> = {
  readonly [Is in Fact["is"]]: (fact: Fact & { readonly is: Is }, replay: Replay, at: Micros) => boolean;
};

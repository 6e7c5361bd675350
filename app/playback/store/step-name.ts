/** The dictionary key of a step kind. All `step:LABEL` kinds share one. */
import type { StepKind } from "../../../engine/index.ts";

export function stepKey(kind: StepKind): "event" | "message" | "role" | "lock" | "client" {
  return kind === "event" || kind === "message" || kind === "role" || kind === "lock" ? kind : "client";
}

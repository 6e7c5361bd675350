/** Which sandbox page shows a run. */
import type { RunState } from "./worlds.ts";

export type SandboxKind = "raft" | "etcd" | "labs";

export function subjectOf({ spec: { config } }: RunState): SandboxKind {
  if (config.lab !== undefined) return "labs";
  return (config.system ?? "register") === "register" ? "raft" : "etcd";
}

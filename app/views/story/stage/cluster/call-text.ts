import type { RegisterCall } from "../../../../../engine/index.ts";
import { isStale, type Replay } from "../../../../../engine/api/replay.ts";
import type { CLUSTER_EN } from "./en.ts";

export function answerOf(call: RegisterCall, replay: Replay, strings: typeof CLUSTER_EN): string {
  if (call.does === "write" || call.outcome !== "done") return strings.outcomes[call.outcome];
  return `${call.value === null ? strings.noValue : `“${call.value}”`}${isStale(call, replay) ? ` · ${strings.stale}` : ""}`;
}

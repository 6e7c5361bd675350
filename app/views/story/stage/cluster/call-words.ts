import { type Call, type Film, isStale } from "../../../../../engine/replay.ts";
import type { CLUSTER_EN } from "./en.ts";

export function answerOf(call: Call, film: Film, words: typeof CLUSTER_EN): string {
  if (call.does === "write" || call.outcome !== "done") return words.outcomes[call.outcome];
  return `“${call.value ?? ""}”${isStale(call, film) ? ` · ${words.stale}` : ""}`;
}

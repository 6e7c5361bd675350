import type { PartLabels } from "../../../../engine/api/replay.ts";
import { useReplayPlayback } from "../../../playback/replay/use.ts";

export const useLabels = (): PartLabels => useReplayPlayback().story.script.staging?.labels ?? {};

import type { PartLabels } from "../../../../engine/replay.ts";
import { useReplayPlayback } from "../../../playback/replay/use.ts";

export const useLabels = (): PartLabels => useReplayPlayback().story.script.staging?.labels ?? {};

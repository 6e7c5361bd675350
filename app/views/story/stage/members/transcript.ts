/** The console's lines at one moment of a replay. */
import { type Micros, nameIn } from "../../../../../engine/index.ts";
import { type Replay, storeAt } from "../../../../../engine/api/replay.ts";
import type { TranscriptModel } from "../../../stage/console/model.ts";

const LINES_MAX = 100;

/** Highlights the scene's commands, or else the latest one. */
export function transcriptModel(replay: Replay, at: Micros, sceneStart: Micros): TranscriptModel {
  const all = storeAt(replay, "lines", at);
  const skipped = Math.max(0, all.length - LINES_MAX);
  const lines = all.slice(skipped).map(({ client, terminal, ...line }, i) => ({
    ...line,
    n: skipped + i,
    text: terminal && line.stream !== "typed" ? `${terminal}| ${line.text}` : line.text,
    prompt: terminal ? `${terminal}$ ` : client && `${nameIn(replay.account, client)} › `,
  }));
  const highlightFrom = lines.find((line) => line.stream === "typed" && line.at >= sceneStart)?.n;
  return { lines, highlightFrom, isBusy: lines.at(-1)?.stream.startsWith("std") !== true };
}

/** Builds the view models of the logs and the console from a replay. */
import { type Micros, nameIn } from "../../../../../engine/index.ts";
import {
  commitsDiffer,
  LOG_COLUMNS_MAX,
  logOf,
  type LogTail,
  type Replay,
  serversAt,
  type ShownScene,
  storeAt,
  valueAt,
} from "../../../../../engine/replay.ts";
import type { TranscriptModel } from "../../../stage/console/model.ts";
import { type LogModel, logRow } from "../../../stage/log/model.ts";
import type { StoryStrings } from "../../strings.ts";
import { isEverHighlighted } from "../highlight.ts";

const LOG_COLUMNS_MIN = 4;
const LINES_MAX = 100;

const lastIndexOf = ({ first, cells }: LogTail): number => first + cells.length - 1;

/** A Raft story shows the logs if they are more than the leaders' no-op entries, or if a caption points at them. */
export function showsLogs({ account, cluster }: Replay, scenes: readonly ShownScene[]): boolean {
  return (
    account.requests.length > 0 ||
    cluster.some(([, { conf }]) => conf !== undefined) ||
    isEverHighlighted(scenes, "logs")
  );
}

export function showsConsole({ store }: Replay, scenes: readonly ShownScene[]): boolean {
  return store?.lines.length !== 0 || isEverHighlighted(scenes, "console");
}

/** Values up to this length fit the usual columns. */
export const SHORT_VALUE = 3;
/** In pixels: a character of a value, the rest of its cell, and the column of the servers' names. */
const CELL = { character: 7.6, rest: 22, names: 72 };

/** The length of the longest value that is written in the run, up to the length that a cell makes room for. */
export function valueLength({ account }: Replay): number {
  return Math.min(
    10,
    account.requests.reduce((most, { value }) => Math.max(most, value?.length ?? 0), 1),
  );
}

/** Longer values get fewer columns. */
function columnsMax(replay: Replay, width: number): number {
  const length = valueLength(replay);
  if (length === 1) return LOG_COLUMNS_MAX;
  const fitting = Math.floor((width - CELL.names - CELL.character * length) / (CELL.character * length + CELL.rest));
  return Math.min(
    LOG_COLUMNS_MAX,
    Math.max(length <= SHORT_VALUE ? LOG_COLUMNS_MIN : 2, length <= SHORT_VALUE ? fitting - 1 : fitting),
  );
}

/** @param width the grid's width in pixels, at a 16 px font */
export function logModel(replay: Replay, at: Micros, strings: StoryStrings, width: number): LogModel {
  const finalLengths = replay.servers.map(({ log }) => lastIndexOf(valueAt(log, Number.POSITIVE_INFINITY)));
  const columns = Math.min(columnsMax(replay, width), Math.max(LOG_COLUMNS_MIN, ...finalLengths));
  const isViolation = commitsDiffer(replay, at);
  const servers = serversAt(replay, at);
  const first = Math.max(1, ...servers.map((server) => lastIndexOf(logOf(server, replay, at)) - columns + 1));
  const rows = servers.map((server) => {
    const { first: firstIndex, cells } = logOf(server, replay, at);
    // A small ring has no room for the terms, so they are here too.
    const own = { status: strings.term(server.term), fields: [{ text: server.value ?? "", isViolation }] };
    return logRow(server, { firstIndex, cells }, { first, lang: strings.lang }, { ...own, hasSnapshot: true });
  });
  return { first, columns, namesEveryTerm: true, fields: [strings.applied], rows };
}

/** Highlights the scene's commands, or else the latest one. */
export function transcriptModel(replay: Replay, at: Micros, sceneStart: Micros): TranscriptModel {
  const all = storeAt(replay, "lines", at);
  const skipped = Math.max(0, all.length - LINES_MAX);
  const lines = all.slice(skipped).map(({ client, ...line }, i) => ({
    ...line,
    n: skipped + i,
    prompt: client && `${nameIn(replay.account, client)} › `,
  }));
  const highlightFrom = lines.find((line) => line.stream === "typed" && line.at >= sceneStart)?.n;
  return { lines, highlightFrom, isBusy: lines.at(-1)?.stream.startsWith("std") !== true };
}

/** Builds the view models of the logs and the console from a replay. */
import { type Micros, nameIn } from "../../../../../engine/index.ts";
import {
  commitsDiffer,
  isDetailed,
  lastIndexOf,
  LOG_COLUMNS_MAX,
  logOf,
  progressAt,
  type Replay,
  serversAt,
  type ShownScene,
  storeAt,
} from "../../../../../engine/replay.ts";
import type { TranscriptModel } from "../../../stage/console/model.ts";
import { type LogModel, logRow } from "../../../stage/log/model.ts";
import type { StoryStrings } from "../../../stage/words/strings.ts";
import { isEverHighlighted } from "../highlight.ts";

const LOG_COLUMNS_MIN = 4;
const LINES_MAX = 100;

/** A Raft story shows the logs if they are more than the leaders' no-op entries, or if a caption points at them. */
export function showsLogs({ account, cluster, servers }: Replay, scenes: readonly ShownScene[]): boolean {
  return (
    account.requests.length > 0 ||
    servers.some(({ log }) => log[0]?.[1].cells.some(({ kind }) => kind === "write")) ||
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

/** In pixels: a column of indexes, and the widths from which a grid has room for two, and for their full headings. */
const INDEXES = { column: 48, bothFrom: 380, fullFrom: 520 };

export const hasFullHeadings = (width: number): boolean => width >= INDEXES.fullFrom;

/** matchIndex explains a commit. The paper's figures are also about repairs, which nextIndex explains. */
function indexesShown(replay: Replay, width: number, isPaper: boolean): ("match" | "next")[] {
  if (!isDetailed(replay)) return [];
  if (!isPaper) return ["match"];
  return width >= INDEXES.bothFrom ? ["match", "next"] : ["next"];
}

/** The paper's longest log, with a no-op. */
const PAPER_COLUMNS_MAX = 13;

function columnsOf(replay: Replay, width: number, isPaper: boolean): number {
  const lengths = replay.servers.flatMap(({ log }) =>
    (isPaper ? log : log.slice(-1)).map(([, one]) => lastIndexOf(one)),
  );
  const room = isDetailed(replay) ? width - INDEXES.column : width;
  return Math.min(isPaper ? PAPER_COLUMNS_MAX : columnsMax(replay, room), Math.max(LOG_COLUMNS_MIN, ...lengths));
}

/**
 * @param width the grid's width in pixels, at a 16 px font
 * @param paperNames see `Staging`
 */
export function logModel(
  replay: Replay,
  at: Micros,
  strings: StoryStrings,
  width: number,
  paperNames?: readonly string[],
): LogModel {
  const isPaper = paperNames !== undefined;
  const columns = columnsOf(replay, width, isPaper);
  const isViolation = commitsDiffer(replay, at);
  const servers = serversAt(replay, at);
  const first = Math.max(1, ...servers.map((server) => lastIndexOf(logOf(server, replay, at)) - columns + 1));
  const indexes = indexesShown(replay, width, isPaper);
  const rows = servers.map((server) => {
    const { first: firstIndex, cells } = logOf(server, replay, at);
    const progress = progressAt(server.id, replay, at);
    const fields = [
      ...indexes.map((name) => ({ text: String(progress?.[name] ?? "–") })),
      ...(isPaper ? [] : [{ text: server.value ?? "", isViolation }]),
    ];
    // A small ring has no room for the terms, so they are here too.
    const status = paperNames?.[server.place] ?? strings.term(server.term);
    return logRow(server, { firstIndex, cells }, { first, lang: strings.lang }, { status, fields, hasSnapshot: true });
  });
  const headings = indexes.map((name) => (hasFullHeadings(width) ? `${name}Index` : name));
  const fields = isPaper ? headings : [...headings, strings.applied];
  return { first, columns, namesEveryTerm: true, showsOnlyTerms: isPaper, fields, rows };
}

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

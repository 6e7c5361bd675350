/** The indexes that a live log shows, and the cursor that the pointer and the arrow keys move through it. */
import { type ComponentProps, type KeyboardEvent, useState } from "react";
import type { ProcessId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Range } from "../../../shared/ui/field.tsx";
import { commandFor, targetIn } from "../../stage/faults.ts";
import type { LogCursor } from "../../stage/log/model.ts";
import { ENTRY_MESSAGES } from "./entry-messages.ts";

const FAR = Number.POSITIVE_INFINITY;
const MOVES: Readonly<Record<string, readonly [rows: number, indexes: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -FAR],
  End: [0, FAR],
};

const within = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

interface LogWindow {
  readonly first: number;
  /** The end of the longest log. */
  readonly last: number;
  /** For the button in the row of a crashed member. */
  readonly restart: (id: ProcessId) => void;
  readonly cursor: LogCursor | null;
  /** The cursor, if the member's log reaches that far. */
  readonly entry: LogCursor | null;
  readonly setCursor: (cursor: LogCursor | null) => void;
  /** No native element lets arrow keys move through a log of any length, so the grid's parent takes the focus. */
  readonly gridProps: ComponentProps<"div">;
  /** Null while the whole log fits. */
  readonly range: ComponentProps<typeof Range> | null;
}

/**
 * @param shown the number of indexes in the window
 * @param onChoose called for a click or Enter on an entry
 * @param wanted an index that the window moves to at first, and whenever it changes
 * @param length the end of the axis, if the caller knows by itself which places have entries
 */
export function useLogWindow(
  view: Mirror,
  shown: number,
  onChoose: (entry: LogCursor, byTouch: boolean) => void,
  wanted = FAR,
  length?: number,
): LogWindow {
  const messages = useMessages(ENTRY_MESSAGES);
  const player = usePlayer();
  const [cursor, setCursor] = useState<LogCursor | null>(null);
  const [upTo, setUpTo] = useState(FAR);
  const [lastWanted, setLastWanted] = useState(FAR);
  const ids = view.memberIds;
  const last = length ?? Math.max(0, ...ids.map((id) => view.members.get(id)?.lastIndex ?? 0));
  const end = Math.max(shown, Math.min(last, upTo));
  const first = end - shown + 1;
  const restart = (process: ProcessId): void => {
    // The Restart button is about to disappear, so its focus moves to the grid.
    document.activeElement?.closest<HTMLElement>("[role=application]")?.focus({ preventScroll: true });
    const command = commandFor(targetIn(view, process), "restart");
    if (command !== null) void player.dispatch(command);
  };
  const entry =
    cursor !== null && cursor.index <= (length ?? view.members.get(cursor.id)?.lastIndex ?? 0) ? cursor : null;

  /** At the end of the log, the window follows new entries. */
  const show = (index: number): void => setUpTo(index >= last ? FAR : index);
  const onKeyDown = (event: KeyboardEvent): void => {
    // A row's button handles its own keys.
    if (event.target !== event.currentTarget) return;
    if (event.key === "Enter" && entry !== null) return onChoose(entry, false);
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const id = ids[cursor === null ? 0 : within(ids.indexOf(cursor.id) + move[0], 0, ids.length - 1)];
    const index = within((cursor?.index ?? Math.min(end, last)) + move[1], 1, last);
    if (id !== undefined) setCursor({ id, index });
    show(within(end, index, index + shown - 1));
  };

  if (wanted !== lastWanted) {
    setLastWanted(wanted);
    show(within(end, wanted, wanted + shown - 1));
  }

  const gridProps: LogWindow["gridProps"] = {
    role: "application",
    tabIndex: 0,
    "aria-label": messages.logCanvas,
    onKeyDown,
    onPointerUp: ({ pointerType, button }) => button === 0 && entry && onChoose(entry, pointerType !== "mouse"),
  };
  const label = messages.logWindow;
  const range = { label, min: shown, max: last, step: 1, value: end, valueText: `${first}–${end}`, onChange: show };
  return { first, last, restart, cursor, entry, setCursor, gridProps, range: last > shown ? range : null };
}

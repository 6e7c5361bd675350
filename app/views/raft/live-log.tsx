/** The log grid of a live run. It shows a window of the indexes, and describes the entry under the cursor. */
import { type KeyboardEvent, use, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { leaderId } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Range } from "../../shared/ui/field.tsx";
import { usePalette } from "../../shared/ui/palette.ts";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { InvariantStatus } from "../panels/invariant-status.tsx";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import { LogGrid, LogLegend } from "../stage/log/log-grid.tsx";
import type { LogCursor } from "../stage/log/model.ts";
import { useAskWhy, WhyButton } from "../why-button/why-button.tsx";
import { describeEntry, describeUncommitted } from "./log-entries.ts";
import { logRows } from "./log-model.ts";
import { LogTable } from "./log-table.tsx";
import css from "./log.module.css";
import { RAFT_MESSAGES } from "./messages.ts";

const FAR = Number.POSITIVE_INFINITY;
const MOVES: Readonly<Record<string, readonly [rows: number, indexes: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -FAR],
  End: [0, FAR],
};
/** With more members than this, rows may shrink to one line. */
const ROOMY_MAX = 6;
/** In pixels at a 16 px root font. */
const NARROW_BELOW = 480;
/** With at least this many columns, the last ones stay free for the rows' notes. */
const SPARE_FROM = 5;

const within = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));
const flag = (on: boolean): "" | undefined => (on ? "" : undefined);

/** The number of indexes that fit a width in pixels at a 16 px root font. etcd's requests need wider cells. */
function columnsFor(width: number, isEtcd: boolean): number {
  const [fixed, cell] = width < NARROW_BELOW ? [176, 46] : [280, 60];
  return Math.max(2, Math.floor((width - fixed) / (isEtcd ? 110 : cell)));
}

export function LiveLog() {
  const language = useLanguage();
  const { text } = language;
  const messages = useMessages(RAFT_MESSAGES);
  const showPanel = use(ShowPanel);
  const player = usePlayer();
  const askWhy = useAskWhy();
  const view = useThrottledView();
  const { scale } = usePalette();
  const [box, size] = useSize();
  const [cursor, setCursor] = useState<LogCursor | null>(null);
  const [upTo, setUpTo] = useState(FAR);
  const ids = view.memberIds;
  const leader = leaderId(view);
  const width = (size?.width ?? 800) / scale;
  const isNarrow = width < NARROW_BELOW;
  const isDense = ids.length > ROOMY_MAX;
  const columns = columnsFor(width, view.etcd !== null);
  // A note in a one-line row needs two short columns.
  const shown = columns < SPARE_FROM ? columns : columns - (isDense && view.etcd === null ? 2 : 1);
  const last = Math.max(0, ...ids.map((id) => view.members.get(id)?.lastIndex ?? 0));
  const end = Math.max(shown, Math.min(last, upTo));
  const first = end - shown + 1;
  const indexes = Array.from({ length: columns }, (_, i) => first + i);
  const rows = logRows(view, language, first, (process) => {
    // The Restart button is about to disappear, so its focus moves to the grid.
    document.activeElement?.closest<HTMLElement>("[role=application]")?.focus({ preventScroll: true });
    void player.dispatch({ type: "restart", process });
  });
  const fields = isNarrow ? ["match", "next"] : ["matchIndex", "nextIndex"];
  const isEntry = cursor !== null && cursor.index <= (view.members.get(cursor.id)?.lastIndex ?? 0);
  const question = isEntry ? ({ about: "entry", ...cursor } as const) : null;

  /** At the end of the log, the window follows new entries. */
  const show = (index: number): void => setUpTo(index >= last ? FAR : index);
  const onKeyDown = (event: KeyboardEvent): void => {
    // A row's button handles its own keys.
    if (event.target !== event.currentTarget) return;
    if (event.key === "Enter" && question !== null) return askWhy(question);
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const id = ids[cursor === null ? 0 : within(ids.indexOf(cursor.id) + move[0], 0, ids.length - 1)];
    const index = within((cursor?.index ?? Math.min(end, last)) + move[1], 1, last);
    if (id !== undefined) setCursor({ id, index });
    show(within(end, index, index + shown - 1));
  };

  return (
    <div className={css["log"]} onPointerLeave={({ pointerType }) => pointerType === "mouse" && setCursor(null)}>
      {/* No native element lets arrow keys move through a log of any length, so this one takes the focus. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <div
        ref={box}
        className={css["grid"]}
        data-dense={flag(isDense)}
        data-requests={flag(view.etcd !== null)}
        data-narrow={flag(isNarrow)}
        role="application"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-label={text("log.canvas")}
        onKeyDown={onKeyDown}
        onPointerUp={({ pointerType, button }) =>
          pointerType === "mouse" && button === 0 && question && askWhy(question)
        }
      >
        <p className={css["seenBy"]}>{leader === null ? messages.noLeader : messages.seenBy(leader)}</p>
        <LogGrid label={messages.log} model={{ first, columns, fields, rows }} cursor={cursor} onPoint={setCursor} />
      </div>
      <div className={css["status"]}>
        <p aria-live={cursor === null ? "off" : "polite"}>
          {cursor !== null
            ? describeEntry(language, view, cursor.id, cursor.index)
            : last === 0
              ? text("log.empty")
              : describeUncommitted(language, view, indexes)}{" "}
          {question === null ? null : <WhyButton question={question} />}
        </p>
        {last > shown ? (
          <Range
            label={text("log.window")}
            min={shown}
            max={last}
            step={1}
            value={end}
            valueText={`${first}–${end}`}
            onChange={show}
          />
        ) : null}
        <LogTable />
      </div>
      <LogLegend>
        <Button look="quiet" onClick={() => showPanel("rules")}>
          <InvariantStatus />
        </Button>
      </LogLegend>
    </div>
  );
}

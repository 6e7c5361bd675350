/** All members' logs on one index axis. Only the indexes that fit the width are rendered. */
import { type KeyboardEvent, use, useState } from "react";
import { isDown, type MemberView, type ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { cellAt, entryLabel } from "../../playback/store/entries.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { confOf, leaderId, placeIn } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Range } from "../../shared/ui/field.tsx";
import { usePalette } from "../../shared/ui/palette.ts";
import { ShowPanel } from "../../shared/ui/show-panel.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { roleLabel } from "../cluster/labels.ts";
import { InvariantStatus } from "../panels/invariant-status.tsx";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import { useAskWhy, WhyButton } from "../why-button/why-button.tsx";
import { describeEntry, describeUncommitted, isCutShort } from "./log-entries.ts";
import { LogTable } from "./log-table.tsx";
import css from "./log.module.css";
import { RAFT_MESSAGES } from "./messages.ts";

interface Cursor {
  readonly id: ProcessId;
  readonly index: number;
}

const FAR = Number.POSITIVE_INFINITY;
const MOVES: Readonly<Record<string, readonly [rows: number, indexes: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -FAR],
  End: [0, FAR],
};
/** With more members than this, each row is one line high. */
const ROOMY_MAX = 6;

const within = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));
const flag = (on: boolean): "" | undefined => (on ? "" : undefined);

/** The number of indexes that fit a width in pixels at a 16 px root font. etcd's requests need wider cells. */
function columnsFor(width: number, isEtcd: boolean): number {
  return Math.max(2, Math.floor((width - (width < 480 ? 170 : 270)) / (isEtcd ? 110 : width < 480 ? 52 : 62)));
}

export function LogGrid() {
  const language = useLanguage();
  const { text } = language;
  const messages = useMessages(RAFT_MESSAGES);
  const showPanel = use(ShowPanel);
  const askWhy = useAskWhy();
  const view = useThrottledView();
  const { scale } = usePalette();
  const [box, size] = useSize();
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [upTo, setUpTo] = useState(FAR);
  const ids = view.memberIds;
  const members = ids.flatMap((id) => view.members.get(id) ?? []);
  const leader = members.find(({ id }) => id === leaderId(view));
  const width = (size?.width ?? 800) / scale;
  const columns = columnsFor(width, view.etcd !== null);
  const last = Math.max(0, ...members.map(({ lastIndex }) => lastIndex));
  const end = Math.max(columns, Math.min(last, upTo));
  const indexes = Array.from({ length: columns }, (_, i) => end - columns + 1 + i);
  const isEntry = cursor !== null && cursor.index <= (view.members.get(cursor.id)?.lastIndex ?? 0);
  const question = isEntry ? ({ about: "entry", ...cursor } as const) : null;

  /** At the end of the log, the window follows new entries. */
  const show = (index: number): void => setUpTo(index >= last ? FAR : index);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && question !== null) return askWhy(question);
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const id = ids[cursor === null ? 0 : within(ids.indexOf(cursor.id) + move[0], 0, ids.length - 1)];
    const index = within((cursor?.index ?? Math.min(end, last)) + move[1], 1, last);
    if (id !== undefined) setCursor({ id, index });
    show(within(end, index, index + columns - 1));
  };

  return (
    <div className={css["log"]} onPointerLeave={({ pointerType }) => pointerType === "mouse" && setCursor(null)}>
      {/* No native element lets arrow keys move through a log of any length, so this one takes the focus. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <div
        ref={box}
        className={css["grid"]}
        style={{ "--columns": columns }}
        data-dense={flag(ids.length > ROOMY_MAX)}
        data-requests={flag(view.etcd !== null)}
        data-narrow={flag(width < 480)}
        role="application"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-label={text("log.canvas")}
        onKeyDown={onKeyDown}
        onPointerUp={({ pointerType, button }) =>
          pointerType === "mouse" && button === 0 && question && askWhy(question)
        }
      >
        <p className={css["seenBy"]}>{leader === undefined ? messages.noLeader : messages.seenBy(leader.id)}</p>
        <div className={css["axis"]}>
          <span>{messages.index}</span>
          {indexes.map((index) => (
            <b key={index}>{index}</b>
          ))}
          <span>{width < 480 ? "match" : "matchIndex"}</span>
          <span>{width < 480 ? "next" : "nextIndex"}</span>
        </div>
        {members.map((member) => (
          <Row key={member.id} {...{ member, leader, view, indexes, cursor }} onPoint={setCursor} />
        ))}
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
        {last > columns ? (
          <Range
            label={text("log.window")}
            min={columns}
            max={last}
            step={1}
            value={end}
            valueText={`${end - columns + 1}–${end}`}
            onChange={show}
          />
        ) : null}
        <LogTable />
      </div>
      <div className={css["legend"]}>
        <span data-key="commit">commitIndex</span>
        <span data-key="open">{messages.uncommitted}</span>
        <span>{messages.noOp}</span>
        <Button look="quiet" onClick={() => showPanel("rules")}>
          <InvariantStatus />
        </Button>
      </div>
    </div>
  );
}

interface RowProps {
  readonly member: MemberView;
  readonly leader: MemberView | undefined;
  readonly view: Mirror;
  readonly indexes: readonly number[];
  readonly cursor: Cursor | null;
  readonly onPoint: (cursor: Cursor) => void;
}

function Row({ member, leader, view, indexes, cursor, onPoint }: RowProps) {
  const language = useLanguage();
  const { text } = language;
  const messages = useMessages(RAFT_MESSAGES);
  const { id, liveness, role, commit, lastIndex } = member;
  const log = view.logs.get(id);
  const [first = 1] = indexes;
  const progress = leader?.id === id ? undefined : leader?.progress?.[id];
  const isUp = !isDown(liveness);
  const isBehind = first > 1 && lastIndex < first;
  return (
    <div className={css["row"]} data-row={id} data-role={isUp ? role : "down"}>
      <span className={css["name"]}>
        <b>{id}</b>{" "}
        <span>
          {liveness === "running" ? roleLabel(language, role, placeIn(confOf(view), id)) : text(`liveness.${liveness}`)}
        </span>
      </span>
      {isBehind ? <span className={css["behind"]}>← {messages.behind(lastIndex)}</span> : null}
      {(isBehind ? [] : indexes).map((index) => {
        const cell = cellAt(log, index);
        const isGone = log !== undefined && index < log.firstIndex;
        const startsTerm = cell !== undefined && (index === first || cellAt(log, index - 1)?.term !== cell.term);
        const point = (): void => onPoint({ id, index });
        return (
          <span
            key={index}
            className={css["cell"]}
            data-is={cell ? (index <= commit ? "committed" : "open") : isGone ? "gone" : "none"}
            data-kind={cell?.kind}
            data-commit={
              isUp && index === commit
                ? "after"
                : isUp && index === first && commit === first - 1
                  ? "before"
                  : undefined
            }
            data-pointed={flag(cursor?.id === id && cursor.index === index)}
            data-term=""
            style={{ "--term": cell?.term ?? 0 }}
            onPointerEnter={point}
            onPointerDown={point}
          >
            {startsTerm ? <b>{text("member.term", { term: cell.term })}</b> : null}
            {cell ? <span>{entryLabel(cell, text("entry.leads"))}</span> : null}
            {isGone ? <span>{isCutShort(log) ? "…" : text("flight.snapshot")}</span> : null}
          </span>
        );
      })}
      <span data-progress="match">{progress?.match ?? "–"}</span>
      <span data-progress="next">{progress?.next ?? "–"}</span>
    </div>
  );
}

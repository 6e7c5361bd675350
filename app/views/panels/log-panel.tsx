/** The Log panel, which shows all members' logs side by side. Only a few rows are rendered at a time. */
import { Fragment, type KeyboardEvent, type PointerEvent, useState } from "react";
import { isDown, type ProcessId } from "../../../engine/index.ts";
import "../../shared/ui/css.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { sidesOf } from "../../playback/store/sides.ts";
import { Range } from "../../shared/ui/field.tsx";
import type { Mirror } from "../../playback/store/mirror.ts";
import { useView } from "../../playback/live/use.ts";
import { useAskWhy, WhyButton } from "../why-button/why-button.tsx";
import { describeEntry, describeUncommitted, type LogBox, rowOf } from "./log-rows.ts";
import grid from "./log.module.css";
import css from "./panels.module.css";
import { useThrottledView } from "./use-throttled-view.ts";

interface Cursor {
  readonly column: number;
  readonly index: number;
}

const ROWS = 7;
const FAR = Number.POSITIVE_INFINITY;
const MOVES: Readonly<Record<string, readonly [columns: number, rows: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
  Home: [0, -FAR],
  End: [0, FAR],
};

const within = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));
const flag = (on: boolean): "" | undefined => (on ? "" : undefined);

export default function LogPanel() {
  const language = useLanguage();
  const { text } = language;
  const view = useThrottledView();
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [upTo, setUpTo] = useState(FAR);
  const [figures, setFigures] = useState(false);
  const sides = sidesOf(view);
  const ids = sides.length === 0 ? view.memberIds : sides.flat();
  const last = Math.max(0, ...Array.from(view.members.values(), ({ lastIndex }) => lastIndex));
  const end = Math.min(last, upTo);
  const first = Math.max(1, end - ROWS + 1);
  const rows = Array.from({ length: end - first + 1 }, (_, i) => rowOf(language, view, ids, first + i));
  const pointed = ids[cursor?.column ?? -1];
  const askWhy = useAskWhy();
  const isEntry =
    cursor !== null && pointed !== undefined && cursor.index <= (view.members.get(pointed)?.lastIndex ?? 0);
  const question = isEntry ? ({ about: "entry", id: pointed, index: cursor.index } as const) : null;

  /** At the end of the log, the view follows new entries. */
  const show = (index: number): void => setUpTo(index >= last ? FAR : index);
  const apart = (id: string) => flag(sides.slice(1).some(([head]) => head === id));
  const covers = ({ id, span }: LogBox, column: number): boolean =>
    ids.indexOf(id) <= column && column < ids.indexOf(id) + span;
  const point =
    ({ id, span }: LogBox, index: number) =>
    (event: PointerEvent<HTMLElement>) => {
      const across = Math.floor((event.nativeEvent.offsetX / event.currentTarget.offsetWidth) * span);
      setCursor({ column: ids.indexOf(id) + within(across, 0, span - 1), index });
    };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && question !== null) return askWhy(question);
    const move = MOVES[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const index = within((cursor?.index ?? end + 1) + move[1], 1, last);
    setCursor({ column: within((cursor?.column ?? -1) + move[0], 0, ids.length - 1), index });
    show(within(end, index, index + ROWS - 1));
  };

  return (
    <div className={css["pad"]} onPointerLeave={({ pointerType }) => pointerType === "mouse" && setCursor(null)}>
      {/* No native element lets arrow keys move through a log of any length, so this one takes the focus. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <div
        className={grid["logs"]}
        style={{ "--members": ids.length }}
        role="application"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        aria-label={text("log.canvas")}
        onKeyDown={onKeyDown}
        onPointerUp={({ pointerType, button }) =>
          pointerType === "mouse" && button === 0 && question && askWhy(question)
        }
      >
        <span />
        {ids.map((id) => (
          <b key={id} data-apart={apart(id)} data-down={flag(isDown(view.members.get(id)?.liveness))}>
            {id}
          </b>
        ))}
        {rows.map((row, i) => (
          <Fragment key={first + i}>
            <small>{first + i}</small>
            {row.map((box) => (
              <span
                key={box.id}
                className={grid["box"]}
                data-is={box.is}
                data-term=""
                data-apart={apart(box.id)}
                data-pointed={flag(cursor?.index === first + i && covers(box, cursor.column))}
                style={{ "--term": box.term, gridColumn: `span ${box.span}` }}
                onPointerMove={point(box, first + i)}
                onPointerDown={point(box, first + i)}
              >
                {box.words}
              </span>
            ))}
          </Fragment>
        ))}
      </div>
      <p className={css["entry"]} aria-live={cursor === null ? "off" : "polite"}>
        {cursor === null || pointed === undefined
          ? (describeUncommitted(language, rows) ?? text(last === 0 ? "log.empty" : "log.hint"))
          : describeEntry(language, view, pointed, cursor.index)}
        {question === null ? null : <WhyButton question={question} />}
      </p>
      {last > ROWS ? (
        <Range
          label={text("log.window")}
          min={ROWS}
          max={last}
          step={1}
          value={end}
          valueText={`${first}–${end}`}
          onChange={show}
        />
      ) : null}
      <details className={css["figures"]} onToggle={(event) => setFigures(event.currentTarget.open)}>
        <summary>{text("log.table")}</summary>
        {figures ? <LogTable members={view.memberIds} /> : null}
      </details>
    </div>
  );
}

/** Each member's log indexes, as an accessible table. */
function LogTable({ members }: { readonly members: readonly ProcessId[] }) {
  const { text } = useLanguage();
  const compacted = useView(anyCompacted);
  return (
    <table className={css["table"]}>
      <caption className="sr-only">{text("log.table")}</caption>
      <thead>
        <tr>
          <th scope="col">{text("log.column.member")}</th>
          {compacted ? <th scope="col">{text("log.column.snapshot")}</th> : null}
          <th scope="col">{text("log.column.last")}</th>
          <th scope="col">{text("log.column.durable")}</th>
          <th scope="col">{text("log.column.commit")}</th>
          <th scope="col">{text("log.column.applied")}</th>
          <th scope="col">{text("log.column.value")}</th>
        </tr>
      </thead>
      <tbody>
        {members.map((id) => (
          <LogRow key={id} id={id} compacted={compacted} />
        ))}
      </tbody>
    </table>
  );
}

const anyCompacted = (view: Mirror): boolean => {
  for (const { firstIndex } of view.logs.values()) if (firstIndex > 1) return true;
  return false;
};

function LogRow({ id, compacted }: { readonly id: ProcessId; readonly compacted: boolean }) {
  const { text } = useLanguage();
  const member = useView((view) => view.members.get(id) ?? null);
  const lastTerm = useView((view) => view.logs.get(id)?.cells.at(-1)?.term ?? 0);
  const before = useView((view) => (view.logs.get(id)?.firstIndex ?? 1) - 1);
  if (member === null) return null;
  return (
    <tr>
      <th scope="row">{id}</th>
      {compacted ? <td>{before === 0 ? "–" : text("log.up-to", { index: before })}</td> : null}
      <td>
        {member.lastIndex}
        {lastTerm > 0 ? <small> {text("member.term", { term: lastTerm })}</small> : null}
      </td>
      <td>{member.durable}</td>
      <td>{member.commit}</td>
      <td>{member.applied}</td>
      <td className={css["valueCell"]}>{member.value ?? "–"}</td>
    </tr>
  );
}

/** One member's store as a list. Only the rows in sight have elements, so thousands of keys scroll. */
import { type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { STACK_MESSAGES } from "../messages.ts";
import type { PictureProps } from "../picture/controls.ts";
import { clamp } from "../picture/geometry.ts";
import { Glyph } from "../picture/glyph.tsx";
import { LeaseBar } from "../picture/lease-bar.tsx";
import { PICTURE_MESSAGES } from "../picture/messages.ts";
import shared from "../picture/picture.module.css";
import { boxAt } from "../picture/routes.ts";
import { boxStyle, flag, rem } from "../picture/style.ts";
import { fit } from "../picture/text-fit.ts";
import css from "./key-list.module.css";
import { TERMINAL_MESSAGES } from "./messages.ts";
import {
  type Columns,
  columnsOf,
  type KeyList,
  ROW_HEIGHT,
  ROW_INSET,
  type RowFace,
  rowFace,
  rowGlyph,
} from "./rows.ts";

/** This many rows beyond each edge have elements, so that the keyboard can reach them. */
const OVERSCAN = 4;
/** Of 13 px monospace text. */
const CHARACTER_WIDTH = 7.9;

interface Props extends PictureProps {
  readonly list: KeyList;
  /** Follows the heading. */
  readonly tools?: ReactNode;
  /** Stands above the rows. */
  readonly notice?: ReactNode;
  /** Takes the place of the rows. */
  readonly instead?: ReactNode;
  readonly onWhole?: (row: RowFace, event: MouseEvent<HTMLElement>) => void;
}

export function StoreList(props: Props) {
  const { scene, controls, tools, notice, instead } = props;
  const { layout, language, model, view } = scene;
  const messages = PICTURE_MESSAGES[language.lang];
  const stack = STACK_MESSAGES[language.lang];
  const { revision } = model.store.etcd;
  const behind = (view.etcd?.revision ?? revision) - revision;
  const remark = behind > 0 ? stack.behind(behind) : messages.everyServer;
  const wordings = [stack.revision(revision), messages.shortRevision(revision)];
  const room = layout.heads.store.width - (tools ? 290 : 100);
  const status = fit([...wordings.map((one) => `${one} · ${remark}`), ...wordings], { size: 14 }, room);
  return (
    <section aria-label={stack.store} data-panel="keys">
      <div className={shared["head"]} style={boxStyle(layout.heads.store)}>
        <b>{messages.storeOf(model.store.member ?? "")}</b> {tools}
        <span className={css["status"]} data-behind={flag(behind > 0)}>
          {controls ? controls.storeHead(status) : status}
        </span>
      </div>
      <div className={css["box"]} style={boxStyle(boxAt(layout.keys, 0))}>
        {notice}
        {instead ?? <Rows {...props} />}
      </div>
    </section>
  );
}

function Rows(props: Props) {
  const { scene, list } = props;
  const { rows, sought } = list;
  const box = boxAt(scene.layout.keys, 0);
  const scroller = useRef<HTMLDivElement>(null);
  // The part of the list that is above the box. It does not depend on the page's font size.
  const [scrolled, setScrolled] = useState(0);
  const noteScroll = ({ scrollTop, scrollHeight }: HTMLElement): void =>
    setScrolled(Math.floor((scrollTop / scrollHeight) * rows.length) || 0);
  const revealed = useRef("");
  useLayoutEffect(() => {
    const element = scroller.current;
    const occasion = `${sought?.reason} ${sought?.index} ${box.height}`;
    // Between two occasions, the user scrolls freely.
    const isNew = occasion !== revealed.current;
    revealed.current = occasion;
    if (element === null || sought === null || !isNew) return;
    const row = (element.firstElementChild?.clientHeight ?? 0) / rows.length;
    element.scrollTop = clamp(element.scrollTop, (sought.index + 1.3) * row - element.clientHeight, sought.index * row);
    noteScroll(element);
  });
  const inSight = Math.ceil(box.height / ROW_HEIGHT);
  const first = clamp(scrolled - OVERSCAN, 0, Math.max(0, rows.length - inSight - OVERSCAN));
  const columns = columnsOf(box.width);
  return (
    <div
      ref={scroller}
      className={css["scroller"]}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard scrolling needs the focus
      tabIndex={rows.length * ROW_HEIGHT > box.height - 8 ? 0 : undefined}
      onScroll={({ currentTarget }) => noteScroll(currentTarget)}
    >
      <ul style={{ height: rem(rows.length * ROW_HEIGHT) }}>
        {rows.slice(first, first + inSight + 2 * OVERSCAN).map((row, i) => (
          <Line
            key={`${row.is} ${row.id}`}
            {...props}
            face={rowFace(row, list, scene)}
            place={first + i}
            columns={columns}
          />
        ))}
      </ul>
      {rows.length === 0 && !props.notice && (
        <p className={css["empty"]}>{TERMINAL_MESSAGES[scene.language.lang].empty}</p>
      )}
    </div>
  );
}

interface LineProps extends Props {
  readonly face: RowFace;
  readonly place: number;
  readonly columns: Columns;
}

function Line({ scene, controls, list, onWhole, face, place, columns }: LineProps) {
  const { is, id, name, value, whole, revision, watchers, lease, label, holds } = face;
  const { language, model, view } = scene;
  const kind = is === "lease" ? "lease" : "key";
  const isMarked = model.marks[kind].has(id);
  const isTitle = is === "queue" || is === "hint";
  const overflows = (text: string, room: number): boolean => text.length * CHARACTER_WIDTH > room - 8;
  const isShortened =
    is === "key" && (overflows(name, columns.key) || overflows(value, columns.value) || whole.length > value.length);
  const cell = (width: number) => ({ width: rem(width) });
  return (
    <li
      className={css["row"]}
      style={{ top: rem(place * ROW_HEIGHT), height: rem(ROW_HEIGHT), "--inset": rem(ROW_INSET.left) }}
      aria-label={label}
      aria-posinset={place + 1}
      aria-setsize={list.rows.length}
      data-row={is}
      data-key={is === "key" ? id : undefined}
      data-holds={flag(holds)}
      data-changed={flag(list.changed.has(id))}
      data-marked={flag(isMarked)}
    >
      <Glyph name={rowGlyph(face)} />
      {isTitle ? (
        <span>{name}</span>
      ) : (
        <>
          <button
            type="button"
            className={css["name"]}
            style={cell(columns.key)}
            title={label}
            disabled={controls === undefined || (is !== "key" && is !== "lease")}
            aria-label={controls && STACK_MESSAGES[language.lang].follow(name)}
            aria-pressed={controls && isMarked}
            onClick={() => controls?.following.toggle(kind, id)}
          >
            <span>{name}</span>
          </button>{" "}
          <samp style={cell(columns.value)}>
            <span title={value}>{value}</span>
            {isShortened && onWhole && (
              <button
                type="button"
                aria-label={TERMINAL_MESSAGES[language.lang].readWhole(name)}
                aria-haspopup="dialog"
                onClick={(event) => onWhole(face, event)}
              >
                <Glyph name="search" />
              </button>
            )}
          </samp>{" "}
          {columns.revision > 0 && (
            <span style={cell(columns.revision)}>
              {revision && PICTURE_MESSAGES[language.lang].shortRevision(revision)}
            </span>
          )}{" "}
          <span className={css["lease"]} style={cell(columns.lease)}>
            {lease && columns.lease > 100 && <LeaseBar face={face} at={view.at} />}
            {lease && <b>{fit(face.left, { size: 13, isBold: true }, columns.lease > 100 ? 70 : columns.lease)}</b>}
          </span>{" "}
          <span className={css["watchers"]} style={cell(columns.watchers)}>
            {watchers && <Glyph name="eye" />} {columns.watchers > 40 && <span>{watchers}</span>}
          </span>
        </>
      )}
    </li>
  );
}

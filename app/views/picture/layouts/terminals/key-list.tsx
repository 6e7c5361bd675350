/** One member's store as a list. Only the rows in sight have elements, so thousands of keys scroll. */
import { type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { STACK_MESSAGES } from "../../model/messages.ts";
import type { PictureProps } from "../../paint/controls.ts";
import { clamp } from "../../marks/geometry.ts";
import { Marks, nameWithText, Reach } from "../../paint/paint.tsx";
import shared from "../../paint/picture.module.css";
import { boxAt } from "../../scene/routes.ts";
import { StoreHeading } from "../../paint/store-heading.tsx";
import { boxStyle, flag, rem } from "../../paint/style.ts";
import css from "./key-list.module.css";
import { listFace, ROW_HEIGHT, type RowFace, rowFace } from "./list-faces.ts";
import { TERMINAL_MESSAGES } from "./messages.ts";
import type { KeyList, RowContent } from "./rows.ts";

/** This many rows beyond each edge have elements, so that the keyboard can reach them. */
const OVERSCAN = 4;

interface Props extends PictureProps {
  readonly list: KeyList;
  /** Follows the heading. */
  readonly tools?: ReactNode;
  /** Stands above the rows. */
  readonly notice?: ReactNode;
  /** Takes the place of the rows. */
  readonly instead?: ReactNode;
  readonly onWhole?: (row: RowContent, event: MouseEvent<HTMLElement>) => void;
}

export function StoreList(props: Props) {
  const { scene, controls, tools, notice, instead } = props;
  const { marks, status, menus, panel } = listFace(scene);
  return (
    <section aria-label={STACK_MESSAGES[scene.language.lang].store} data-panel="keys">
      <StoreHeading {...{ scene, controls, marks, status, menus, tools }} />
      <div className={shared["heading"]}>
        <Marks of={panel.marks} />
      </div>
      <div className={css["box"]} style={boxStyle(panel.box)}>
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
          <Line key={`${row.is} ${row.id}`} {...props} face={rowFace(scene, list, row, first + i)} place={first + i} />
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
}

function Line({ scene, controls, list, onWhole, face, place }: LineProps) {
  const { row, box, marks, name, facts, opener, isMarked, isChanged } = face;
  const { is, id, label, holds } = row;
  const { lang } = scene.language;
  return (
    <li
      className={css["row"]}
      style={{ top: rem(place * ROW_HEIGHT), height: rem(ROW_HEIGHT) }}
      aria-label={label}
      aria-posinset={place + 1}
      aria-setsize={list.rows.length}
      data-row={is}
      data-key={is === "key" ? id : undefined}
      data-holds={flag(holds)}
      data-changed={flag(isChanged)}
      data-marked={flag(isMarked)}
    >
      <Marks of={marks} within={box} />
      {name && (
        <button
          type="button"
          style={boxStyle(name.box, box)}
          title={label}
          disabled={controls === undefined || (is !== "key" && is !== "lease")}
          aria-label={controls && nameWithText(STACK_MESSAGES[lang].follow(row.name), name.marks)}
          aria-pressed={controls && isMarked}
          onClick={() => controls?.following.toggle(is === "lease" ? "lease" : "key", id)}
        >
          <Marks of={name.marks} within={name.box} />
          <Reach box={box} within={name.box} />
        </button>
      )}
      <Marks of={facts.marks} within={box} />
      {opener && onWhole && (
        <button
          type="button"
          style={boxStyle(opener.box, box)}
          aria-label={nameWithText(TERMINAL_MESSAGES[lang].readWhole(row.name), opener.marks)}
          aria-haspopup="dialog"
          onClick={(event) => onWhole(row, event)}
        >
          <Marks of={opener.marks} within={opener.box} />
        </button>
      )}
    </li>
  );
}

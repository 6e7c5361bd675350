/** The members' logs, on one axis of indexes. */
import type { AnimationEventHandler } from "react";
import { cellAt } from "../../../../shared/view/entries.ts";
import { currentStep } from "../chain.ts";
import type { CellFace, LogFace } from "./cell-faces.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import type { Box } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import css from "./logs.module.css";
import type { Count } from "./member-faces.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import { type Flourish, useFlourish, useLeaving } from "./motion.ts";
import shared from "./picture.module.css";
import { boxAt, countOf, laneAt } from "./routes.ts";
import type { Scene } from "./scene.ts";
import { boxStyle, flag, pointStyle, rem, slidingStyle, termStyle } from "./style.ts";
import { fit, sized, widthOf } from "./text-fit.ts";

/** From this height, a lane has room for a term's name on the edge of a cell. */
const TERM_TAG_FROM = 84;
/** The padding of a term's tab inside a cell, and the gap after it. */
const TAB_MARGINS = 9;

const FADE_IN: Flourish = {
  keyframes: [{ opacity: 0 }, { opacity: 1 }],
  options: { duration: 400, easing: "ease-in" },
};

export function Logs(props: PictureProps) {
  const { scene, controls } = props;
  const { layout, logs } = scene;
  const top = laneAt(layout, 0).box.y;
  const area = { x: layout.log.x, y: top, width: layout.width - layout.log.x, height: layout.heads.raft.y - top - 2 };
  return (
    <>
      {controls && (
        <>
          <div {...controls.log.props} className={css["area"]} style={boxStyle(area)} />
          <p className="sr-only" aria-live="polite">
            {controls.log.about}
          </p>
        </>
      )}
      {logs.map((log, lane) => (
        <Log key={log.id} {...props} log={log} lane={lane} />
      ))}
      <Foot {...props} />
    </>
  );
}

interface LogProps extends PictureProps {
  readonly log: LogFace;
  readonly lane: number;
}

function Log(props: LogProps) {
  const { scene, log, lane } = props;
  const { layout, language, view, members } = scene;
  const { id, cells, snapshot, barAt, note, filled } = log;
  const messages = PICTURE_MESSAGES[language.lang];
  const first = boxAt(laneAt(layout, lane).cells, 0);
  const { pitch, columns } = layout.log;
  const gap = pitch - first.width;
  const [overwritten, forget] = useLeaving(cells, ({ index, term }) => {
    const now = view.logs.get(id);
    return index >= (now?.firstIndex ?? 1) && cellAt(now, index)?.term !== term;
  });
  const count = countIn(scene, lane);
  const bar = { x: first.x + (barAt ?? 0) * pitch - gap / 2 - 1.5, y: first.y - 2, width: 3, height: first.height + 4 };
  return (
    <div className={css["log"]} data-log={id} data-down={flag(members[lane]?.look === "down")}>
      {snapshot > 0 && (
        <p className={css["snapshot"]} style={boxStyle({ ...first, width: snapshot * pitch - gap })}>
          {fit(messages.snapshot, { size: 13 }, snapshot * pitch - gap - 4)}
        </p>
      )}
      {note && (
        <p className={css["ends"]} style={boxStyle({ ...first, width: columns * pitch - gap })} title={note}>
          <span>{note}</span>
        </p>
      )}
      <ol aria-label={messages.logOf(id)}>
        {cells.map((cell) => (
          <Cell key={cell.id} {...props} cell={cell} />
        ))}
        {overwritten.map((cell) => (
          <Cell key={cell.id} {...props} cell={cell} onLeft={() => forget(cell)} />
        ))}
      </ol>
      {barAt !== null && <i className={css["bar"]} style={slidingStyle(bar)} />}
      {count && !layout.isPhone && <LaneEnd count={count} box={countOf(layout, lane, filled)} scene={scene} />}
      {count?.tone === "asking" && layout.isPhone && (
        <LaneEnd count={{ ...count, what: [] }} box={countOf(layout, lane, filled)} scene={scene} />
      )}
    </div>
  );
}

/** While something is followed, each lane ends with its store's revision. */
function countIn({ members, view, model, language }: Scene, lane: number): Count | null {
  const { id, count = null, look } = members[lane] ?? {};
  const revision = id && view.etcd?.members.get(id)?.revision;
  if (model.followed === null || revision === undefined || look === "down") return count;
  const { shortRevision, counted } = PICTURE_MESSAGES[language.lang];
  return count ?? { figure: [shortRevision(revision), String(revision)], what: counted.store, tone: "plain" };
}

interface LaneEndProps {
  readonly count: Count;
  readonly box: Box;
  readonly scene: Scene;
}

function LaneEnd({ count: { figure, what, tone }, box, scene: { layout } }: LaneEndProps) {
  const type = { size: box.width > 80 && box.height > 56 ? 19 : 15, isBold: true };
  const text = fit(figure, { size: 14, isBold: true }, box.width - 6);
  return (
    <p className={css["count"]} style={boxStyle(box)} data-tone={tone} data-count="">
      <b style={{ fontSize: rem(sized(text, type, box.width - 10)) }}>{text}</b>{" "}
      {layout.log.hasTwoLines && <span>{fit([...what, ""], { size: 13 }, box.width - 4)}</span>}
    </p>
  );
}

interface CellProps extends LogProps {
  readonly cell: CellFace;
  /** Set for an entry that has been overwritten. */
  readonly onLeft?: AnimationEventHandler;
}

function Cell({ scene, controls, log, lane, cell, onLeft }: CellProps) {
  const { layout, language, first, model } = scene;
  const { id, index, term, namesTerm, isCommitted, glyph, name, outcome, label } = cell;
  const messages = PICTURE_MESSAGES[language.lang];
  const box = boxAt(laneAt(layout, lane).cells, index - first);
  const { hasTwoLines } = layout.log;
  const isLarge = box.height >= 58;
  const hasTag = namesTerm && layout.laneHeight >= TERM_TAG_FROM;
  const nameType = { size: name.length > 2 ? 15 : isLarge ? 22 : hasTwoLines ? 17 : 14, isBold: true };
  const nameWidth = widthOf(name, nameType);
  // Without room above the cell, the term's tab stands inside it, before the name.
  const tabRoom = hasTwoLines ? box.width - nameWidth - 24 : 0;
  const tab = namesTerm && !hasTag ? fit([messages.term(term), String(term)], { size: 13 }, tabRoom) : "";
  const tabWidth = tab === "" ? 0 : widthOf(tab, { size: 13 }) + TAB_MARGINS;
  const verbRoom = hasTwoLines ? box.width - 3 : box.width - nameWidth - tabWidth - 26;
  // The kinds of lease entry are worded alike, so the longest one decides.
  const hasLongVerb = widthOf(messages.verbs.revoke[0] ?? "", { size: 13 }) <= verbRoom;
  const verb = fit(glyph === "lease" && !hasLongVerb ? cell.verb.slice(-1) : cell.verb, { size: 13 }, verbRoom);
  const verbSize = sized(messages.verbs.revoke[hasLongVerb ? 0 : 1] ?? "", { size: isLarge ? 15 : 13 }, verbRoom - 4);
  const nameRoom = box.width - 6 - tabWidth - (hasTwoLines ? 0 : widthOf(verb, { size: 13 }) + 8);
  const hasGlyph = glyph !== null && nameWidth + nameType.size + 2 <= nameRoom;
  // An entry that no token has brought would cover its neighbour, which is still sliding away.
  const body = useFlourish<HTMLDivElement>(null, {
    ...FADE_IN,
    isEntrance: !onLeft && (scene.hops.length === 0 || isCommitted),
  });
  const { cursor } = controls?.log ?? {};
  return (
    <li
      className={css["cell"]}
      style={{ ...slidingStyle(box), ...termStyle(term) }}
      aria-label={label}
      aria-hidden={onLeft && true}
      title={label}
      data-entry={index}
      data-term={term}
      data-committed={flag(isCommitted)}
      data-lines={hasTwoLines ? 2 : 1}
      data-ring={model.marks.entry.has(id) ? "marked" : ringOf(scene, lane, cell)}
      data-cursor={flag(cursor?.id === log.id && cursor.index === index)}
      data-leaving={flag(onLeft !== undefined)}
      onAnimationEnd={onLeft}
      onPointerUp={controls && (({ button }) => button === 0 && controls.following.toggle("entry", id))}
    >
      <div ref={body}>
        {hasTag && <small className={css["tag"]}>{messages.term(term)}</small>}{" "}
        <span style={{ fontSize: rem(sized(verb, { size: verbSize }, verbRoom)) }}>{verb}</span>{" "}
        <b style={{ fontSize: rem(sized(name, nameType, nameRoom)) }}>
          {tab && <small className={css["tab"]}>{tab}</small>} {hasGlyph && <Glyph name={glyph} />}{" "}
          {name && <span>{name}</span>}
        </b>
        {outcome && (
          <i className={css["outcome"]} data-outcome={outcome}>
            <Glyph name={outcome} />
          </i>
        )}
      </div>
    </li>
  );
}

function ringOf({ chain, members }: Scene, lane: number, { id, isCommitted }: CellFace): "stuck" | "cause" | undefined {
  if (members[lane]?.look === "isolated" && !isCommitted) return "stuck";
  if (chain?.entry?.id !== id) return undefined;
  const { state, name } = currentStep(chain) ?? {};
  return (state === "stuck" || state === "failed") && name !== "wakes" ? "stuck" : "cause";
}

/** The row under the lanes: the heading, the indexes, and the key to the commit bar. */
function Foot({ scene, controls }: PictureProps) {
  const { layout, language, first, logs, model, view } = scene;
  const { heads, log, isSide, width } = layout;
  const messages = PICTURE_MESSAGES[language.lang];
  const hasOlder = [...view.members.values()].some(({ lastIndex }) => lastIndex > log.columns);
  const filled = isSide ? Math.max(...logs.map((one) => one.filled)) : 0;
  const keyWidth = widthOf(messages.committed, { size: 13 }) + 8;
  const keyX = width - Math.max(keyWidth, isSide ? laneAt(layout, 0).tail.width + 5 : 0);
  // Where the store stands below, a trail crosses this row on its way to the bay.
  const aboutRoom = (isSide ? log.x - 24 : Math.min(log.x - 24, boxAt(layout.keys, 0).width - 6)) - 50;
  const entries = model.followed === null ? [] : [...(view.etcd?.entries.values() ?? [])];
  return (
    <>
      <p className={shared["head"]} style={boxStyle({ ...heads.raft, width: aboutRoom + 50 })}>
        <b>{messages.raft}</b> <span>{fit(messages.raftAbout, { size: 14 }, aboutRoom)}</span>
      </p>
      {controls && hasOlder && (
        <button
          type="button"
          className={css["older"]}
          style={pointStyle({ x: Math.min(log.x, keyX) - 22, y: heads.raft.y - 2 })}
          aria-label={messages.older}
          aria-haspopup="dialog"
          onClick={(event) => controls.open("log", openingOf(event))}
        >
          <Glyph name="left" />
        </button>
      )}
      {Array.from({ length: filled }, (_, column) => {
        const index = first + column;
        const own = entries.filter((entry) => entry.index === index);
        const revision = own.find((entry) => entry.revision !== null)?.revision ?? null;
        const withRevision =
          revision === null ? [] : [`${index} · ${messages.shortRevision(revision)}`, `${index} · r${revision}`];
        const box = { ...heads.raft, x: log.x + column * log.pitch, width: log.cell.width };
        return (
          <span
            key={index}
            className={css["index"]}
            style={slidingStyle(box)}
            data-marked={flag(own.some(({ id }) => model.marks.entry.has(id)))}
            aria-hidden
          >
            {fit([...withRevision, String(index)], { size: 13, isBold: true }, log.pitch)}
          </span>
        );
      })}
      <span className={css["key"]} style={boxStyle({ ...heads.raft, x: keyX, width: keyWidth })} aria-hidden>
        {messages.committed}
      </span>
    </>
  );
}

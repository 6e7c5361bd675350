/** The members' logs, on one axis of indexes. */
import type { AnimationEventHandler, ReactNode } from "react";
import { STEADY_WRITER } from "../../../../engine/index.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import type { CellFace } from "../faces/cell.ts";
import type { FootFace, LogFace } from "../faces/log.ts";
import css from "./logs.module.css";
import type { Figure } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { type Flourish, useFlourish, useLeaving } from "./motion.ts";
import { Marks } from "./paint.tsx";
import { laneAt } from "../scene/routes.ts";
import type { Scene } from "../scene.ts";
import { boxStyle, flag, slidingStyle, termStyle } from "./style.ts";

const FADE_IN: Flourish = {
  keyframes: [{ opacity: 0 }, { opacity: 1 }],
  options: { duration: 400, easing: "ease-in" },
};

/** The steady writer adds several entries during one slide or fade, so its logs move in steps. */
const isFast = (scene: Scene): boolean | undefined => scene.view.etcd?.connections.has(STEADY_WRITER);

export function Logs(props: PictureProps) {
  const { scene, controls } = props;
  const { layout } = scene;
  const { logs, foot } = scene.faces.raft;
  const top = laneAt(layout, 0).box.y;
  const area = { x: layout.log.x, y: top, width: layout.width - layout.log.x, height: layout.heads.raft.y - top - 2 };
  return (
    <div style={isFast(scene) ? { "--slide": "0s" } : {}}>
      {controls && logs.length > 0 && (
        <>
          <div {...controls.log.props} className={css["area"]} style={boxStyle(area)} />
          <p className="sr-only" aria-live="polite">
            {controls.log.about}
          </p>
        </>
      )}
      {logs.map((log) => (
        <Log key={log.id} {...props} log={log} />
      ))}
      {foot && <Foot {...props} foot={foot} />}
    </div>
  );
}

interface LogProps extends PictureProps {
  readonly log: LogFace;
}

function Log(props: LogProps) {
  const { model } = props.scene;
  const { id, label, summary, marks, cells, commitBar, count, stages, pointers } = props.log;
  const [overwritten, forget] = useLeaving(cells, (cell) => {
    const now = model.lanes.logs(cell.index, 1).find((log) => log.id === id);
    return now?.snapshot === 0 && now.cells[0]?.id !== cell.id;
  });
  return (
    <div className={css["log"]} data-log={id}>
      <Marks of={marks} />
      <ol aria-label={label} aria-description={summary}>
        {cells.map((cell) => (
          <Cell key={cell.id} {...props} cell={cell} />
        ))}
        {overwritten.map((cell) => (
          <Cell key={cell.id} {...props} cell={cell} onLeft={() => forget(cell)} />
        ))}
      </ol>
      {commitBar && (
        <i className={css["sliding"]} style={slidingStyle(commitBar.box)}>
          <Marks of={commitBar.marks} within={commitBar.box} />
        </i>
      )}
      {count && (
        <p className={css["count"]} style={boxStyle(count.box)} data-count="">
          <Marks of={count.marks} within={count.box} />
        </p>
      )}
      {stages.marks.length > 0 && (
        <div className={css["pointers"]} aria-hidden>
          <Marks of={stages.marks} />
        </div>
      )}
      {pointers && (
        <div className={css["pointers"]}>
          <Marks of={pointers.marks} />
        </div>
      )}
    </div>
  );
}

interface CellProps extends LogProps {
  readonly cell: CellFace;
  /** Set for an entry that has been overwritten. */
  readonly onLeft?: AnimationEventHandler;
}

function Cell({ scene, controls, log, cell, onLeft }: CellProps) {
  const { id, index, term, isSolid, outcome, ring, label, box, marks } = cell;
  // An entry that no token has brought would cover its neighbour, which is still sliding away.
  const body = useFlourish<HTMLDivElement>(null, {
    ...FADE_IN,
    isEntrance: !onLeft && !isFast(scene) && (scene.hops.length === 0 || isSolid),
  });
  const { cursor } = controls?.log ?? {};
  return (
    <li
      className={css["sliding"]}
      style={{ ...slidingStyle(box), ...termStyle(term) }}
      aria-label={label}
      aria-hidden={onLeft && true}
      title={label}
      data-entry={index}
      data-term={term}
      data-committed={flag(isSolid)}
      data-ring={ring}
      data-cursor={flag(cursor?.id === log.id && cursor.index === index)}
      data-leaving={flag(onLeft !== undefined)}
      onAnimationEnd={onLeft}
      onPointerUp={controls && (({ button }) => button === 0 && controls.following.toggle("entry", id))}
    >
      <div ref={body} data-outcome={outcome ?? undefined}>
        <Marks of={marks} within={box} />
      </div>
    </li>
  );
}

/** The row under the lanes: the heading, the indexes, and the key to the commit bar. */
function Foot({
  scene,
  controls,
  foot: { marks, turnout, help, older, indexes, legend },
}: PictureProps & { readonly foot: FootFace }) {
  const messages = PICTURE_MESSAGES[scene.language.lang];
  const opener = (what: "legend" | "log", face: Figure | null, label: string): ReactNode =>
    controls &&
    face && (
      <button
        type="button"
        style={boxStyle(face.box)}
        title={label}
        aria-label={label}
        aria-haspopup="dialog"
        onClick={(event) => controls.open(what, openingOf(event))}
      >
        <Marks of={face.marks} within={face.box} />
      </button>
    );
  return (
    <div className={css["foot"]}>
      <Marks of={marks} />
      {turnout && <span className="sr-only">{turnout.label}</span>}
      {opener("legend", help, messages.help)}
      {opener("log", older, messages.older)}
      <div aria-hidden>
        {indexes.map(({ index, box, marks: own }) => (
          <span key={index} className={css["sliding"]} style={slidingStyle(box)}>
            <Marks of={own} within={box} />
          </span>
        ))}
        <Marks of={turnout?.marks ?? []} />
        <Marks of={legend.marks} />
      </div>
    </div>
  );
}

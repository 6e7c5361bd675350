/** The links and wires. A click on one cuts it, and a click on its break reconnects it. Each has a menu. */
import { type MouseEvent, type PointerEvent, use, useRef, useState } from "react";
import { create } from "zustand";
import { moveFocus } from "../../../shared/ui/focus.ts";
import { isMenuKey } from "../../../shared/ui/menu-key.ts";
import { useLongPress } from "../../../shared/ui/use-long-press.ts";
import { type LinkId, openingOf, type PictureProps } from "./controls.ts";
import { breakFace, isCut } from "../faces/link.ts";
import { tonesOf } from "../faces/tones.ts";
import { along, distance, lengthOf, nearestOn, pathData, type Point } from "../marks/geometry.ts";
import type { LinkContent } from "../scene/link-content.ts";
import css from "./links.module.css";
import { cssOf } from "../marks/marks.ts";
import { MotionContext, useLoop } from "./motion.ts";
import { Marks, Stroke } from "./paint.tsx";
import type { Scene } from "../scene.ts";
import { Sheet } from "./sheet.tsx";
import { boxStyle, flag, translation } from "./style.ts";

const TARGET_WIDTH = 24;
const HEARTBEAT_MS = 900;
const HEARTBEAT_FRAMES = 12;

/** The id of the link under the pointer. */
const usePointed = create<string | null>(() => null);

/** The link on which the pointer or a key last went down. */
let pressed: LinkContent | undefined;

/** Opens the menu of the `pressed` link on a right click or a long press, which ends that press. */
function useLinkMenu(controls: PictureProps["controls"]) {
  const open = (currentTarget: Element, detail = 1): void => {
    if (pressed) controls?.open(pressed.id as LinkId, openingOf({ currentTarget, detail }));
    pressed = undefined;
  };
  const { handlers } = useLongPress(open);
  const onContextMenu = (event: MouseEvent): void => {
    event.preventDefault();
    open(event.currentTarget);
  };
  return [controls && { ...handlers, onContextMenu }, open] as const;
}

export function Links({ scene, controls }: PictureProps) {
  const { layout, faces } = scene;
  const all = faces.raft.links.map(({ link }) => link);
  const pointed = usePointed();
  const isMoving = use(MotionContext) !== null;
  const [handlers] = useLinkMenu(controls);
  /** Where several targets overlap, the nearest corner wins. */
  const linkAt = ({ currentTarget, clientX, clientY }: PointerEvent): LinkContent | undefined => {
    const { x, y, width } = currentTarget.getBoundingClientRect();
    const point: Point = { x: ((clientX - x) * layout.width) / width, y: ((clientY - y) * layout.width) / width };
    const near = all.filter(({ path }) => nearestOn(path, point).away <= TARGET_WIDTH / 2 + 1);
    return near.sort((a, b) => distance(a.breakAt, point) - distance(b.breakAt, point))[0];
  };
  const act = (event: PointerEvent): void => {
    const link = event.button === 0 ? pressed && linkAt(event) : undefined;
    if (link !== undefined && (event.pointerType !== "touch" || isCut(link))) controls?.linkAction(link).run();
  };
  return (
    <>
      <Sheet
        room={layout}
        onPointerMove={(event) => event.pointerType !== "touch" && usePointed.setState(linkAt(event)?.id ?? null, true)}
        onPointerLeave={() => usePointed.setState(null, true)}
        onPointerDownCapture={(event) => (pressed = linkAt(event))}
        onPointerUpCapture={act}
        {...handlers}
      >
        {faces.raft.links.map(({ link, marks }) => (
          <g
            key={link.id}
            className={css["link"]}
            data-link={link.id}
            data-look={link.look}
            data-pointed={flag(link.id === pointed)}
          >
            {marks[0] && <Stroke line={marks[0]} />}
            {marks[1] && <Stroke line={marks[1]} />}
            {controls && <path d={pathData(link.path)} className={css["target"]} strokeWidth={TARGET_WIDTH} />}
          </g>
        ))}
      </Sheet>
      <div className={css["signs"]}>
        <Marks of={faces.raft.signs.marks} />
      </div>
      {isMoving &&
        all.map((link) => link.hasHeartbeats && !link.strands && <Heartbeat key={link.id} link={link} scene={scene} />)}
    </>
  );
}

/** A leader sends ten heartbeats a second, so one dot stands for several. */
function Heartbeat({ link: { id, path }, scene }: { readonly link: LinkContent; readonly scene: Scene }) {
  const length = lengthOf(path);
  const keyframes = Array.from({ length: HEARTBEAT_FRAMES + 1 }, (_, i) => ({
    transform: translation(along(path, (length * i) / HEARTBEAT_FRAMES)),
  }));
  const dot = useLoop<HTMLElement>(keyframes, HEARTBEAT_MS);
  const style = { background: cssOf(tonesOf(scene).fill("leading")) };
  return (
    <i
      ref={dot}
      className={css["heartbeat"]}
      style={style}
      data-heartbeat={id}
      data-small={flag(scene.layout.radius < 20)}
    />
  );
}

/** Each link's corner is a button, and all of them share one tab stop. An intact link shows its button only on demand. */
export function Breaks({ scene, controls }: PictureProps) {
  const { links, breaks } = scene.faces.raft;
  const all = links.length === 0 ? [] : [...scene.links, ...scene.wires];
  const pointed = usePointed();
  const [focused, setFocused] = useState<string | null>(null);
  const isTouch = useRef(false);
  const [handlers, open] = useLinkMenu(controls);
  const stop = all.find(({ id }) => id === focused) ?? all[0];
  return (
    <div role="toolbar" aria-label={controls?.linksLabel} className={scene.layout.lines && css["many"]} {...handlers}>
      {all.map((link) => {
        const { id } = link;
        const action = controls?.linkAction(link);
        if (action === undefined && !isCut(link)) return null;
        const { box, marks } = breaks.find((one) => one.link === link) ?? breakFace(scene, link);
        return (
          <button
            key={id}
            type="button"
            className={css["break"]}
            style={boxStyle(box)}
            data-break={id}
            data-cut={flag(isCut(link))}
            data-pointed={flag(id === pointed)}
            data-hint={action?.label}
            aria-label={action?.label}
            aria-hidden={action === undefined || undefined}
            aria-haspopup={controls && "menu"}
            disabled={action === undefined}
            tabIndex={link === stop ? 0 : -1}
            onFocus={() => setFocused(id)}
            onKeyDown={(event) => {
              pressed = link;
              if (!isMenuKey(event)) return moveFocus(event, event.currentTarget.parentElement);
              event.preventDefault();
              open(event.currentTarget, 0);
            }}
            onPointerDown={({ pointerType }) => {
              pressed = link;
              isTouch.current = pointerType === "touch";
            }}
            onClick={({ detail }) => (isCut(link) || detail === 0 || !isTouch.current) && action?.run()}
          >
            <Marks of={marks} within={box} />
          </button>
        );
      })}
    </div>
  );
}

/** The tags of slow disks and bad links. They lie over the messages of a paused run. */
export function Faults({ scene }: PictureProps) {
  const { sites = [], faults } = scene.faces.raft;
  return [...sites, ...faults].map(({ box, marks, label }) => (
    <div key={label || `${box.x} ${box.y}`} className={css["fault"]} style={boxStyle(box)} data-fault-tag="">
      <span className="sr-only">{label}</span>
      <span aria-hidden>
        <Marks of={marks} within={box} />
      </span>
    </div>
  ));
}

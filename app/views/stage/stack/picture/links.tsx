/** The links and wires. A click on one cuts it, and a click on its break reconnects it. */
import { type PointerEvent, use, useRef, useState } from "react";
import { create } from "zustand";
import { moveFocus } from "../../../../shared/ui/focus.ts";
import type { PictureProps } from "./controls.ts";
import { along, distance, headingAt, lengthOf, nearestOn, pathData, type Point } from "./geometry.ts";
import { Glyph } from "./glyph.tsx";
import type { Layout } from "./layout.ts";
import type { LinkFace } from "./link-faces.ts";
import css from "./links.module.css";
import { MotionContext, useLoop } from "./motion.ts";
import { Arrowhead, Sheet } from "./sheet.tsx";
import { flag, pointStyle, translation } from "./style.ts";

const TARGET_WIDTH = 24;
const HEARTBEAT_MS = 900;
const HEARTBEAT_FRAMES = 12;
/** Later looks are drawn over earlier ones. */
const ORDER: readonly LinkFace["look"][] = ["idle", "down", "asks", "wire", "leads", "one-way", "cut", "votes"];

/** The id of the link under the pointer. */
const usePointed = create<string | null>(() => null);

const isCut = ({ look }: LinkFace): boolean => look === "cut" || look === "one-way";

export function Links({ scene, controls }: PictureProps) {
  const { layout, links, wires, view } = scene;
  const all = [...links, ...wires].sort((a, b) => ORDER.indexOf(a.look) - ORDER.indexOf(b.look));
  const pointed = usePointed();
  const isMoving = use(MotionContext) !== null;
  /** Where several targets overlap, the nearest corner wins. */
  const linkAt = ({ currentTarget, clientX, clientY }: PointerEvent): LinkFace | undefined => {
    const { x, y, width } = currentTarget.getBoundingClientRect();
    const point: Point = { x: ((clientX - x) * layout.width) / width, y: ((clientY - y) * layout.width) / width };
    const near = all.filter(({ path }) => nearestOn(path, point).away <= TARGET_WIDTH / 2 + 1);
    return near.sort((a, b) => distance(a.breakAt, point) - distance(b.breakAt, point))[0];
  };
  const act = (event: PointerEvent): void => {
    const link = event.button === 0 ? linkAt(event) : undefined;
    if (link !== undefined && (event.pointerType !== "touch" || isCut(link))) controls?.linkAction(link).run();
  };
  return (
    <>
      <Sheet
        room={layout}
        data-split={flag(view.cuts.size > 0)}
        onPointerMove={(event) => event.pointerType !== "touch" && usePointed.setState(linkAt(event)?.id ?? null, true)}
        onPointerLeave={() => usePointed.setState(null, true)}
        onPointerUp={act}
      >
        {all.map((link) => (
          <g
            key={link.id}
            className={css["link"]}
            data-link={link.id}
            data-look={link.look}
            data-pointed={flag(link.id === pointed)}
          >
            <path d={pathData(link.path)} />
            {link.look === "wire" && <circle cx={link.path[0]?.x} cy={link.path[0]?.y} r={4.5} />}
            {link.look === "votes" && <Arrowhead path={link.path} at={lengthOf(link.path) - layout.radius - 5} />}
            {controls && <path d={pathData(link.path)} className={css["target"]} strokeWidth={TARGET_WIDTH} />}
          </g>
        ))}
      </Sheet>
      {links.map((link) => link.hasTick && layout.stair.x >= 90 && <Tick key={link.id} link={link} />)}
      {isMoving && links.map((link) => link.hasHeartbeats && <Heartbeat key={link.id} link={link} layout={layout} />)}
    </>
  );
}

function Tick({ link: { path } }: { readonly link: LinkFace }) {
  return (
    <i className={css["tick"]} style={pointStyle(along(path, lengthOf(path) / 2))}>
      <Glyph name="tick" />
    </i>
  );
}

/** A leader sends ten heartbeats a second, so one dot stands for several. */
function Heartbeat({ link: { id, path }, layout }: { readonly link: LinkFace; readonly layout: Layout }) {
  const length = lengthOf(path);
  const keyframes = Array.from({ length: HEARTBEAT_FRAMES + 1 }, (_, i) => ({
    transform: translation(along(path, (length * i) / HEARTBEAT_FRAMES)),
  }));
  const dot = useLoop<HTMLElement>(keyframes, HEARTBEAT_MS);
  return <i ref={dot} className={css["heartbeat"]} data-heartbeat={id} data-small={flag(layout.radius < 20)} />;
}

/** Each link's corner is a button, and all of them share one tab stop. An intact link shows its button only on demand. */
export function Breaks({ scene: { links, wires, layout }, controls }: PictureProps) {
  const all = [...links, ...wires];
  const pointed = usePointed();
  const [focused, setFocused] = useState<string | null>(null);
  const isTouch = useRef(false);
  const stop = all.find(({ id }) => id === focused) ?? all[0];
  return (
    <div role="toolbar" aria-label={controls?.linksLabel}>
      {all.map((link) => {
        const { id, look, path, breakAt } = link;
        const action = controls?.linkAction(link);
        if (action === undefined && !isCut(link)) return null;
        const turn = look === "one-way" ? headingAt(path, nearestOn(path, breakAt).length) : 0;
        return (
          <button
            key={id}
            type="button"
            className={css["break"]}
            style={{ ...pointStyle(breakAt), "--turn": `${turn}deg` }}
            data-break={id}
            data-cut={flag(isCut(link))}
            data-small={flag(layout.radius < 34)}
            data-pointed={flag(id === pointed)}
            data-hint={action?.label}
            aria-label={action?.label}
            disabled={action === undefined}
            tabIndex={link === stop ? 0 : -1}
            onFocus={() => setFocused(id)}
            onKeyDown={(event) => moveFocus(event, event.currentTarget.parentElement)}
            onPointerDown={({ pointerType }) => (isTouch.current = pointerType === "touch")}
            onClick={({ detail }) => (isCut(link) || detail === 0 || !isTouch.current) && action?.run()}
          >
            <i>
              <Glyph name={look === "one-way" ? "arrow" : look === "cut" ? "gap" : "scissors"} />
            </i>
          </button>
        );
      })}
    </div>
  );
}

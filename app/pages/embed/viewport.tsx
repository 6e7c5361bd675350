/** The room of an embed's stage, which decides the height of the frame. */
import { type ReactNode, useLayoutEffect, useRef } from "react";
import "../../shared/ui/css.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import css from "./frame.module.css";
import { leastHeightAt } from "./low-frame.ts";
import { canType } from "./options.ts";
import { play, useFrame } from "./state.ts";

interface ViewportProps {
  readonly grows?: boolean;
  readonly isStack?: boolean;
  /** Default: the stage is inert unless the reader may act on it. */
  readonly inert?: boolean;
  /** In pixels: the height that a stage that grows asks for. */
  readonly height?: number;
  /** Stands under the stage, unless the stage would have to shrink for it. */
  readonly lanes?: ReactNode;
  /** Keeps the frame low enough for a laptop's window when it stands in an article's column. */
  readonly isLimited?: boolean;
  /** Set if the content has another layout in a low frame, and true while it has that one. */
  readonly isLow?: boolean;
  readonly children: ReactNode;
}

/** In pixels: the widths of an article's column, and the greatest height that a limited frame asks for there. */
const COLUMN = { from: 576, to: 840, height: 680 };

/** The frame may be this many pixels lower than the sum of its measured parts. */
const ROUNDING = 3;

/** The width and the language for which any viewport last asked for a height. */
let lastFrame = "";

/** Scales the stage down if the frame is too small, and reports the height that it needs to the host page. */
export function StageViewport(props: ViewportProps) {
  const { grows = false, isStack = false, inert: isInert, height, lanes, isLimited = false, isLow, children } = props;
  const [measureRoom, room] = useSize();
  const [measureStage, stage] = useSize();
  const [measureLanes, lanesSize] = useSize();
  const lanesHeight = lanes ? (lanesSize?.height ?? 0) : 0;
  const { started, options } = useFrame();
  const { lang } = useStoryStrings();
  const roomElement = useRef<HTMLDivElement>(null);
  const measuredFor = useRef("");
  useLayoutEffect(() => {
    if (room === null || stage === null || room.width === 0) return;
    // Once the run has started, the height is fixed for each width, because the text below the frame would jump.
    const layout = `${room.width} ${lang} ${isLow}`;
    if (started && measuredFor.current === layout) return;
    // The state may be older than the host's last resize.
    const roomHeight = roomElement.current?.clientHeight ?? room.height;
    // If the text alone overflows the frame, the result is too small, and is corrected after the host has resized it.
    if (roomHeight > 0) measuredFor.current = layout;
    const least = innerHeight - roomHeight + stage.height;
    const limit = isLimited && COLUMN.from <= innerWidth && innerWidth <= COLUMN.to ? COLUMN.height : Infinity;
    const measured = least + lanesHeight <= limit ? least + lanesHeight : Math.min(least, limit);
    // A low frame has less around its stage, so asking for one could make the two layouts take turns.
    const needed = isLow === undefined ? measured : Math.max(measured, leastHeightAt(innerWidth));
    const asked = useFrame.getState().wantedHeight ?? 0;
    // A lock's picture replaces the viewport of its poster, and must not shrink the frame under the reader's pointer.
    const frame = `${innerWidth} ${lang}`;
    const wantedHeight = started && lastFrame === frame ? Math.max(asked, needed) : needed;
    lastFrame = frame;
    if (Math.abs(wantedHeight - asked) > 1) useFrame.setState({ wantedHeight });
  }, [room, stage, started, lang, lanesHeight, isLimited, isLow]);
  const { width = 0, height: whole = 0 } = room ?? {};
  const scaleIn = (available: number): number =>
    (stage && Math.min(1, available / stage.height, width / stage.width)) || 1;
  const hasLanes = lanesHeight > 0 && scaleIn(whole - lanesHeight + ROUNDING) === scaleIn(Infinity);
  const stageRoom = hasLanes ? whole - lanesHeight : whole;
  const inert = isInert ?? (!started || (options.act ?? "all") !== "all");
  return (
    // Keyboard users have the play button.
    <div
      ref={roomElement}
      className={css["room"]}
      role="presentation"
      onClick={started ? undefined : () => void play()}
    >
      <div ref={measureRoom} className={css["extent"]} />
      <div
        ref={measureStage}
        className={grows ? css["gauge"] : css["scaled"]}
        data-stack={isStack ? "" : undefined}
        data-typing={canType(options) ? "" : undefined}
        style={{ "--scale": scaleIn(stageRoom), "--room": `${stageRoom}px`, height }}
        inert={inert}
      >
        {grows ? null : children}
      </div>
      {lanes && (
        <div ref={measureLanes} className={css["lanes"]} data-shown={hasLanes ? "" : undefined}>
          {lanes}
        </div>
      )}
      {grows ? (
        <div className={css["grown"]} inert={inert}>
          {children}
        </div>
      ) : null}
    </div>
  );
}

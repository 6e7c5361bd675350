/** Paints a face's marks on the page. Each mark is one element, placed within the element of its figure. */
import { type CSSProperties, Fragment, type ReactNode } from "react";
import { unreachable } from "../../../../engine/index.ts";
import { along, type Box, headingAt, pathData, type Point } from "../marks/geometry.ts";
import { Glyph } from "./glyph.tsx";
import {
  ARROWHEAD,
  type BarMark,
  cornersOf,
  cssOf,
  type LineMark,
  type Mark,
  type PlateMark,
  type RingMark,
  SHADOW_COLOR,
  SHADOWS,
  type TextMark,
} from "../marks/marks.ts";
import { useClocked } from "./motion.ts";
import css from "./picture.module.css";
import { boxStyle, rem } from "./style.ts";

const CORNER: Point = { x: 0, y: 0 };
const BAR_DRAIN: readonly Keyframe[] = [{ transform: "translateX(0)" }, { transform: "translateX(-100%)" }];
const BAR_FILL = BAR_DRAIN.toReversed();
const RING_DRAIN: readonly Keyframe[] = [{ strokeDashoffset: 0 }, { strokeDashoffset: 1 }];

interface Props {
  readonly of: readonly Mark[];
  /** The corner of the positioned element around them. Default: the picture's. */
  readonly within?: Point;
}

export function Marks({ of: marks, within = CORNER }: Props) {
  // A mark has no identity, apart from its place in the list.
  return marks.map((mark, i) => paint(mark, i, within));
}

function paint(mark: Mark, key: number, within: Point): ReactNode {
  switch (mark.is) {
    case "plate":
      return <i key={key} className={css["plate"]} style={plateStyle(mark, within)} />;
    case "text":
      return paintText(mark, key, within);
    case "glyph": {
      const rotate = mark.turn === undefined ? undefined : `${mark.turn}deg`;
      const style = { ...boxStyle(mark.box, within), position: "absolute", color: cssOf(mark.paint), rotate } as const;
      return <Glyph key={key} name={mark.name} style={style} />;
    }
    case "line":
      return (
        <svg key={key} className={css["line"]} viewBox={`${within.x} ${within.y} 16 16`} aria-hidden>
          <Stroke line={mark} />
        </svg>
      );
    case "bar":
      return <Bar key={key} mark={mark} within={within} />;
    case "ring":
      return <Ring key={key} mark={mark} within={within} />;
    default:
      return unreachable(mark);
  }
}

function plateStyle(mark: PlateMark, within: Point): CSSProperties {
  const { box, fill, hatching, edge, shadow } = mark;
  const style = boxStyle(box, within);
  style.borderRadius = cornersOf(mark).map(rem).join(" ");
  if (fill) style.backgroundColor = cssOf(fill);
  if (hatching) {
    const { paint: stripe, width, pitch } = hatching;
    const stops = `transparent 0 ${rem(pitch - width)}, ${cssOf(stripe)} 0 ${rem(pitch)}`;
    style.backgroundImage = `repeating-linear-gradient(135deg, ${stops})`;
  }
  const pen = edge && `${edge.width}px ${edge.style ?? "solid"} ${cssOf(edge.paint)}`;
  // An outline may reach out of its box, but a fill would show around one that does not.
  if (edge?.inset === undefined) style.border = pen;
  else Object.assign(style, { outline: pen, outlineOffset: -edge.inset });
  if (shadow) {
    const { drop, blur, opacity } = SHADOWS[shadow];
    style.boxShadow = `0 ${drop}px ${blur}px rgb(${SHADOW_COLOR.join(" ")} / ${opacity})`;
  }
  return style;
}

/** The space after it keeps two texts apart for a screen reader. */
function paintText({ lines, whole, type, box, anchor, paint: ink, isStruck }: TextMark, key: number, within: Point) {
  const alignment = anchor === "middle" ? "center" : anchor;
  const style: CSSProperties = {
    ...boxStyle(box, within),
    color: cssOf(ink),
    fontFamily: type.isMono ? "var(--mono)" : undefined,
    fontSize: rem(type.size),
    fontWeight: type.weight ?? 400,
    lineHeight: rem(box.height / lines.length),
    justifyContent: alignment,
    textAlign: alignment,
    textDecoration: isStruck ? "line-through" : undefined,
  };
  return (
    <Fragment key={key}>
      <span className={css["text"]} style={style} title={whole} data-text="">
        {lines.length === 1 ? lines[0] : lines.flatMap((line, i) => (i === 0 ? line : [<br key={line} />, line]))}
      </span>{" "}
    </Fragment>
  );
}

/** A line inside an SVG element that has the layout's own pixels. */
export function Stroke({ line }: { readonly line: LineMark }) {
  const { path, paint: ink, width, dashes, arrows = [], dot, isBlunt } = line;
  const [start] = path;
  return (
    <g stroke={cssOf(ink)} strokeWidth={width} strokeLinecap={isBlunt ? "butt" : undefined}>
      <path d={pathData(path)} strokeDasharray={dashes?.join(" ")} />
      {dot !== undefined && <circle cx={start?.x} cy={start?.y} r={dot} fill={cssOf(ink)} stroke="none" />}
      {arrows.map((at) => {
        const { x, y } = along(path, at);
        return <path key={at} d={ARROWHEAD} transform={`translate(${x} ${y}) rotate(${headingAt(path, at)})`} />;
      })}
    </g>
  );
}

function Bar({ mark, within }: { readonly mark: BarMark; readonly within: Point }) {
  const fill = useClocked<HTMLElement>(mark.draining, mark.isFilling ? BAR_FILL : BAR_DRAIN);
  const transform = `translateX(${((mark.level - 1) * 100).toFixed(1)}%)`;
  return (
    <i className={css["bar"]} style={{ ...boxStyle(mark.box, within), background: cssOf(mark.track) }}>
      <i ref={fill} style={{ transform, background: cssOf(mark.paint) }} />
    </i>
  );
}

function Ring({ mark, within }: { readonly mark: RingMark; readonly within: Point }) {
  const { box, width, level, draining } = mark;
  const arc = useClocked<SVGCircleElement>(draining, RING_DRAIN);
  const circle = { cx: box.width / 2, cy: box.height / 2, r: (box.width - width) / 2, strokeWidth: width };
  return (
    <svg className={css["ring"]} style={boxStyle(box, within)} viewBox={`0 0 ${box.width} ${box.height}`} aria-hidden>
      <circle {...circle} stroke={cssOf(mark.track)} />
      <circle
        {...circle}
        ref={arc}
        stroke={cssOf(mark.paint)}
        pathLength={1}
        strokeDasharray="1 1"
        strokeDashoffset={(1 - level).toFixed(2)}
      />
    </svg>
  );
}

/** The name of a button that shows these marks. Voice control finds a button by its visible text, so the name has it. */
export function nameWithText(name: string, marks: readonly Mark[]): string {
  const text = marks.flatMap((mark) => (mark.is === "text" ? mark.lines : [])).join(" ");
  return name.includes(text) ? name : `${name}: ${text}`;
}

/** Inside a button, it makes a larger box take that button's clicks. */
export function Reach({ box, within }: { readonly box: Box; readonly within: Point }) {
  return <i className={css["reach"]} style={boxStyle(box, within)} />;
}

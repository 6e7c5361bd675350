/** The captions' numbers on the editor's timeline. They are moved by dragging, or with the arrow keys. */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import { inMicros, MS, SECOND } from "../../../engine/index.ts";
import type { TimeAxis } from "../../shared/draw/lanes.ts";
import { SceneNumber } from "../../views/stage/timeline/scene-number.tsx";
import { type DraftCaption, STEP_SECONDS } from "./draft.ts";
import { secondsAt, useEditor, useEditorState } from "./editor.ts";
import { useEditorStrings } from "./messages.ts";
import { useSuggestions, useTimeText } from "./suggestions.ts";
import css from "./timeline.module.css";

/** In pixels. */
const MARK_GAP = 27;
const DRAG_MIN = 4;
const SNAP = 6;

interface MarksProps {
  readonly axis: TimeAxis;
  /** In pixels. */
  readonly width: number;
}

/** The captions' numbers, and a plus for each suggestion that has room. */
export function Marks({ axis, width }: MarksProps) {
  const [editor, suggestions] = [useEditor(), useSuggestions()];
  const captions = useEditorState(({ draft }) => draft.captions);
  const pixelOf = (seconds: number): number => (axis.xOf(inMicros(seconds)) / 100) * width;
  const places = spread(
    captions.map(({ at }) => pixelOf(at)),
    width,
  );
  const taken = [...places];
  const offered = suggestions.filter(
    ({ at }) => taken.every((x) => Math.abs(x - pixelOf(at)) >= MARK_GAP) && taken.push(pixelOf(at)),
  );
  const secondsOf = (x: number): number =>
    suggestions.find(({ at }) => Math.abs(pixelOf(at) - x) < SNAP)?.at ??
    secondsAt(axis.from + (x / width) * (axis.to - axis.from));
  // The numbers keep their order in the document, because a moved element would lose the pointer and the focus.
  const byId = captions.map((caption, i) => ({ caption, i })).toSorted((a, b) => a.caption.id - b.caption.id);
  return (
    <div className={css["marks"]}>
      {byId.map(({ caption, i }) => (
        <Mark
          key={caption.id}
          caption={caption}
          n={i + 1}
          left={places[i] ?? 0}
          x={pixelOf(caption.at)}
          secondsOf={secondsOf}
        />
      ))}
      {offered.map((caption) => (
        // The list of suggestions has the same buttons for keyboards and screen readers.
        <button
          key={caption.at}
          type="button"
          className={css["plus"]}
          style={{ left: pixelOf(caption.at) }}
          tabIndex={-1}
          aria-hidden
          title={caption.heading}
          onClick={() => editor.add(caption)}
        >
          +
        </button>
      ))}
    </div>
  );
}

/** Moves positions apart as little as is needed to keep the numbers from overlapping. */
function spread(positions: readonly number[], width: number): number[] {
  const gap = Math.min(MARK_GAP, width / positions.length);
  let [least, most] = [0, width];
  const forwards = positions.map((x) => (least = Math.max(x, least) + gap) - gap);
  return forwards
    .toReversed()
    .map((x) => (most = Math.min(x, most) - gap) + gap)
    .toReversed();
}

interface MarkProps {
  readonly caption: DraftCaption;
  readonly n: number;
  /** Where the number is drawn, and where its moment is. */
  readonly left: number;
  readonly x: number;
  readonly secondsOf: (x: number) => number;
}

const DIRECTIONS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

function Mark({ caption: { id, at }, n, left, x, secondsOf }: MarkProps) {
  const [messages, editor, timeText] = [useEditorStrings(), useEditor(), useTimeText()];
  const { start, end } = useEditorState((state) => state.draft);
  const isSelected = useEditorState(({ selected }) => selected === id);
  const drag = useRef<{ readonly pointer: number; readonly x: number; hasMoved: boolean }>(null);
  const onPointerDown = ({ currentTarget, pointerId, clientX }: PointerEvent<HTMLElement>): void => {
    currentTarget.setPointerCapture(pointerId);
    currentTarget.focus();
    drag.current = { pointer: clientX, x, hasMoved: false };
    editor.select(id);
  };
  const onPointerMove = ({ clientX }: PointerEvent): void => {
    if (drag.current === null) return;
    const distance = clientX - drag.current.pointer;
    drag.current.hasMoved ||= Math.abs(distance) >= DRAG_MIN;
    if (drag.current.hasMoved) editor.change(id, { at: secondsOf(drag.current.x + distance) });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = DIRECTIONS[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    const step = event.shiftKey ? STEP_SECONDS : Math.max(STEP_SECONDS, (end - start) / 100);
    editor.change(id, { at: Math.round(((at + direction * step) * SECOND) / MS) / 1_000 });
  };
  const release = (): void => {
    drag.current = null;
    editor.endEdit();
  };
  return (
    <div
      className={css["mark"]}
      style={{ left }}
      role="slider"
      tabIndex={0}
      aria-label={messages.caption(n)}
      aria-valuemin={start}
      aria-valuemax={end}
      aria-valuenow={at}
      aria-valuetext={timeText(at)}
      {...{ onPointerDown, onPointerMove, onKeyDown }}
      onLostPointerCapture={release}
      onBlur={release}
    >
      <SceneNumber n={n} present={isSelected} />
    </div>
  );
}

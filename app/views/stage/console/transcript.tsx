/** The commands and output of a terminal. The newest lines stay in view. */
import { memo, useLayoutEffect, useRef } from "react";
import { isTableLine, type TranscriptModel } from "./model.ts";
import css from "./transcript.module.css";

interface Props {
  readonly model: TranscriptModel;
  readonly label: string;
  /** The user types into this terminal, so screen readers announce its output. */
  readonly isInteractive?: boolean;
}

export function Transcript({ model: { lines, highlightFrom, isBusy, prompt = "$ " }, label, isInteractive }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const from = highlightFrom ?? lines.findLast(({ stream }) => stream === "typed")?.n ?? Number.POSITIVE_INFINITY;
  const last = lines.at(-1)?.n;
  useLayoutEffect(() => {
    if (last !== undefined) box.current?.scrollTo(0, 0);
  }, [last]);
  return (
    <div
      ref={box}
      className={css["transcript"]}
      aria-label={label}
      role={isInteractive === true ? "log" : "group"}
      // Keyboard scrolling needs the focus.
      tabIndex={0}
    >
      <div data-busy={isBusy ? "" : undefined}>
        {lines.map(({ n, stream, text, prompt: own = prompt }) => (
          <Line key={n} {...{ stream, text }} prompt={own} isLatest={n >= from} />
        ))}
      </div>
    </div>
  );
}

type LineProps = Omit<TranscriptModel["lines"][number], "n"> & { readonly prompt: string; readonly isLatest: boolean };

const Line = memo(function Line({ stream, text, prompt, isLatest }: LineProps) {
  return (
    <div data-stream={stream} data-table={isTableLine(text) ? "" : undefined} data-latest={isLatest ? "" : undefined}>
      {stream === "typed" ? <span aria-hidden>{prompt}</span> : null}
      {text.replace(/\n$/, "")}
    </div>
  );
});

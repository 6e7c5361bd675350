/** A code listing like a multi-threaded debugger's. Each line's margin shows the clients that run that line next. */
import { Fragment, memo, useEffect, useMemo, useRef } from "react";
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import css from "./code.module.css";
import { highlightLines, type CodeToken } from "./highlight.ts";

const MESSAGES = defineMessages({
  en: {
    program: "The program",
    here: (names: string) => `${names} here`,
    breakpoint: (line: number) => `Break at line ${line}`,
  },
  zh: { program: "程序", here: (names) => `${names} 在此行`, breakpoint: (line) => `在第 ${line} 行设置断点` },
});

export interface CodeLine {
  /** Indented with spaces. */
  readonly text: string;
  /** Whether the debugger can stop at the line. False for a comment or a brace. */
  readonly isStop: boolean;
  /** The line differs between the published and the fixed program. */
  readonly differs: boolean;
  /** Set if the settings switch the line off. */
  readonly offLabel?: string;
  readonly notes: readonly string[];
}

/** A thread of a client, at a zero-based line. */
export interface Marker {
  readonly name: string;
  readonly line: number;
  readonly kind: "selected" | "main" | "background" | "holder" | "stale-holder";
}

interface Props {
  readonly lines: readonly CodeLine[];
  readonly language: string;
  readonly markers: readonly Marker[];
  readonly showsNotes: boolean;
  /** The line that is kept in view. */
  readonly shownLine: number | undefined;
  readonly hasBreakpoint: (line: number) => boolean;
  readonly onBreakpoint: (line: number) => void;
}

export function CodePane({
  lines,
  language,
  markers,
  showsNotes,
  shownLine: current,
  hasBreakpoint,
  onBreakpoint,
}: Props) {
  const messages = useMessages(MESSAGES);
  const tokens = useMemo(
    () => highlightLines(lines.map((line) => line.text.trimStart()).join("\n"), language),
    [lines, language],
  );
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const pane = list.current;
    const row = current === undefined ? undefined : pane?.children[current];
    if (pane === null || !(row instanceof HTMLElement)) return undefined;
    const observer = new ResizeObserver(() => reveal(pane, row));
    observer.observe(pane);
    return () => observer.disconnect();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- other lines and their notes move the current one
  }, [current, lines, showsNotes]);
  return (
    <ol
      ref={list}
      className={css["code"]}
      data-language={language}
      aria-label={messages.program}
      tabIndex={lines.some(({ isStop }) => isStop) ? undefined : 0}
    >
      {lines.map((line, i) => (
        <Line
          // Two lines may have the same text.
          key={i}
          index={i}
          line={line}
          tokens={tokens[i] ?? []}
          here={markers.flatMap((marker) => (marker.line === i ? `${marker.name}:${marker.kind}` : [])).join(" ")}
          showsNotes={showsNotes}
          isBreakpoint={hasBreakpoint(i)}
          onBreakpoint={onBreakpoint}
        />
      ))}
    </ol>
  );
}

/** Centres a row that is out of view. `scrollIntoView` would also scroll the page. */
function reveal(pane: HTMLElement, { offsetTop, offsetHeight }: HTMLElement): void {
  if (offsetTop < pane.scrollTop || offsetTop + offsetHeight > pane.scrollTop + pane.clientHeight)
    pane.scrollTo({ top: offsetTop - (pane.clientHeight - offsetHeight) / 2 });
}

interface LineProps extends Pick<Props, "showsNotes" | "onBreakpoint"> {
  readonly index: number;
  readonly line: CodeLine;
  readonly tokens: readonly CodeToken[];
  /** The markers at this line, as space-separated `name:kind`. A string lets `memo` skip unchanged lines. */
  readonly here: string;
  readonly isBreakpoint: boolean;
}

const indentOf = (text: string): number => text.length - text.trimStart().length;

/** A long line may wrap before a method call, or after an opening bracket. */
const BREAKS = /(?=\.[A-Za-z])|(?<=\()/u;

/** Further markers on a line are shown as a count. */
const SHOWN = 2;

const Line = memo(function Line({ index, line, tokens, here, showsNotes, isBreakpoint, onBreakpoint }: LineProps) {
  const messages = useMessages(MESSAGES);
  const markers = here === "" ? [] : here.split(" ").map((each) => each.split(":"));
  const names = markers.map(([name]) => name).join(", ");
  const shown = markers.slice(0, markers.length > SHOWN ? 1 : SHOWN);
  return (
    <li
      className={css["line"]}
      aria-current={here.includes(":selected") ? "step" : undefined}
      data-here={markers.length > 0 ? "" : undefined}
      data-off={line.offLabel && ""}
      data-differs={line.differs && showsNotes ? "" : undefined}
      style={{ "--indent": indentOf(line.text), ...(line.offLabel && { "--off": `"${line.offLabel}"` }) }}
    >
      {line.isStop ? (
        <button
          type="button"
          className={css["number"]}
          aria-pressed={isBreakpoint}
          aria-label={messages.breakpoint(index + 1)}
          title={showsNotes ? undefined : line.notes.join("\n")}
          onClick={() => onBreakpoint(index)}
        >
          <span>{index + 1}</span>
        </button>
      ) : (
        <span className={css["number"]}>
          <span>{index + 1}</span>
        </span>
      )}
      <span className={css["margin"]} aria-hidden>
        {shown.map(([name, kind], i) => (
          <b key={i} data-marker={kind}>
            {name}
          </b>
        ))}
        {markers.length > shown.length ? `+${markers.length - shown.length}` : null}
      </span>
      <Code tokens={tokens} />
      {names === "" ? null : <span className="sr-only">{messages.here(names)}</span>}
      {showsNotes
        ? line.notes.map((note) => (
            <small key={note} className={css["note"]}>
              {note}
            </small>
          ))
        : null}
    </li>
  );
});

export function Code({ tokens }: { readonly tokens: readonly CodeToken[] }) {
  return (
    <code className={css["tokens"]}>
      {tokens.map(({ text: part, kind }, i) => (
        <span key={i} data-kind={kind ?? undefined}>
          {part.split(BREAKS).map((piece, n) => (
            <Fragment key={n}>
              {n === 0 ? null : <wbr />}
              {piece}
            </Fragment>
          ))}
        </span>
      ))}
    </code>
  );
}

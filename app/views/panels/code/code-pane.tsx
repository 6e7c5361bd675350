/** A code listing like a multi-threaded debugger's. Each line's margin shows the clients that are at that line. */
import { Fragment, memo, useMemo } from "react";
import type { ProcessId, ThreadView } from "../../../../engine/index.ts";
import { useText } from "../../../i18n/use-text.ts";
import { Badge } from "../lock/badge.tsx";
import { letterOf } from "../../../playback/store/lock-facts.ts";
import css from "./code.module.css";
import { highlightLines, type CodeToken } from "./highlight.ts";

export interface CodeLine {
  /** Indented with spaces. A long line wraps with a deeper indent. */
  readonly text: string;
  /** The labels of the program steps on this line. Empty for a comment or a brace. */
  readonly steps: readonly string[];
  /** The line differs between the published and the fixed program. */
  readonly differs: boolean;
  readonly notes: readonly string[];
}

export interface Cursor {
  readonly client: ProcessId;
  readonly step: string;
  readonly waits: ThreadView["waits"];
}

interface Props {
  readonly lines: readonly CodeLine[];
  readonly language: string;
  readonly cursors: readonly Cursor[];
  /** The labels of the steps before which the run pauses. */
  readonly breakpoints: ReadonlySet<string>;
  readonly onBreakpoint: (step: string) => void;
}

export function CodePane({ lines, language, cursors, breakpoints, onBreakpoint }: Props) {
  const text = useText();
  const tokens = useMemo(
    () => highlightLines(lines.map((line) => line.text.trimStart()).join("\n"), language),
    [lines, language],
  );
  const at = new Map<string, Cursor[]>();
  for (const cursor of cursors) at.set(cursor.step, [...(at.get(cursor.step) ?? []), cursor]);
  return (
    <ol className={css["code"]} aria-label={text("code.label")}>
      {lines.map((line, i) => {
        const here = line.steps.flatMap((step) => at.get(step) ?? []);
        return (
          <Line
            // The text of a line may come twice: its number tells it apart.
            // oxlint-disable-next-line react/no-array-index-key
            key={i}
            number={i + 1}
            line={line}
            tokens={tokens[i] ?? []}
            here={here.map(({ client, waits }) => `${client}:${waits ?? ""}`).join(" ")}
            stops={line.steps.some((step) => breakpoints.has(step))}
            onBreakpoint={onBreakpoint}
          />
        );
      })}
    </ol>
  );
}

interface LineProps {
  readonly number: number;
  readonly line: CodeLine;
  readonly tokens: readonly CodeToken[];
  /** The clients at this line, as space-separated `client:waits`. A string lets `memo` skip unchanged lines. */
  readonly here: string;
  readonly stops: boolean;
  readonly onBreakpoint: (step: string) => void;
}

const indentOf = (text: string): number => text.length - text.trimStart().length;

/** A long line may wrap before a method call, or after an opening bracket. */
const BREAKS = /(?=\.[A-Za-z])|(?<=\()/u;

/** Further cursors on a line are shown as a count. */
const SHOWN = 3;

const Line = memo(function Line({ number, line, tokens, here, stops, onBreakpoint }: LineProps) {
  const text = useText();
  const cursors = here === "" ? [] : here.split(" ").map((each) => each.split(":") as [ProcessId, string]);
  const [step] = line.steps;
  const names = cursors.map(([id]) => letterOf(id)).join(", ");
  return (
    <li
      className={css["line"]}
      data-here={cursors.length > 0 ? "" : undefined}
      data-differs={line.differs ? "" : undefined}
      style={{ "--indent": indentOf(line.text) }}
    >
      <span className={css["margin"]} title={names}>
        {cursors.length > SHOWN ? <span className={css["many"]}>{cursors.length}</span> : null}
        {cursors.slice(0, cursors.length > SHOWN ? 1 : SHOWN).map(([id, waits]) => (
          <span key={id} className={css["cursor"]} data-waits={waits}>
            <Badge id={id} small />
          </span>
        ))}
        {names === "" ? null : <span className="sr-only">{text("code.here", { names })}</span>}
      </span>
      {step === undefined ? (
        <span className={css["number"]}>{number}</span>
      ) : (
        <button
          type="button"
          className={css["number"]}
          aria-pressed={stops}
          aria-label={text("code.breakpoint", { line: number })}
          onClick={() => onBreakpoint(step)}
        >
          {number}
        </button>
      )}
      <code>
        {tokens.map(({ text: part, kind }, i) => (
          // oxlint-disable-next-line react/no-array-index-key
          <span key={i} data-kind={kind ?? undefined}>
            {part.split(BREAKS).map((piece, n) => (
              // oxlint-disable-next-line react/no-array-index-key
              <Fragment key={n}>
                {n === 0 ? null : <wbr />}
                {piece}
              </Fragment>
            ))}
          </span>
        ))}
      </code>
      {line.notes.map((note) => (
        <small key={note} className={css["note"]}>
          {note}
        </small>
      ))}
    </li>
  );
});

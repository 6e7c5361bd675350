/**
 * Extracts the displayed lines of a code listing. A mark is a comment that begins with `@`. At the end of a line it
 * names the line's program steps, `&background` steps, `from>to` moves, `=sentence` and `!notes`.
 * `[show]` and `[hide]`, each on a line of its own, exclude imports and
 * boilerplate.
 *
 * @see docs/internals/listings.md
 */
export interface MarkedLine {
  readonly text: string;
  /** The program steps that the line implements. Empty for a comment or a brace. */
  readonly steps: readonly string[];
  /** The line's bugs or fixes. Each has a UI string, `lab.note.<name>`. */
  readonly notes: readonly string[];
  /** Those of `steps` that run in the background. The debugger does not stop at them. */
  readonly background?: readonly string[];
  /** The moves from one step to the next that pass this line. */
  readonly passes?: readonly MovePattern[];
  /** Names the sentence that says what the line did. */
  readonly sentence?: string;
}

/** Written `a|b>c|d`, where `^` is the start of a thread and `*` is any step. */
export interface MovePattern {
  readonly from: readonly string[];
  readonly to: readonly string[];
  /** The suffix `:yes`: the line's condition is true in these moves. */
  readonly isTrue: boolean;
}

/** Formatters put a space after `//`, so one is allowed. */
const MARK = /(?:^|\s)(?:\/\/|#) ?@ (.*)$/u;

/** A file without `[show]` is shown from its first line. Each part is dedented by the indentation of its `[show]`. */
export function shownLines(source: string): readonly MarkedLine[] {
  const lines = source.trimEnd().split("\n");
  const shown: MarkedLine[] = [];
  let margin = lines.some((line) => marksOf(line).includes("[show]")) ? null : 0;
  for (const line of lines) {
    const marks = marksOf(line);
    if (marks.includes("[show]")) margin = indentOf(line);
    else if (marks.includes("[hide]")) margin = null;
    else if (margin !== null) shown.push(marked(line.slice(Math.min(margin, indentOf(line))), marks));
  }
  return shown;
}

function marked(line: string, marks: readonly string[]): MarkedLine {
  const prefixed = (sign: string) => marks.filter((mark) => mark.startsWith(sign)).map((mark) => mark.slice(1));
  const background = prefixed("&");
  const passes = marks.filter((mark) => mark.includes(">")).map(patternOf);
  const [sentence] = prefixed("=");
  return {
    text: line.replace(MARK, "").trimEnd(),
    steps: [...marks.filter((mark) => !/^[!&=]|>/u.test(mark)), ...background],
    notes: prefixed("!"),
    ...(background.length > 0 && { background }),
    ...(passes.length > 0 && { passes }),
    ...(sentence !== undefined && { sentence }),
  };
}

function patternOf(mark: string): MovePattern {
  const [from = "", to = ""] = mark.replace(/:yes$/u, "").split(">");
  return { from: from.split("|"), to: to.split("|"), isTrue: mark.endsWith(":yes") };
}

const marksOf = (line: string): readonly string[] => MARK.exec(line)?.[1]?.match(/\S+/gu) ?? [];
const indentOf = (line: string): number => line.length - line.trimStart().length;

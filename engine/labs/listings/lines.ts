/**
 * Extracts the displayed lines of a code listing. A mark is a comment that begins with `@`. At the end of a line it
 * names the line's program steps and `!notes`. `[show]` and `[hide]`, each on a line of its own, exclude imports and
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
  return {
    text: line.replace(MARK, "").trimEnd(),
    steps: marks.filter((mark) => !mark.startsWith("!")),
    notes: marks.filter((mark) => mark.startsWith("!")).map((mark) => mark.slice(1)),
  };
}

const marksOf = (line: string): readonly string[] => MARK.exec(line)?.[1]?.match(/\S+/gu) ?? [];
const indentOf = (line: string): number => line.length - line.trimStart().length;

/** Cuts a few highlighted lines out of a user's program. */
import { type Place, placeOf, splitSource } from "../../../../engine/api/lock-labs.ts";
import { type CodeToken, highlightLines } from "../../code/highlight.ts";

interface SourceLine {
  /** Counted from 1 in the line's own file. */
  readonly number: number;
  /** In characters. The tokens do not include it. */
  readonly indent: number;
  readonly tokens: readonly CodeToken[];
}

interface Excerpt {
  readonly place: Place;
  readonly lines: readonly SourceLine[];
}

/** Deeper indentation would leave a phone no room for the code. */
const INDENT_MAX = 8;

/** @returns a function that gives the lines around a line of the whole source, all from that line's file */
export function excerptsOf(source: string, rows: number): (line: number) => Excerpt {
  const text = source.replaceAll(/\r\n?/g, "\n");
  const { module, driver = "" } = splitSource(text);
  const files = { module: linesOf(module), driver: linesOf(driver) };
  return (line) => {
    const place = placeOf(text, line);
    // The excerpt does not move up at the end of a file, because a long line wraps into the rows below it.
    const first = Math.max(0, place.line - Math.ceil(rows / 2));
    return { place, lines: dedent(files[place.file].slice(first, first + rows)) };
  };
}

function linesOf(file: string): SourceLine[] {
  const lines = file.trimEnd().replaceAll("\t", "  ").split("\n");
  const tokens = highlightLines(lines.map((line) => line.trim()).join("\n"), "typescript");
  return lines.map((line, i) => ({ number: i + 1, indent: line.search(/\S|$/), tokens: tokens[i] ?? [] }));
}

function dedent(lines: readonly SourceLine[]): SourceLine[] {
  const common = Math.min(...lines.filter(({ tokens }) => tokens.length > 0).map(({ indent }) => indent));
  return lines.map((line) => ({ ...line, indent: Math.min(INDENT_MAX, Math.max(0, line.indent - common)) }));
}

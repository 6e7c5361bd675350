/**
 * The `-w table` printer, modelled on olekukonko/tablewriter: centred upper-case headings and right-aligned cells.
 * Newer releases draw box lines. Older ones use `+`, `-` and `|`, and wrap cells wider than 30 columns at spaces.
 */
import { fromText } from "../../api/bytes.ts";
import { type Printable, type Rendered, type Style, text, UNSUPPORTED } from "./printable.ts";
import { rowsOf, type TableRows } from "./rows.ts";

/** Cells wider than this many columns are wrapped. */
const WRAP = 30;

export function table(shown: Printable, { rules }: Style): Rendered {
  const rows = rowsOf(shown, rules);
  return rows === null ? UNSUPPORTED : text(fromText(rules.linedTables ? boxDrawingTable(rows) : asciiTable(rows)));
}

function boxDrawingTable({ head, rows }: TableRows): string {
  const widths = head.map((_, i) => Math.max(...[head, ...rows].map((row) => widthOf((row[i] as string).trim()))));
  const rule = ([left, between, end]: string) =>
    `${left}${widths.map((width) => "─".repeat(width + 2)).join(between)}${end}\n`;
  const line = (cells: readonly string[], place: typeof alignRight) =>
    `│${cells.map((cell, i) => ` ${place(cell.trim(), widths[i] as number)} `).join("│")}│\n`;
  const body = rows.map((row) => line(row, alignRight)).join("");
  return rule("┌┬┐") + line(head, centre) + (body === "" ? "" : rule("├┼┤") + body) + rule("└┴┘");
}

const widthOf = (line: string) => Array.from(line).length;

function asciiTable({ head, rows }: TableRows): string {
  const widths = head.map(widthOf);
  const wrapped = rows.map((row) =>
    row.map((cell, column) => {
      const lines = wrap(cell);
      const least = widthOf(cell) > WRAP ? WRAP : 0;
      widths[column] = Math.max(widths[column] as number, least, ...lines.map(widthOf));
      return lines;
    }),
  );
  const rule = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+\n`;
  const line = (cells: readonly string[]) => `|${cells.map((cell) => ` ${cell} `).join("|")}|\n`;
  const body = wrapped.map((cells) => {
    const height = Math.max(1, ...cells.map((lines) => lines.length));
    return Array.from({ length: height }, (_, i) =>
      line(cells.map((lines, column) => alignRight(lines[i] ?? "", widths[column] as number))),
    ).join("");
  });
  const titles = line(head.map((title, column) => centre(title, widths[column] as number)));
  return rule + titles + rule + body.join("") + rule;
}

const alignRight = (cell: string, width: number) => " ".repeat(width - widthOf(cell)) + cell;

function centre(title: string, width: number): string {
  const gap = width - widthOf(title);
  return " ".repeat(Math.floor(gap / 2)) + title + " ".repeat(gap - Math.floor(gap / 2));
}

/** Wraps a cell to `WRAP` columns, or to its longest word if that is wider, minimizing unused space. */
function wrap(cell: string): readonly string[] {
  if (widthOf(cell) <= WRAP) return [cell];
  const words = cell.split(/[ \n]/);
  const limit = Math.max(WRAP, ...words.map(widthOf));
  const cost: number[] = [];
  const next: number[] = [];
  for (let first = words.length - 1; first >= 0; first -= 1) {
    let width = -1;
    cost[first] = Number.POSITIVE_INFINITY;
    for (let after = first + 1; after <= words.length; after += 1) {
      width += 1 + widthOf(words[after - 1] as string);
      if (width > limit && after > first + 1) break;
      const left = after === words.length ? 0 : (limit - width) ** 2 + (cost[after] as number);
      if (left < (cost[first] as number)) {
        cost[first] = left;
        next[first] = after;
      }
    }
  }
  const lines: string[] = [];
  for (let at = 0; at < words.length; at = next[at] as number) lines.push(words.slice(at, next[at]).join(" "));
  return lines;
}

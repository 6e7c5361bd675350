/** Parses and draws etcdctl's tables. Up to 3.6 they use `+`, `-` and `|`, and from 3.7 box-drawing characters. */

export const TABLE = /^(?:\+[-+]+\+\n(?:[|+][^\n]*\n)+|┌[─┬]+┐\n(?:[│├└][^\n]*\n)+)/mu;

export interface EtcdctlTable {
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[];
  /** Minimum widths. A column that wrapped a long cell keeps its width, and the others have 0. */
  readonly least: readonly number[];
  readonly hasLines: boolean;
}

const widthOf = (cell: string): number => Array.from(cell).length;

/** Null if the text is not a table. */
export function readTable(text: string): EtcdctlTable | null {
  const hasLines = text.startsWith("┌");
  const bar = hasLines ? "│" : "|";
  const cells = text
    .split("\n")
    .filter((line) => line.startsWith(bar))
    .map((line) =>
      line
        .slice(1, -1)
        .split(bar)
        .map((cell) => cell.slice(1, -1)),
    );
  const [head] = cells;
  if (head === undefined || cells.some((row) => row.length !== head.length)) return null;
  const rows = cells.map((row, at) => row.map((cell) => (at === 0 ? cell.trim() : cell.trimStart())));
  const least = head.map((cell, column) => {
    const isFilled = rows.some((row) => widthOf(row[column] ?? "") >= widthOf(cell));
    return isFilled ? 0 : widthOf(cell);
  });
  return { rows, least, hasLines };
}

/** Headers are centred, with any odd space on the right. Cells are right-aligned, with one space of padding. */
export function drawTable({ rows, least, hasLines }: EtcdctlTable): string {
  const [head = [], ...body] = rows;
  const widths = head.map((_, i) => Math.max(least[i] ?? 0, ...rows.map((row) => widthOf(row[i] ?? ""))));
  const [top, middle, bottom, bar] = hasLines ? ["┌┬┐─", "├┼┤─", "└┴┘─", "│"] : ["+++-", "+++-", "+++-", "|"];
  const rule = ([left, between, right, dash = ""]: string): string =>
    `${left}${widths.map((width) => dash.repeat(width + 2)).join(between)}${right}\n`;
  const line = (row: readonly string[], before: (gap: number) => number): string => {
    const cells = row.map((cell, i) => {
      const gap = (widths[i] ?? 0) - widthOf(cell);
      return ` ${" ".repeat(before(gap))}${cell}${" ".repeat(gap - before(gap))} `;
    });
    return `${bar}${cells.join(bar)}${bar}\n`;
  };
  return [
    rule(top),
    line(head, (gap) => Math.floor(gap / 2)),
    rule(middle),
    ...body.map((row) => line(row, (gap) => gap)),
    rule(bottom),
  ].join("");
}

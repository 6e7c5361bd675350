/** Puts a figure together: whole for a document, and without its title and texts for a story's stage. */
import type { Micros } from "../../../engine/index.ts";
import { path, stroke } from "../../shared/draw/svg.ts";
import { type Block, type Column, flowed, paragraph, shownIf, sideBySide, space, stacked } from "../image/blocks.ts";
import { type DrawStyle, svgDocument } from "../image/style.ts";
import { widthOf } from "../image/text.ts";
import { FIGURE_CAPTIONS_MAX, type Figure, type FigureCaption, headingIn } from "./figure.ts";
import { legendBlock } from "./legend.ts";
import { FIGURE_MESSAGES } from "./messages.ts";
import { comparedBlock, drawNumber, mainBlock, NUMBER_RADIUS, plotOf } from "./plot.ts";
import { textAlternative } from "./text-alternative.ts";

const WIDTH = 800;
const MARGIN = 24;
const INDENT = 2 * NUMBER_RADIUS + 7;

function numbered(style: DrawStyle, n: number, x: number, block: Block): Block {
  return sideBySide([
    { height: 2 * NUMBER_RADIUS, draw: (top) => drawNumber(style, n, x + NUMBER_RADIUS, top + 9) },
    block,
  ]);
}

function captionsBlock(style: DrawStyle, figure: Figure, { x, width }: Column): Block {
  const half = (width - MARGIN) / 2;
  const blocks = figure.captions.map((caption, i) => {
    const left = x + (i % 2) * (half + MARGIN);
    const column = { x: left + INDENT, width: half - INDENT };
    const words = [
      paragraph(headingIn(figure, caption, style.lang), column, { size: 13.5, fill: style.ink, bold: true }),
      paragraph(caption.text, column, { size: 13, fill: style["ink-2"] }),
    ];
    return numbered(style, caption.n, left, stacked(words, 1));
  });
  return stacked(
    blocks.flatMap((_, i) => (i % 2 === 0 ? sideBySide(blocks.slice(i, i + 2)) : [])),
    10,
  );
}

const footerBlock = (style: DrawStyle, words: string, column: Column): Block =>
  paragraph(words, column, { size: 11, fill: style["ink-2"] });

export function figureImage(style: DrawStyle, figure: Figure): string {
  const column = { x: MARGIN, width: WIDTH - 2 * MARGIN };
  const rule: Block = { height: 1, draw: (top) => path(`M${column.x} ${top}h${column.width}`, stroke(style.line, 1)) };
  const plot = plotOf(style, figure, column, figure.to);
  const head = [
    paragraph(figure.title, column, { size: 21, fill: style.ink, bold: true }),
    paragraph(FIGURE_MESSAGES[style.lang].simulation + figure.main.summary, column, { size: 13, fill: style["ink-2"] }),
  ];
  const { height, draw } = stacked(
    [
      space(8),
      stacked(head, 2),
      mainBlock(plot, figure, figure.captions),
      ...comparedBlock(plot, figure),
      legendBlock(style, figure, column),
      rule,
      captionsBlock(style, figure, column),
      footerBlock(style, figure.footer, column),
      space(4),
    ],
    11,
  );
  return svgDocument(style, WIDTH, Math.ceil(height), textAlternative(figure, style.lang), draw(0));
}

/** From this width, a stage has the compared run beside the subject, because a screen is wider than it is high. */
const BESIDE_FROM = 900;

function runsBlock(
  style: DrawStyle,
  figure: Figure,
  column: Column,
  captions: readonly FigureCaption[],
  until: Micros,
): Block {
  const plotIn = (room: Column) => plotOf(style, figure, room, until);
  if (figure.compared === undefined || column.width < BESIDE_FROM)
    return stacked([mainBlock(plotIn(column), figure, captions), ...comparedBlock(plotIn(column), figure)], 4);
  const left = { x: column.x, width: (column.width - MARGIN) / 2 };
  const right = { x: left.x + left.width + MARGIN, width: left.width };
  return sideBySide([mainBlock(plotIn(left), figure, captions), ...comparedBlock(plotIn(right), figure)]);
}

/** The figure as far as the run has got. Its size is that of the whole, so that nothing moves as it grows. */
export function stageBlock(style: DrawStyle, figure: Figure, width: number, until: Micros): Block {
  const column = { x: 1, width: width - 2 };
  const reached = figure.captions.filter(({ at }) => at <= until);
  // The story shows every caption in its turn, so a long one has only its latest numbers here.
  const first = Math.max(0, reached.length - FIGURE_CAPTIONS_MAX);
  const listed = figure.captions.slice(first, first + FIGURE_CAPTIONS_MAX);
  const type = { size: 12, fill: style.ink };
  const itemOf = (caption: FigureCaption) => {
    const heading = headingIn(figure, caption, style.lang);
    const room = Math.min(column.width - INDENT, widthOf(heading, type) + 2);
    const at = (x: number): Block =>
      shownIf(
        caption.at <= until,
        numbered(style, caption.n, x, paragraph(heading, { x: x + INDENT, width: room }, type)),
      );
    return { width: INDENT + room, at };
  };
  return stacked(
    [
      runsBlock(style, figure, column, reached.slice(first), until),
      legendBlock(style, figure, column),
      flowed(listed.map(itemOf), column, 10),
      footerBlock(style, figure.shortFooter, column),
    ],
    6,
  );
}

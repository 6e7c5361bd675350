/** The heading of one of the picture's layers. */
import type { Box } from "../marks/geometry.ts";
import type { Figure, Paint } from "../marks/marks.ts";
import type { Moment } from "../scene/moment.ts";
import { figure, words } from "../marks/pieces.ts";
import type { Type } from "../marks/text-fit.ts";

export interface Heading extends Figure {
  /** What is left of its row. */
  readonly rest: Box;
}

/** For the remarks in a heading's row. */
export const REMARK: Type = { size: 14 };
export const HEADING_GAP = 9;
/** The room that a menu needs after its text. */
export const MENU_ARROW = 18;

export function headingOf({ ruler, layout }: Moment, title: string, box: Box, paint: Paint = "ink"): Heading {
  const type: Type = { size: layout.isPhone ? 14 : 15, weight: 700 };
  const heading = figure(words(ruler, title, type, paint), { x: box.x, y: box.y + box.height / 2 });
  const taken = heading.box.width + HEADING_GAP;
  return { ...heading, rest: { ...box, x: box.x + taken, width: box.width - taken } };
}
